#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# A target's settings change while a run copies to it. tests/long/records shows the loss on real brokers.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

cd "$scratch" || exit
readonly lowered='{"log.retention.bytes": {value: "1000000", source: 4}}'
readonly no_listener='{listeners: {value: "PLAIN://a:1", source: 4}}'

brokers_with '{
    kraft: true, ends_moves: false,
    brokers: {"1": {}, "2": {}, "3": {}},
    settings: ({"log.retention.hours": "168", "log.retention.bytes": "-1", "log.cleanup.policy": "delete",
        "log.retention.check.interval.ms": "1000", listeners: "PLAIN://a:1,TLS://a:2"} | map_values({value: .})),
    topics: ({clips: {}, tiny: {size: 1000}, own: {}, late: {}, led: {}, old: {}}
        | map_values({partitions: {"0": ({replicas: [1], size: 6000000, end: 600} + .)}}))
}'
given '{topics: {own: {configs: {"retention.bytes": "-1"}}}}'

moving() { answer_of '[.items[].topic]' moves | cut -c 3-; }
is_copying() { [ "$(moving | jq length)" = "$1" ]; }
# start REPLICAS TOPIC...
start()
{
    jq -n --argjson to "$1" '{partitions: [$ARGS.positional[] | {topic: ., partition: 0, replicas: $to}]}' \
        --args "${@:2}" >plan.json
    given '{brokers: {"2": {settings: {"*": null}}}}'
    forget_requests
    alone reassign --reassignment-json-file plan.json --operate --execute --expect-partitions $(($# - 1)) --json \
        >run.json 2>run.log &
    runner=$!
    poll is_copying $(($# - 1))
    # As after Kafka's start. A lower epoch in another topic would look like an old cache.
    for topic in "${@:2}"; do
        given "{topics: {$topic: {partitions: {\"0\": {epoch: 1}}}}}"
    done
}
# arrive LEADER REPLICAS SETTINGS: ends each move, and changes broker 2 at the same moment.
arrive()
{
    given "{brokers: {\"2\": {settings: $3}}, topics: ($(moving) | map({(.): {partitions: {\"0\":
        {replicas: $2, isr: $2, leader: $1, adding: [], removing: [], epoch: 2}}}}) | add)}"
}
result()
{
    poll grep -q 'Ended with' run.log || kill "$runner"
    wait "$runner"
    result="$? $(jq -r '[.items[] | .topic + " " + .state] | join(", ")' run.json)"
}

start '[2]' clips own tiny
given "{brokers: {\"2\": {settings: $lowered}}}"
poll grep -q 'kafops cancels the move' run.log
poll is_copying 2
arrive 2 '[2]' "$lowered"
result
is 'a lower retention cancels only the move that would lose records' "$result" '5 clips cancelled, own done, tiny done'
ok '... and the run names the loss' grep -q 'Retention on broker 2 can delete about 500 of 600' run.json

start '[2,3]' late
arrive 3 '[2,3]' "$lowered"
result
is 'a loss that appears as the copy ends fails the partition' "$result $(requests 'change elect')" '5 late failed 0'

start '[2,3]' led
arrive 3 '[2,3]' "$no_listener"
result
is 'no broker is elected that has lost a listener' "$result $(requests 'change elect')" '5 led failed 0'

given '{ends_moves: true}'
jq -n --argjson now "$(now_ms)" '{version: 9, id: "old", ended_at: 0, cluster_id: "scripted", started_at: $now,
    refuses_outages: true, refuses_losses: true, mode: "active", log_dir_sizes: [], rates: [], lists: [], notes: [],
    partitions: [{topic: "old", partition: 0, replicas: [2, 1], from: [1], state: "waiting"}]}' \
    >"$XDG_STATE_HOME/kafops/runs/scripted/old.json"
is 'a run of release 1.3, whose check only warned of that, goes on' \
    "$(answer_of '[.items[].state]' reassign --resume old --same-topics --operate --execute)" '0 ["done"]'
done_testing
