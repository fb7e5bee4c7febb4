#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_with '{
    kraft: true, groups_as_in: "4.2", supported: {"metadata.version": [7, 29]},
    brokers: {"1": {}, "2": {}, "3": {}},
    topics: {t: {partitions: {"0": {}, "1": {}}}, old: {partitions: {"0": {}}}}
}'

# fresh [DATA]: as a pattern, the name a.b would match both groups.
fresh()
{
    no_faults
    given '{groups: {"*": null}, brokers: {"*": {up: true}}}'
    given '{topics: {__consumer_offsets: {partitions: {"0": {replicas: [1, 2, 3]}}}}}'
    given '{groups: {"a.b": {offsets: {t: {"0": 40, "1": 7}}}, a_b: {offsets: {t: {"0": 5}}, coordinator: 2}}}'
    [ $# = 0 ] || given "$1"
    forget_requests
}
remove() { answer_of '.items[] | [.action, .error]' delete --operate --execute --group "$@"; }
offsets() { answer_of '[.items[] | select(.committed) | [.group, .committed]]' groups --partitions; }
last_id() { grep -v '^kafops: ' "$scratch/answer.log" | jq -r '.items[0].journal_id'; }
undo() { answer_of '[.items[].action]' reset-offsets --operate --execute --undo "$@"; }
readonly all='0 [["a.b",40],["a.b",7],["a_b",5]]'

fresh
is 'a preview counts the offsets' "$(answer_of '.items[] | [.group, .offsets, .action]' delete --group a.b)" '0 ["a.b",2,"would-delete"]'
is '--topic beside --group is wrong usage' "$(remove a.b --topic t | cut -c1)" 2
is 'so is a second group' "$(remove a.b --group a_b | cut -c1)" 2
is 'an unknown group is refused' "$(remove 'a.*')" '3 ["refused","unknown-group"]'
is 'none of these was sent' "$(requests delete-groups)" 0
is 'the name is literal' "$(remove a.b)" '0 ["deleted",null]'
id=$(last_id)
is '... so the other group stays' "$(offsets)" '0 [["a_b",5]]'
ok 'the journal counts the group, not its offsets' grep -q 'delete-groups  1 deleted' <(alone journal)
is 'an undo restores the offsets' "$(undo "$id") $(offsets)" "0 [\"reset\",\"reset\"] $all"

remove a.b >/dev/null
id=$(last_id)
given '{groups: {"a.b": {offsets: {t: {"0": 90}}}}}'
is 'an undo leaves a group alone that has committed again' "$(undo "$id" | cut -c1) $(offsets)" '3 0 [["a.b",90],["a_b",5]]'

readonly member='{groups: {"a.b": {members: {m: {partitions: {t: [0]}}}}}}'
fresh "$member"
is 'a group with members is refused' "$(remove a.b) $(requests delete-groups)" '3 ["refused","group-active"] 0'
fresh
inject "{request: \"delete-groups\", then: $member}"
is 'a member that joins after the check fails the deletion' "$(remove a.b | cut -c1-11)" '1 ["failed"'
ok '... with the reason' warns 'the group has members now'
fresh '{brokers: {"2": {up: false}}, topics: {__consumer_offsets: {partitions: {"0": {replicas: [2]}}}}}'
is 'a dead coordinator is refused' "$(remove a_b --timeout 5 | cut -c1) $(requests delete-groups)" '3 0'
ok '... and named' warns '__consumer_offsets has no leader'
fresh
inject '{request: "delete-groups", executed: true, drop: true}'
is 'without an answer, the list of groups shows the outcome' "$(remove a_b)" '0 ["deleted",null]'

fresh '{groups: {"a.b": {type: "streams"}}}'
remove a.b >/dev/null
is 'a streams group is restored' "$(undo "$(last_id)") $(offsets)" "0 [\"reset\",\"reset\"] $all"
fresh '{groups: {"a.b": {type: "share"}}, topics: {__share_group_state: {partitions: {"0": {replicas: [1, 2, 3]}}}}}'
is 'a share group is deleted' "$(remove a.b)" '0 ["deleted",null]'
ok '... with a warning' warns "can't restore a share group"
id=$(last_id)
fresh '{groups: {"a.b": {type: "share"}}}'
alone delete --group a.b --operate --execute >"$scratch/answer.log" 2>&1
is '... and without the offer of an undo' "$? $(grep -c -e --undo "$scratch/answer.log")" '0 0'
is '... and its undo creates no consumer group' "$(undo "$id" | cut -c1) $(offsets)" '3 0 [["a_b",5]]'

fresh '{groups: {legacy: {offsets: {old: {"0": 100}}}}}'
alone delete --topic old --operate --execute --expect-count 1 --expect-cluster scripted >"$scratch/answer.log" 2>&1
ok "a topic's deletion names the groups that have no topic left" warns '1 group without a topic: legacy'

fresh
console_start --bootstrap-server "$address" --operate --view groups
wait_text a_b
keys Space Space D
wait_text 'Delete 2 groups'
keys Enter
answer 2
ok 'the console deletes a selection, each group at its coordinator' poll has_requests delete-groups 2
terminals_stop
id=$(jq -r 'select(.command == "delete-groups").id' "$XDG_STATE_HOME/kafops/journal" | tail -1)
is '... and --group restores one of them' "$(undo "$id" --group a_b) $(offsets)" '0 ["reset"] 0 [["a_b",5]]'
done_testing
