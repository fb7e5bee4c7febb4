#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

readonly usual=(kraft movable groups configurable)
preview() { answer_of "$1" configs --topic "${@:2}"; }
execute() { answer_of "$1" configs --operate --execute "${@:2}"; }
set_on() { execute '[.items[].action] | unique' --topic "$1" --expect-count "$2" --expect-cluster script "${@:3}"; }
overrides() { preview '[.items[] | "\(.name)=\(.value)"] | join(" ")' "$1"; }
last_id() { grep -v '^kafops' "$scratch/answer.log" | jq -r '[.items[].journal_id | values][0]'; }
last_danger() { isolated "$KAFOPS" journal --json | jq '.items[-1].danger'; }

brokers_up 100
state "${usual[@]}"
is 'the list has only overrides' "$(overrides t0)" '0 ""'
is '... and with --all every setting' \
    "$(preview '.items[] | select(.name == "retention.ms") | [.value, .source]' t0 --all)" '0 ["604800000","default"]'

is 'a time can have a unit' \
    "$(preview '.items[] | [.target, .action, .records_removed, .unread_by]' t0 --add-config retention.ms=1h)" \
    '0 ["3600000","would-set",0,[]]'
is 'a record that is too old at the next check counts' \
    "$(preview '.items[] | [.records_removed > 40 and .records_removed < 90, .unread_by]' t0 --add-config retention.ms=335s)" \
    '0 [true,["billing"]]'
is '7 ms remove all' "$(preview '.items[].records_removed >= 90' t0 --add-config retention.ms=7)" '0 true'
ok '... and the answer says so' warns 'deletes up to ALL 90 records'
is 'a size frees the bytes above it, in both replicas' \
    "$(preview '.items[].bytes_removed | . > 900 and . < 1100' t0 --add-config retention.bytes=500)" '0 true'
ok '... and is per partition' warns 'limits each partition, not the topic'
is 'compaction can remove all' "$(preview '.items[].records_removed >= 90' t0 --add-config cleanup.policy=compact)" '0 true'
is 'a pattern without a topic fails' "$(preview '.items' nosuch --add-config retention.ms=1h)" '1 []'
is 'a longer retention removes nothing' "$(preview '.items[].records_removed' t0 --add-config retention.ms=-1)" '0 0'
is 'a preview sends no request that could write' "$(requests '\(alter\|check\)-configs')" 0

is 'a misspelt key is refused' "$(preview '.items[].error' t0 --add-config retension.ms=1)" '3 "unknown-setting"'
ok '... with the nearest one' grep -q 'Did you mean retention.ms' <(alone configs --topic t0 --add-config retension.ms=1 2>&1)
ok "... also for a broker's key" grep -q 'Did you mean retention.ms' <(alone configs --topic t0 --add-config log.retention.hours=1 2>&1)
is 'a wrong value is refused' "$(preview '.items[].error' t0 --add-config cleanup.policy=compacted)" '3 "invalid-value"'
is 'throttles belong to runs' "$(preview '.items[].error' t0 --add-config 'leader.replication.throttled.replicas=*')" '3 "throttle"'
is 'an internal topic is guarded' "$(preview '.items[].error' __consumer_offsets --add-config note=x)" '3 "internal"'
is 'too few replicas are a warning' "$(preview '.items[].findings[].kind' t0 --add-config min.insync.replicas=3)" '0 "stops-producers"'
for wrong in cleanup.policy=compact,delete 'note=[a' note= =1 note=a,note=b retention.ms=6x retention.ms=1M $'note=a\eb'; do
    alone configs --topic t0 --add-config "$wrong" >/dev/null 2>&1
    is "${wrong@Q} is a usage error" $? 2
done

is 'a sensitive value is hidden' "$(overrides t1)" '0 "secret=(hidden)"'
is '... and is not set' "$(set_on t1 1 --add-config secret=hunter2)" '3 ["refused"]'
is '... nor removed, which no undo could restore' "$(set_on t1 1 --delete-config secret)" '3 ["refused"]'
is '... nor printed or journaled' "$(cat "$scratch/answer.log" "$XDG_STATE_HOME"/kafops/journal 2>/dev/null | grep -c hunter2)" 0

is 'a wrong count sends nothing' "$(set_on t0 2 --add-config note=x) $(requests alter-configs)" '3 ["refused"] 0'
is 'a value may have commas, signs, brackets and blanks' \
    "$(set_on t0 1 --add-config 'note=[a=b, [c] d]') $(overrides t0)" '0 ["set"] 0 "note=a=b, [c] d"'
is '... and is reversible' "$(last_danger)" 1
set_on t0 1 --add-config retention.ms=-1 --delete-config note >/dev/null
id=$(last_id)
is 'an undo has a forecast' "$(answer_of '[.items[] | .name, .records_removed]' configs --undo "$id")" '0 ["note",0,"retention.ms",0]'
is '... and needs the count if it can remove records' "$(execute '[.items[].error] | unique' --undo "$id")" '3 ["--expect-count"]'
is '... and restores the overrides exactly' "$(execute '[.items[].action]' --undo "$id" --expect-count 1) $(overrides t0)" \
    '0 ["set","set"] 0 "note=a=b, [c] d"'
is '... and destroys if it shortens the retention' "$(last_danger)" 3
set_on t0 1 --add-config note=1 >/dev/null
id=$(last_id)
set_on t0 1 --add-config note=2 >/dev/null
is 'after another change, an undo is refused' "$(execute '.items[] | [.error, .value]' --undo "$id")" '3 ["config-changed","2"]'

is "another cluster's name refuses a change that needs no name" \
    "$(execute '.items[].error' --topic t5 --expect-count 1 --expect-cluster other --add-config max.message.bytes=200)" \
    '3 "--expect-cluster"'
is 'many topics need the name of the cluster to lose records' \
    "$(execute '[.items[].error] | unique' --topic 't[2-9].' --expect-count 80 --add-config retention.ms=1h)" '3 ["--expect-cluster"]'
set_on t4 1 --add-config cleanup.policy=compact >/dev/null
is 'sooner compaction can remove all' \
    "$(preview '[.items[].records_removed >= 90]' t4 --add-config min.cleanable.dirty.ratio=0.1)" '0 [true]'
is '... and later compaction nothing' "$(preview '.items[].records_removed' t4 --add-config min.cleanable.dirty.ratio=0.9)" '0 0'
state "${usual[@]}" invalid-t25
is 'a topic that Kafka would refuse is left out' "$(set_on 't[2-9].' 79 --add-config note=x)" '5 ["refused","set"]'
state "${usual[@]}" alter-lost
is 'without an answer, the config shows the outcome' "$(set_on t3 1 --add-config note=y)" '0 ["set"]'

state "${usual[@]}" alter-hangs
sent=$(requests alter-configs)
alone configs --topic t5 --add-config note=z --operate --execute --expect-count 1 >"$scratch/interrupted" 2>&1 &
poll has_requests alter-configs $((sent + 1))
pkill -TERM -f "configs --topic t5 .* $address"
wait $!
ok 'after a signal, a change without an answer is called unknown' grep -q 'OUTCOME UNKNOWN' "$scratch/interrupted"

state "${usual[@]}"
console_start --bootstrap-server "$address" --operate --view topics
wait_text t10
keys Down
keys c
ok "c lists the topic's settings" wait_text -E '^> note +2 +topic'
keys x
ok 'x removes an override, after a look' wait_text -E 't0 note +2 -> '
set_on t0 1 --add-config note=3 >/dev/null
ok '... but not one that has changed meanwhile' wait_text 'The setting has just changed'
keys Escape
wait_text 'Config of t0'
keys q t
answer 7
ok 'a retention needs its unit' wait_text 'with its unit'
keys Escape
keys t
answer 335s
ok 'the check names the group' wait_text -E 'can lose unread records: billing'
keys Enter
ok 'the question says that an undo restores no records' wait_text 'but not the records'
answer 1
ok 'the retention is changed' wait_text '1 setting is changed'
ok '... and the advised reset stays on view' screen_has 'kafops reset-offsets'
keys Enter c
wait_text -E 'retention.ms +335000'
keys u
wait_text 'Restore the config of 1 topic'
keys Enter
ok 'u undoes it' wait_text -E 'retention.ms +604800000 .* default'
keys q +
ok '+ names its topic' wait_text 't0 has 1 partition. New total:'
keys C-u && answer 1001
wait_text 'Add 1,000 partitions'
screen_has 'Type how many' || keys Enter
answer 1,000
ok 'a count can be typed as it is shown' screen_has -E 'to t0 in script$'

placed() { answer_of '[.items[] | .error // .replicas]' add-partitions --topic "$1" --total "$2"; }
is 'new partitions go to the emptiest broker, with even leaders' "$(placed t0 3)" '0 [[3,1],[2,3]]'
is 'an internal topic gets none' "$(placed __consumer_offsets 5)" '3 ["internal"]'
is 'the present total needs nothing' "$(placed t0 1)" '0 [null]'
state "${usual[@]}" down-3
is 'a broker that is down gets none' "$(placed t0 2)" '0 [[2,1]]'
done_testing
