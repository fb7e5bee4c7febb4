#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# What commands say when none of the bootstrap servers is a broker that answers, and in what time. Needs no peer
# but a port that nobody listens at, and one where nobody says a word.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=servers.sh
. "$(dirname "$0")/servers.sh"

command -v jq >/dev/null || skip_all "jq is not installed"

# run ARG...: standard output, standard error and the status are in $scratch/out, err and $status; the time in $took.
run()
{
    local begun
    begun=$(now_ms)
    "$KAFOPS" "$@" >"$scratch/out" 2>"$scratch/err"
    status=$?
    took=$(($(now_ms) - begun))
}
err() { cat "$scratch/err"; }

"$KAFOPS" dirs --bootstrap-server 127.0.0.1:1 2>"$scratch/err"
is 'nobody there is status 5, and one sentence says why' "$?,$(err)" \
    '5,kafops: brokers: bootstrap server: 127.0.0.1:1: connection refused: nothing listens on this port'
why=$(err) why=${why#kafops: brokers: }
for command in topics describe 'dirs --replicas'; do
    # shellcheck disable=SC2086  # words
    run $command --bootstrap-server 127.0.0.1:1 --json
    is "$command: as JSON the sentence stands beside it" "$status,$(err)" "5,kafops: brokers: $why"
    is '... and in the envelope' "$(jq -c '[.complete, .items, .sources.brokers]' "$scratch/out")" "[false,[],\"failed: $why\"]"
done

run info --bootstrap-server 127.0.0.1:1 --json
is 'info says it beside what was set' "$status,$(err),$(jq -c '.items | length > 20' "$scratch/out")" "5,kafops: brokers: $why,true"

fake_server silent
run describe --bootstrap-server "127.0.0.1:$server_port" --timeout 12s
# Three quarters of 12 s for one broker, so that a command has the rest to say so.
is 'a broker that says nothing is named' "$status,$(err)" \
    "5,kafops: brokers: bootstrap server: 127.0.0.1:$server_port: timed out: no answer to ApiVersions within 9s"
ok '... within --timeout' in_time 'the sentence' "$took" 12000
done_testing
