#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Which leaders a run elects as their copies begin. tests/sim/runs has the faults around an election.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

cd "$scratch" || exit
brokers_with '{
    kraft: true, ends_moves: false,
    brokers: {"1": {}, "2": {}, "3": {settings: {listeners: {value: "PLAIN://a:1", source: 4}}}, "4": {}},
    settings: ({"log.retention.hours": "168", "log.retention.bytes": "-1", "log.cleanup.policy": "delete",
        listeners: "PLAIN://a:1,TLS://a:2"} | map_values({value: .})),
    topics: ({
        equal: {},
        smaller: {logs: {"2": {size: 5000000}}},
        short: {logs: {"2": {size: 1000000, start: 484}}},
        behind: {isr: [1]},
        listener: {replicas: [1, 3]},
        tiny: {size: 1000}
    } | map_values({partitions: {"0": ({replicas: [1, 2], size: 6000000, end: 600} + .)}}))
}'
jq -n '{partitions: [("equal", "smaller", "short", "behind", "listener", "tiny")
    | {topic: ., partition: 0, replicas: [if . == "listener" then 3 else 2 end, 4]}]}' >plan.json
plan=(--reassignment-json-file plan.json --accept-data-loss --accept listener:TLS)

note() { answer_of '[.findings[] | select(.kind == "early-leaders") | .text]' reassign "${plan[@]}" "$@"; }
elected() { grep ' change elect ' "$scratch/requests" | grep -oE '[a-z]+=[0-9]' | sort | xargs; }
has_ended() { grep -q 'Ended with' run.out; }
has_elected() { [ "$(elected)" = "$1" ]; }

ok 'the check counts the leaders that move early' grep -q 'changes in 6 partitions: in up to 2 as' <(note)
is '... and none with --no-elect' "$(note --no-elect)" '0 []'
is '... or if the throttle makes the copies small' "$(note --throttle 2MB)" '0 []'

jq -n '{partitions: [{topic: "equal", partition: 0, replicas: [2, 1]}]}' >order.json
jq '.partitions += [{topic: "tiny", partition: 0, replicas: [2, 4]}]' order.json >both.json
# leaders FILE ARG...: prints the exit status, and the first sentence of each note about leaders.
leaders()
{
    answer_of '[.findings[] | select(.kind | test("^leader-changes|^leaders-stay")) | .text | split(".")[0]] | join(". ")' \
        reassign --reassignment-json-file "$@"
}
readonly kept='With --no-elect, the run keeps the leader of 1 partition'
is 'with --no-elect, a leader that stays in its list does not change' "$(leaders order.json --no-elect)" "0 \"$kept\""
is '... but a leader that the plan removes does' \
    "$(leaders both.json --no-elect)" "0 \"The leader changes in 1 partition. $kept\""
is '--no-wait only delays the elections' "$(leaders both.json --no-wait)" '0 "The leader changes in 2 partitions"'

alone reassign "${plan[@]}" --operate --execute --expect-partitions 6 >run.out 2>&1 &
ok 'the run elects the successors that have all records' poll has_elected 'equal=2 smaller=2'
given '{topics: {"*": {partitions: {"0": {epoch: 1}}}}}' # as after Kafka's cancel
must alone reassign --operate --execute --cancel --expect-partitions 6
poll has_ended
is 'it elects no other, and the cancel elects none' "$(elected)" 'equal=2 smaller=2'
done_testing
