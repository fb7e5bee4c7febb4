#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# The jobs of a normal week, counted from the start of the console to the start of the run.
# A recording refuses only that last step. e2e/783 runs the same jobs on real brokers.
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

after() { keys "${@:3}" && ok "$1" wait_text "$2"; } # CLAIM TEXT KEY...
console() { # [TRACE AT]
	console_start KAFOPS_VIEW= replay --operate "$TRACES/${1:-spare}.trace" --at "${2:-8}"
	wait_text Brokers
}
starts_within() { # JOB KEYS
	confirm_run
	ok "$1: the run starts" wait_text 'this is a recording'
	ok "... after $(keys_pressed) keys" test "$(keys_pressed)" -le "$2"
}

console
after 'the page Goal opens with the result of a balance' 'partitions change' 7
after '... which fills the empty broker' '+R d' Enter
after 'Tab offers a rate' '[50MiB/s ' c Tab
starts_within 'balance the cluster' 8

console
after 'leaders move without data' ' 0 errors' 7 Right Right Right Down Down Space Enter
after '... and without a question about the throttle' '> Confirm' c
ok '... and only change the order' screen_has 'no data to copy'
starts_within 'take the leaders off broker 2' 12

console
after 'the topics offer R' 'move replicas             R' 2 a
console
keys 2
after 'R on a topic asks for its brokers' 'Check the brokers that get' G Up R Enter
after '... and moves only this topic' '6 partitions change' Down Space Down Down Space Enter
ok '... and begins with the largest copy' screen_has -E '^> web.clicks +4 .* 105 GiB'
keys c Tab
ok '... to these brokers' screen_has '(to 2,4 --topic web.clicks)'
starts_within 'move a topic' 16

console
after 'without a selection, Enter leads to the topics' '> Topics' 7 Right Right Down Space Down Space Enter
after '... where letters and digits are text' '[q2a ' q2a
ok '... and a name must exist' screen_has 'No topic matches'
resize 130 30
after 'a resize loses nothing' '[q2ab ' b
ok '... and a field offers only the keys that work there' screen_has -E 'review the plan +Esc back$'
after 'Tab completes a topic' '1 topic' C-u m Tab
keys C-u && pasted $'web.clicks\nweb.sessions\n'
ok 'pasted lines are separate topics' screen_has '2 topics'
after 'the values outlast another view' '[web.clicks,web.sessions' F3 7
go_down_to Except && pasted '{"partitions":[{"topic":"web.clicks","partition":0,"replicas":[3,2]}]}'
ok 'a plan that is pasted into a field is loaded' screen_has 'pasted, not saved'
after '... and the typed values stay' '[web.clicks,web.sessions' Escape
go_down_to Except && pasted '{"partitions":[{'
wait_gone '[Goal]'
after '... also after a broken plan' '[web.clicks,web.sessions' Escape

console
keys 7 && go_down_to Topics
after 'a mistyped item of Topics is named' 'No topic matches nope.' web.clicks,nope
after '... and one of Except' ']  No topic matches ordres' C-u Down web.clicks,ordres
resize 80 20
ok 'a page that hides findings says so' wait_text 'more below (PgDn)'
keys NPage NPage
ok '... until its end is in sight' wait_gone 'more below'
console
keys 7 && go_down_to Except && resize 80 18
after 'the first error is in sight' '.* matches every topic' '.*'
console
after 'an error of a pinned row is in sight' 'Pinned row ' 7 Enter m e 99,2 Enter q
ok '... with its broker' screen_has 'Broker 99'
after 'a bad pattern for the goals is explained' "Can't read the pattern" '/('
console
keys 7 && go_down_to Topics && keys '.*' Enter && wait_text '[Plan]'
ok 'a pattern for all topics is no selection' screen_lacks 'topics only'

console
after 'R on replicas offers to move them' '[x] only 3 replicas' 6 Enter Space Space Space R
after '... and no others' '3 partitions change' Enter
ok 'the matrix shows the new log dir' screen_has -E '__consumer_offsets +4 .*[LR]>d2'
ok '... and that the plan is for the selection' screen_has 'Planned for 3 replicas only.'
ok '... and why the replica moves' screen_has 'Broker 3 frees a log dir.'
ok '... under a short name' screen_has 'free-3-d1-kafka, not saved'
keys c Tab
starts_within 'move the three largest replicas off a disk' 12

# ---- what R offers ----

console
after 'on a broker: a drain' '< Empty brokers >' 3 R
ok '... with that broker checked, and its size afterwards' screen_has -E '^ +1 .*\[x\] +- .* 0$'
after '... and next the goals that fit a broker' '< Move leaders off >' Right
after 'on an empty broker: a balance' '< Balance the cluster >' 3 G R
after 'a retired broker stays empty' 'no data to copy' Down Down Down Down Space
console
after 'on a log dir: to free it' '< Free a log dir >' 6 R
go_down_to Amount
after '... by a size with a unit' 'Type a size with a unit' 100
after '... and not by more' '100 GiB to copy' GiB
console
after 'on partitions: to move them' 'only 2 partitions' 2 G Enter Space Space R
after '... or to edit them together' '2 partitions selected' Space G Enter Enter
console disks 25
after 'on a broker that is down: to replace its replicas' '< Replace lost replicas >' 3 R
console moves 65
after 'on a move: to cancel it first' 'First cancel 1 move' 5 R

# ---- adding to the open plan ----

console
keys 2 G R Enter Down Down Space Down Space Enter
after 'R offers to add to the open plan' '[ ] add to to-3-4' 2 Up R
go_down_to 'Open plan' && keys Space
after 'a goal that fails adds nothing' "can't be planned" Enter Space Enter
after 'the plan gets the new rows' 'Added to the plan' Down Down Down Space Enter
after 'the page Start names the first goal' 'Move to brokers (to 3,4 --topic web.sessions)' c
ok '... and the second' screen_has 'Move to brokers (to 1,4 --topic web.clicks)'
keys Escape m
ok 'the plan keeps its rows' screen_has -E 'web.sessions +0 .* > [34].* > [34]'
keys '/leader:1 rack:r4 size>50G' Enter
is 'the form has the filters of every list' "$(screen | grep -c '^. web')" 2
after 'without the check, a new plan starts' 'to-3-4 is now under Drafts and runs' 3 R Enter
after '... and the open plan is whole there' '12 partitions change' q d Enter

# ---- limits ----

console
keys 7 && go_down_to 'Copy up to'
after 'a limit is checked in its field' 'Type a size with a unit' lots
after '... to which Enter returns' '> Copy up to' Up Up Enter
after '... and then applies' 'Goal: --add 4 --max-bytes 100GiB' 100GiB Enter
console
after ':limits leads to the brokers that may receive' 'Only the checked brokers get' 3 R :limits Enter Down
ok 'a goal shows only its own fields' screen_lacks 'Copy up to'
after 'a drain keeps to its limits' 'Goal: --drain 1 --to 4' Space Down Space Enter
console
after 'a draft keeps the limits' 'Goal: --drain 1 --to 4' 7 d Enter

# ---- fewer replicas ----

console
after 'Enter alone changes nothing in the matrix' 'Nothing to undo' 3 R Enter Enter Enter Enter Enter u
after '... or in the list' 'Nothing to undo' m Enter Enter Enter Enter u
keys m c
ok 'a drain needs no consent to fewer replicas' screen_lacks 'accept one live'
after ':edit removes the replica under the cursor' '* ERR' Escape /web.clicks Enter :edit Enter
after 'a second - does not bring it back' 'has no replica' -
after 'Enter stops at the box' '> Replicas  [ ] accept one live replica or one rack for 1 ' c Tab Enter Enter
ok 'the harm is the first finding' grep -q 'keeps only 1 replica' <<<"$(screen | grep -m 1 -E 'ERROR|WARNING')"
go_down_to Confirm && confirm_run
ok 'the right number does not replace the box' screen_has 'Press Space to accept that'
keys Space Enter Tab Enter && confirm_run
ok 'with the box, the run starts' wait_text 'this is a recording'

# ---- the matrix ----

console
keys 7 Right Down Space Enter ':sort topic' Enter g
after 'the cursor starts on the new replica, with the reason for it' 'chosen: ' /web.clicks Enter
ok '... and for the move' screen_has 'Broker 1 is being emptied.'
after '- removes a replica, and the row is marked' '* ERR' -
after 'the last replica stays' 'keeps the last replica' Right Right Left -
after '+ adds a replica with its log dir' '[+R d' Left +
after 'L makes it the leader' '[+L d' L
row() { screen | grep -E '^. web.clicks +1 ' | tr -d '[]> '; }
before=$(row)
keys d
ok 'd goes to the next log dir' test "$(row)" != "$before"
before=$(row)
console
after 'a draft has the pin and the values of its goal' '[x] keep 1 row that you edited' 7 d Enter Escape
go_down_to '2\b'
after 'a pin that contradicts the goal is named' 'Pinned row web.clicks 1: Broker 2' Right Space
after 'the goal is planned again' 'around 1 pinned row' Space Down Space Enter
keys /pinned Enter
is '... and the pinned row stays' "$(row)" "$before"
after 'u undoes the change of the goal' 'goal is undone' u
ok '... with its limit' screen_lacks 'Goal: --drain 1 --'
after '... and then the earlier edits' 'Undone for 1 partition' u
after 'both can be redone' 'Goal: --drain 1 --' :redo Enter :redo Enter
after '... until another edit' 'Nothing to redo' u x :redo Enter
console_start 120x35 KAFOPS_NO_PANES= LC_ALL=C NO_COLOR=1 replay "$TRACES/spare.trace" --at 8
keys 7 Right Down Space Enter
ok 'without colours and UTF-8, signs mark the cursor and the changes' screen_has -E '^> .* - .*\[\+[LR]'
ok 'the matrix has the sizes next to the pane' screen_has -E '^> .* [0-9]+ GiB .* - '
is 'a reason that the pane has is not repeated' "$(screen | grep -c 'chosen: ')" 1
after 'the list says that another broker has no log dir' 'chooses the log dir' /web.clicks Enter m e 2,3 Enter
console
keys 7 Right && go_down_to Except && keys 'tmp('
console
after 'a lost terminal keeps what was typed into the goal' '[tmp( ' 7 d Enter
done_testing
