#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

readonly item='.items[] | [.committed, .target, .skipped, .repeated, .error // .action]'
preview() { answer_of "$item" reset-offsets --group billing --topic orders "$@"; }
reset() { preview --operate --execute --expect-partitions 1 "$@"; }
offsets() { answer_of '[.items[].committed]' groups --group "${1:-billing}" --partitions; }
last_id() { grep -v '^kafops: ' "$scratch/answer.log" | jq -r '.items[0].journal_id'; }
undo() { answer_of "$item" reset-offsets --undo "$1" --operate --execute; }
as_text() { alone reset-offsets "$@" 2>&1; }
says() { as_text --group billing --topic orders "${@:2}" | grep -c -- "$1"; }

brokers_up orders,other
state groups
reset --to-offset 90 >/dev/null
id=$(last_id)
state groups trimmed
is 'an undo stops at the start of the log' "$(undo "$id")" '0 [90,45,0,45,"reset"]'
ok '... and says what is lost' warns 'old offset 40 of orders:0 is outside the log.* deleted 5 records'

state groups
is 'a refused undo shows the present offset' "$(undo "$id")" '3 [45,40,null,null,"offset-moved"]'
is '... and its reason once' "$(as_text --undo "$id" --operate --execute | grep -c 'from 90 to 45')" 1

state groups rival-reset
is "another's reset during the check stays" "$(reset --by-duration 1h); $(offsets)" \
    '3 [33,10,null,null,"offset-moved"]; 0 [33]'

state groups end-withheld
is "the leader's own end bounds an offset" "$(preview --to-offset 500)" '0 [33,100,67,0,"would-reset"]'
is '... but is not the latest offset' "$(preview --to-latest)" '3 [33,null,null,null,"unread"]'

state groups beyond-end
is 'a reset from beyond the end may skip unread records' "$(says "can't tell what it has read" --shift-by -5)" 1
is '... and such a group has no age' "$(answer_of .items[].status status --group billing --max-behind 1h)" '3 "unknown"'

state groups undated
is 'a time without a dated record gets a warning' "$(says 'No dated record' --by-duration 2h)" 1
state groups forbid-configs forbid-dirs
is 'a reset needs no configs or sizes' "$(preview --to-earliest)" '0 [33,10,0,23,"would-reset"]'
state groups
is 'the preview says how it read a duration' "$(says 'since 1 minute ago' --by-duration 1M)" 1
is 'a time of day is no duration' "$(says 'or a time of day' --by-duration 00:10:00)" 1
is 'a time may be in milliseconds' "$(says 'since 2026-01-02T03:00:00' --to-datetime 1767322800000)" 1
is 'a fixed expiry is printed' "$(says 'expires on 2' --to-latest)" 1

is 'a running group has a backup' "$(as_text --group audit --all-topics --to-current --export)" orders,0,100
is 'targets are exported' \
    "$(alone reset-offsets --group audit --topic orders --to-offset 70 --export 2>"$scratch/said" | tee "$scratch/csv")" orders,0,70
ok '... with their price' grep -q 'read 30 records again' "$scratch/said"
is '... and start a new group' \
    "$(answer_of .items[].action reset-offsets --group copy --new-group --from-file "$scratch/csv" \
        --operate --execute --expect-partitions 1); $(offsets copy)" '0 "reset"; 0 [70]'
is 'an export changes no running group' \
    "$(as_text --group audit --topic orders --to-offset 70 --export --operate --execute --expect-partitions 1 |
        grep -c orders,0); $(offsets audit)" '0; 0 [100]'

is 'offsets are deleted' "$(reset --delete-offsets)" '0 [33,null,67,23,"reset"]'
ok '... with both outcomes, the worse first' warns 'latest.* skips up to 67 unread records.*earliest.* repeats up to 23 records'
is '... and an undo' "$(undo "$(last_id)"); $(offsets)" '0 [null,33,null,null,"reset"]; 0 [33]'

console_start --bootstrap-server "$address" --operate --view groups
wait_text billing
keys /billing Enter o 20 Enter
wait_text 'Type the number of partitions'
state groups offsets-hang
forget_requests
keys 1 Enter Escape
state groups
keys o 20 Enter
ok 'Esc cancels a reset that waits for its last round' wait_text '33 -> 20'
state groups offsets-hang
keys 1 Enter
state groups trimmed
ok 'the console reads the log again after the answer' wait_text 'The target 20 is outside the log'
is '... and sends nothing' "$(requests 'commit kept')" 0
done_testing
