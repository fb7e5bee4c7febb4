#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# What a run and its cancel say if a leader isn't where the operator expects it.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

cd "$scratch" || exit
brokers_with '{
    ends_moves: false,
    brokers: {"1": {}, "2": {}, "3": {}, "4": {}},
    settings: ({"log.retention.hours": "168", "log.retention.bytes": "-1", "log.cleanup.policy": "delete"}
        | map_values({value: .})),
    topics: ({usual: {}, unpreferred: {replicas: [3, 2, 1], leader: 1}}
        | map_values({partitions: {"0": ({replicas: [1, 2, 3], size: 6000000, end: 600} + .)}}))
}'
jq -n '{partitions: [("usual", "unpreferred") | {topic: ., partition: 0, replicas: [2, 3, 4]}]}' \
    >plan.json

names_each_lost_election() { [ "$(grep -c '^kafops: .*The early election got no answer' run.out)" = 2 ]; }
error_of() { jq -r --arg topic "$1" '.items[] | select(.topic == $topic).error' cancel.json; }

inject '{request: "elect", drop: true}'
alone reassign --reassignment-json-file plan.json --operate --execute --expect-partitions 2 >run.out 2>&1 &
ok 'a run names an early election that has no answer' poll names_each_lost_election
given '{topics: {"*": {partitions: {"0": {leader: 2}}}}}' # the controller executes it late

no_faults
forget_requests
given '{topics: {"*": {partitions: {"0": {epoch: 5}}}}}' # as after Kafka's cancel
cancel() { alone reassign --operate --execute --cancel --expect-partitions 2 --timeout 60 --json >cancel.json; }
ok 'the preview of a cancel says that the leaders stay' \
    grep -q 'leader of 2 partitions.*kafops elect' <(alone reassign --cancel --json)
ok 'the cancel works' cancel
is '... and elects no leader' "$(requests 'change elect')" 0
ok '... but names the command' grep -q 'broker 2 still leads. To make broker 1 the leader, use kafops elect' <(error_of usual)
ok '... and the preferred leader, also if it did not lead' grep -q 'To make broker 3 the leader' <(error_of unpreferred)
poll grep -q 'Ended with' run.out

given '{topics: {usual: {partitions: {"0": {replicas: [1, 2, 3, 4], adding: [4], removing: [3]}}}}}'
must alone reassign --operate --execute --cancel --expect-partitions 1 --timeout 60 >/dev/null
is "the cancel of another tool's move is no start of a move" \
    "$(answer_of '[.items[] | select(.run // "" | startswith("cancel")).event] | unique' events)" '0 ["kafops-change","move-ended"]'
ok '... and the report says who cancelled it' grep -q 'Cancel the move of usual:0. Requested by' <(alone report | tr -s ' \n' ' ')
done_testing
