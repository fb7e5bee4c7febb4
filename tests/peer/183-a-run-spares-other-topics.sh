#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# A run starts few tiered copies at once, and its report knows the min ISR of other topics.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
cd "$scratch" || exit

# add_topic NAME LEADER SIZE TIERED: plans to move its 8 partitions to broker 4.
add_topic()
{
    given "{topics: {$1: {configs: {\"remote.storage.enable\": \"$4\"},
        partitions: ([range(8) | {key: tostring, value: {replicas: [$2], size: $3}}] | from_entries)}}}"
    jq -nc "range(8) | {topic: \"$1\", partition: ., replicas: [4]}" >>entries
}
moving() { answer_of '[.items[].topic] | group_by(.) | map("\(.[0]) \(length)") | join(", ")' moves; }
reports() { alone reassign --report plan 2>&1 | grep -qE "$1"; }

forget_requests
brokers_with '{kraft: true, ends_moves: false, brokers: {"1": {}, "2": {}, "3": {}, "4": {}},
    settings: {"remote.log.storage.system.enable": {value: "true"}},
    topics: {other: {configs: {"min.insync.replicas": "2"}, partitions: {"0": {replicas: [1, 3]}}}}}'
add_topic empty 1 0 true
add_topic large 2 50000000 true
add_topic plain 1 0 false
jq -s '{partitions: .}' entries >plan.json
alone reassign --reassignment-json-file plan.json --operate --execute --expect-partitions 24 --for 2m >run.log 2>&1 &
job=$!
poll has_requests 'change order' 1
is 'each leader and target have three tiered copies, whatever their size' "$(moving)" '0 "empty 3, large 3, plain 8"'
given '{topics: {other: {partitions: {"0": {isr: [1]}}}}}'
ok 'the report names another topic that is under min ISR' poll reports '^Under min.*other 0'
given '{topics: {other: {configs: {"*": null}},
    "*": {partitions: {"*": {replicas: [4], isr: [4], adding: [], removing: []}}}}}'
ok 'the run ends' wait "$job"
done_testing
