#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

readonly item='.items[] | [.topic, .committed, .target, .action]'
preview() { answer_of "$item" reset-offsets --group billing "$@"; }
# reset COUNT ARG...
reset() { preview --operate --execute --expect-partitions "$@"; }
offsets() { answer_of '[.items[].committed]' groups --group billing --partitions; }
last_id() { grep -v '^kafops: ' "$scratch/answer.log" | jq -r '.items[0].journal_id'; }
undo() { answer_of '[.items[].action]' reset-offsets --undo "$1" --operate --execute; }

brokers_up orders,other
state groups
is 'a preview shows the target' "$(preview --all-topics --to-earliest)" '0 ["orders",40,10,"would-reset"]'
is 'a target beyond the end becomes the end' "$(preview --topic orders --to-offset 500)" '0 ["orders",40,100,"would-reset"]'
is 'the same offset needs no change' "$(preview --topic orders --shift-by 0)" '0 ["orders",40,40,"not-needed"]'
printf '\xef\xbb\xbfTopic;Partition;Offset\r\norders;0;77\r\n' >"$scratch/offsets.csv"
is 'a file from a spreadsheet is read' "$(preview --from-file "$scratch/offsets.csv")" '0 ["orders",40,77,"would-reset"]'
is 'a wrong count is refused' "$(reset 2 --all-topics --to-latest | cut -c1)" 3
is 'a group with members is refused' \
    "$(answer_of .items[].error reset-offsets --group audit --all-topics --to-earliest --operate --execute --expect-partitions 1)" \
    '3 "group-active"'
is 'an unknown name is refused' \
    "$(answer_of .items[].error reset-offsets --group biling --topic orders --to-earliest --operate --execute --expect-partitions 1)" \
    '3 "unknown-group"'
ok '... with the nearest name' warns 'Did you mean billing'
is 'a partition that the group lacks is refused' "$(reset 1 --all-topics --partition 7 --shift-by 1)" '3 '
printf 'orders,0,55\norders,1,1,000\n' >"$scratch/offsets.csv"
is 'a comma in a number is refused' "$(preview --from-file "$scratch/offsets.csv")" '1 '
printf 'Topic,Partition,Current Offset,Reset To\norders,0,30,55\n' >"$scratch/offsets.csv"
is 'so are two columns that could have the offsets' "$(preview --from-file "$scratch/offsets.csv")" '1 '
ok '... with the question which' warns 'which column has the new offsets, .*Current Offset.* or .*Reset To'
printf 'TOPIC,PARTITION,CURRENT-OFFSET\norders,0,55\norders,1,-\n' >"$scratch/offsets.csv"
preview --from-file "$scratch/offsets.csv" >/dev/null
ok 'a dash is named as a missing commit' warns 'partition 1 has no commit'
truncate -s 1G "$scratch/offsets.csv"
is 'so is a huge file' "$(preview --from-file "$scratch/offsets.csv")" '1 '
ok '... which is not called a plan' warns 'the limit for an input file'
is 'none of these was sent' "$(requests 'commit kept')" 0

is 'a reset is sent' "$(reset 2 --topic 'orders,other' --to-offset 50)" '0 ["orders",40,50,"reset"]
["other",null,50,"reset"]'
id=$(last_id)
is '... with a retention of 7 days' "$(requests 'commit kept 604800000')" 1
is 'the undo succeeds' "$(undo "$id")" '0 ["reset","reset"]'
is '... and also removes the offset that was new' "$(offsets)" '0 [40]'

reset 1 --all-topics --shift-by 1 >/dev/null
id=$(last_id)
reset 1 --all-topics --shift-by 1 >/dev/null
is 'an undo is refused after the offset has moved' "$(undo "$id")" '3 ["refused"]'
is '... and changes nothing' "$(offsets)" '0 [42]'

state groups member-joins
is 'a member that joins after the check fails the reset' "$(reset 1 --all-topics --to-latest)" '1 ["orders",42,100,"failed"]'
ok '... with the reason' warns 'the group has members now'
state groups commit-lost
is 'without an answer, the offsets show the outcome' "$(reset 1 --all-topics --to-offset 60)" '0 ["orders",42,60,"reset"]'

state groups
console_start --bootstrap-server "$address" --operate --view groups
wait_text billing
keys /billing Enter o +1 Enter
ok 'o shows what the reset does' wait_text '60 -> 61, skips 1'
keys Enter
answer 1
poll has_requests 'commit kept' 7
is '... and the typed count sends it' "$(offsets)" '0 [61]'
wait_text '1 offset is reset'
keys u
ok 'u offers the undo' wait_text '61 -> 60'
keys Enter
answer 1
poll has_requests 'commit kept' 8
is '... which restores the offset' "$(offsets)" '0 [60]'

reset 1 --topic other --to-offset 50 >/dev/null
keys 2 /other Enter r
wait_text 'Readers of other: 1 group'
keys o latest Enter
ok 'among the readers of a topic, o resets only that topic' wait_text 'Reset 1 offset of billing'
keys : quit Enter

state groups odd-group all-stopped
console_start --bootstrap-server "$address" --operate --view groups
wait_text -E '^> a"b.*losing-data'
keys o latest Enter
wait_text '5 -> 100'
keys Enter
answer 1
wait_text '1 offset is reset'
keys /a\"b Enter u
ok 'a name with a NUL has an undo, too' wait_text '100 -> 10'
keys : quit Enter

state groups commit-hangs
forget_requests
env -i "${harness_env[@]}" "$KAFOPS" reset-offsets --group billing --topic orders --to-latest --operate --execute \
    --expect-partitions 1 --bootstrap-server "$address" >/dev/null 2>&1 </dev/null &
poll has_requests 'commit kept' 1
kill -KILL $!
wait $! 2>/dev/null
state groups
is 'a reset that was killed before its answer can be undone' \
    "$(undo "$(journal '.items | max_by(.id).id')"); $(offsets)" '0 ["reset"]; 0 [60,50]'
done_testing
