#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

plugin() { alone status --output nagios "$@" 2>/dev/null; }
# says REGEX LINE
says() { grep -qE -- "$1" <<<"$2" || ! diag "$2"; }

brokers_up 3
# kafops waits for a broker during most of --timeout. Only a sixth is left for a slow start.
state kraft leaderless slow-2=4
ok 'status reports what the other brokers know, and names the slow one' \
    says "CRITICAL - .*broker 2 doesn't answer.* partitions offline" "$(plugin --timeout 8)"
ok '... and the gauges keep their label' \
    says 'kafops_status.cluster="scripted". 2' "$(alone status --output prometheus --timeout 2 2>/dev/null)"

# The handshake and Metadata take 4 s, and broker 1 needs as long again for its first report.
state kraft leaderless slow-1=2
plugin --timeout 3500ms >"$scratch/short" &
ok 'a slow broker as the only bootstrap server is named, and hides no outage' \
    says 'CRITICAL - .* partitions offline.*broker 1. is slow' "$(plugin --timeout 7)"
wait $!
ok '... and without its metadata, its address is named' \
    says "UNKNOWN - .*$address" "$(cat "$scratch/short")"

for mode in healthy kraft; do
    state "$mode" crowd
    ok "$mode: a low soft limit of open files is raised" says 'KAFOPS OK' "$(ulimit -Sn 40 && plugin)"
    ok '... and a hard limit is no outage' says 'UNKNOWN - .*ulimit -n' "$(ulimit -n 40 && plugin)"
done

state healthy
console_start --bootstrap-server "$address"
wait_text '3 topics'
keys 1
wait_text ' HEALTHY'
state slow-2=3.2
ok 'a console names a slow broker, which is no outage' wait_text -E ' HEALTHY .*broker 2 is slow'
state paused-2
ok '... and a silent one' wait_text "broker 2 doesn't answer"
terminals_stop

state kraft
console_start --bootstrap-server "$address"
wait_text '3 topics'
keys 1
wait_text ' HEALTHY'
state kraft slow-1=3.2
ok 'on KRaft, the broker that gives the metadata is slow too' wait_text -E ' HEALTHY .*broker 1 is slow'
is '... and is never called silent' "$(sed -n '/broker 1: no answer to/p' "$scratch/console.log")" ''
done_testing
