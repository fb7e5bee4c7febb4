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
    topics: ({refused: {}, shortened: {}, unpreferred: {replicas: [3, 2, 1], leader: 1}}
        | map_values({partitions: {"0": ({replicas: [1, 2, 3], size: 6000000, end: 600} + .)}}))
}'
jq -n '{partitions: [("refused", "shortened", "unpreferred") | {topic: ., partition: 0, replicas: [2, 3, 4]}]}' \
    >plan.json

names_each_lost_election() { [ "$(grep -c '^kafops: .*The early election got no answer' run.out)" = 3 ]; }
error_of() { jq -r --arg topic "$1" '.items[] | select(.topic == $topic).error' cancel.json; }

inject '{request: "elect", drop: true}'
alone reassign --reassignment-json-file plan.json --operate --execute --expect-partitions 3 >run.out 2>&1 &
ok 'a run names an early election that has no answer' poll names_each_lost_election
given '{topics: {"*": {partitions: {"0": {leader: 2}}}}}' # the controller executes it late

no_faults
inject '{request: "elect", fail: 31}'
given '{topics: {"*": {partitions: {"0": {epoch: 5}}}}}' # as after Kafka's cancel
given '{topics: {shortened: {partitions: {"0": {logs: {"1": {size: 1000000, start: 484}}}}}}}'
cancel() { alone reassign --operate --execute --cancel --expect-partitions 3 --timeout 60 --json >cancel.json; }
ok "a refused election doesn't fail the cancel" cancel
ok '... which says who leads' grep -q 'broker 2 leads instead of broker 1. The election failed' <(error_of refused)
ok 'a cancel sees that the old leader has just lost records' grep -q 'may not be safe' <(error_of shortened)
ok "a cancel names a leader that it can't return" grep -q "broker 2 leads. The old leader wasn't" \
    <(error_of unpreferred)
poll grep -q 'Ended with' run.out
done_testing
