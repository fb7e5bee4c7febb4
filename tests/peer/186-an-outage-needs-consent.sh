#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# t0 has two replicas and min.insync.replicas=3, so a move stops it from Kafka 3.7 on.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
cd "$scratch" || exit

brokers_up 2
state kraft movable kafka-3.7 few-replicas
echo '{"partitions":[{"topic":"t0","partition":0,"replicas":[1,3]}]}' >plan.json
run=(reassign --reassignment-json-file plan.json --throttle 1MB)
outages='[.outages[] | .topic, .accepted]'

is 'the cluster is healthy' "$(answer_of '[.items[].findings[].kind] | index("few-replicas") != null' status)" '0 true'
is 'the filter of kafka-topics lists the partition' \
    "$(answer_of '[.items[].topic]' describe --under-min-isr-partitions)" '0 ["t0"]'
is 'the run is refused' \
    "$(answer_of "$outages" "${run[@]}" --operate --execute --expect-partitions 1)" '3 ["t0",false]'
is '... and sends nothing' "$(requests 'reassign\b')$(requests alter-configs)" 00
ok '... and its commands need no client file for a plain listener' eval '! warns command-config'
is '--accept allows it' "$(answer_of "$outages" "${run[@]}" --accept 't.')" '0 ["t0",true]'
ok 'a bad pattern is named' says_once --accept 2 "$KAFOPS" "${run[@]}" --accept '('
state kraft movable kafka-3.7 few-replicas offline-t0
is 'no command changes the min ISR of a topic with an offline partition' \
    "$(answer_of '[.outages[].lower_command]' "${run[@]}")" '3 [null]'
state kraft movable kafka-3.7 few-replicas

folder=$XDG_STATE_HOME/kafops/runs/scripted
mkdir -p "$folder"
jq -n --argjson now "$(now_ms)" '{version: 5, id: "old", ended_at: 0, cluster_id: "scripted", started_at: $now,
    mode: "active", log_dir_sizes: [], rates: [], lists: [], notes: [],
    partitions: [{topic: "t0", partition: 0, replicas: [1, 3], from: [1, 2], state: "waiting"}]}' >"$folder/old.json"
is 'an older run can be resumed' "$(answer_of '[.items[].state]' reassign --resume old)" '0 ["waiting"]'
ok '... and its dry run names the outage' warns 'will stop the clients of topic t0'
state kraft movable kafka-3.7 few-replicas mixed-replicas
jq '.partitions += [.partitions[0] | .partition = 1 | .from = [1]]' "$folder/old.json" >mixed.json
mv mixed.json "$folder/old.json"
is 'so can a run with lists of two lengths' "$(answer_of '.items | length' reassign --resume old)" '0 2'
ok '... and the advice saves the shorter list' warns 'min.insync.replicas to 1 '
state kraft movable kafka-3.7 few-replicas
rm "$folder/old.json"

console_env+=(XDG_STATE_HOME="$XDG_STATE_HOME")
console_start --bootstrap-server "$address" --operate --throttle 1MB
wait_text 'all in sync'
answer ":plan $scratch/plan.json"
keys m && wait_text 'stops clients'
keys c
ok 'the check shows the command that avoids the outage' screen_has 'min.insync.replicas=2'
keys A
ok 'A accepts the outage' screen_has '0 errors'
keys A
ok '... and revokes that' screen_has '1 error'
keys Space Enter
ok 'the confirmation repeats the outage' wait_text 'OUTAGE'
answer 1
ok 'the run starts' poll has_requests 'reassign\b' 1
is '... and stores the pattern' "$(jq -r .accept "$XDG_STATE_HOME"/kafops/runs/*/plan-*[0-9].json)" t0

brokers_with '{
    brokers: {"1": {}, "2": {}, "3": {}}, apis: {fetch: [0, 16]}, topic_defaults: {"min.insync.replicas": "2"},
    settings: {"min.insync.replicas": {value: "2"}},
    topics: {
        single: {partitions: ([range(6) | {"\(.)": {replicas: [. % 2 + 1], size: 1000}}] | add)},
        double: {partitions: ([range(6) | {"\(.)": {replicas: [1, 2], size: 1000}}] | add)}
    }
}'
is 'a balance leaves out the partitions that its check would refuse' \
    "$(answer_of '[.items[].topic] | unique' plan --add 3)" '0 ["double"]'
ok '... and says so' warns 'copies none of 6 partitions'
done_testing
