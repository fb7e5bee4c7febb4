#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# What a run leaves on the cluster when kafops exits.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
cd "$scratch" || exit

# begin TOPIC OPTION...: starts a move to broker 3 that doesn't end by itself. Sets $pid and $job.
begin()
{
    echo "{\"partitions\":[{\"topic\":\"$1\",\"partition\":0,\"replicas\":[3]}]}" >"$1.json"
    # shellcheck disable=SC2016  # the inner shell expands it
    isolated bash -c 'echo $$ >pid; exec "$@"' - "$KAFOPS" reassign --bootstrap-server "$address" \
        --reassignment-json-file "$1.json" --operate --execute --expect-partitions 1 --additional \
        "${@:2}" </dev/null >"$1.log" 2>&1 &
    job=$!
    poll has_requests "change order $1=" 1
    pid=$(cat pid)
}
throttles() { answer_of "[.items[] | select(.scope == \"$1\").value]" throttles; }
arrive() { given "{topics: {$1: {configs: {\"*\": null}, partitions: {\"0\": {replicas: [3], isr: [3], adding: [], removing: []}}}}}"; }
start_cluster()
{
    given '{topics: {"*": null}, brokers: {"3": {settings: {"*": null}}}}'
    given "{topics: {$1: {partitions: {\"0\": {}}}}}"
}

brokers_with '{kraft: true, ends_moves: false, brokers: {"1": {}, "2": {}, "3": {}}}'
forget_requests
start_cluster stalled
begin stalled --throttle 1MB --runs-dir "$scratch/runs-1"
is 'a small copy has no entry' "$(throttles topic)" '0 []'
kill -HUP "$pid"
wait "$job"
is '... until kafops exits' "$(throttles topic)" '0 ["0:3"]'
is '... without a warning' "$(grep -c "couldn't confirm" stalled.log)" 0

# The first run is interrupted, and has no copy when the second one starts.
arrive stalled
given '{topics: {second: {partitions: {"0": {}}}}}'
begin second --throttle 2MiB --runs-dir "$scratch/runs-2"
is "a second account's run replaces the rate" "$(throttles broker)" '0 ["2097149"]'
arrive second
wait "$job"
is '... and does not take it for a permanent one' "$(throttles broker)" '0 []'
given '{brokers: {"3": {settings: {"follower.replication.throttled.rate": {value: "999993", source: 2}}}}}'
is 'a rate that a run has handed over is leftover' \
    "$(answer_of '[.items[] | select(.scope == "broker").leftover]' throttles)" '0 [true]'
is '... and the brokers alone can remove it' \
    "$(answer_of '[.items[].action]' throttles --clear-leftover --from brokers --operate --execute)" '0 ["removed"]'

start_cluster refused
begin refused --throttle 1MB --runs-dir "$scratch/runs-2"
inject '{request: "alter-configs", fail: 29}'
kill -HUP "$pid"
wait "$job"
ok 'if Kafka refuses that entry, kafops warns' grep -q "couldn't confirm the throttle of 1 moving" refused.log

# The run was interrupted while the partition awaited its verification.
no_faults
arrive refused
mkdir -p runs-3/scripted
jq '.partitions[0] += {state: "in-sync", arrived: true} | .rates = []' runs-2/scripted/*.json | jq "select(.ended_at == 0)" >open.json
mv open.json "runs-3/scripted/$(jq -r .id open.json).json"
advice()
{
    MAY_EXIT=5 alone reassign --verify --reassignment-json-file refused.json --runs-dir runs-3 2>&1 |
        grep -oE 'To resume|If .* never returns' | xargs
}
is 'with all brokers up, the advice is only to resume' "$(advice)" 'To resume'
given '{brokers: {"3": {up: false}}}'
is '... and a broker that is down is named' "$(advice)" 'To resume If broker 3 never returns'
done_testing
