#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# The list of moves, the page of a move, and the confirmations of a cancel and of a run.
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

for size in 160x50 80x24; do
	console_start $size replay --view overview "$TRACES/moves.trace" --at 65
	ok "the overview has the totals" wait_text "1 stuck; "
	keys 5
	ok "the list at $size" golden "moves-$size"
	keys Enter
	ok "a stuck move at $size" golden "move-$size"
done
keys 1 :moves Enter /log-dir Enter Enter
ok ":moves and a filter word lead to a log-dir move" golden move-dir-80x24
keys '[' '[' '[' '[' '[' '[' '['
ok "the page survives a replay to before the move" wait_text "not in progress"

after() { keys "${@:3}" && ok "$1" wait_text "$2"; } # CLAIM TEXT KEY...
look() { # NAME KEY...
	keys "${@:2}"
	ok "$1 at 80x24" golden "$1-80x24"
	resize 160 50
	ok "$1 at 160x50" golden "$1-160x50"
	resize 80 24
}

keys P :
ok 'a prompt on a paused screen names Enter' screen_has 'Enter accept'
keys Escape P
after 'the help has the report of an incident' ':incident-report ' '?' /incident Enter
keys q

after 'a read-only console cancels nothing' 'Read-only' q K
console_start replay --operate --view moves "$TRACES/moves.trace" --at 65
wait_text '1 stuck'
after 'a move without a run is not paused' 'needs an open run' p
after 'C is for the move under the cursor' 'Cancel the move of 1 partition?' C
look cancel q K
after 'an Enter right behind the answer may be pasted' 'Press Enter again' Enter 3 Enter
after 'a wrong number cancels nothing' "isn't the number" Enter
pasted 4
ok 'a pasted number is no answer' wait_text "don't paste it"
answer 4
ok 'the right number reaches the runner' wait_text 'this is a recording'
after 'a throttle needs a unit' 'with a unit' Down t 50 Enter
after '... and is shown before it is sent' 'Nothing has been sent yet' MiB/s Enter
ok '... with the whole new value' wait_text '> 50 MiB/s'

echo '{"version":1,"partitions":[{"topic":"web.sessions","partition":2,"replicas":[2,1]}]}' >"$scratch/add.json"
after 'Enter leads to the box for other moves' '> Others' ':plan ~/add.json' Enter c 20MiB/s Enter
go_down_to Confirm && answer 1
ok 'a run does not start next to other moves' screen_has 'until the errors are resolved'
look run-start :additional Enter Enter
pasted 1
ok 'the confirmation must be typed' screen_has "don't paste it"
after '... and so must its Enter' 'Press Enter again' 2 Enter
after 'a wrong number starts nothing' "isn't the number" Enter
answer 1
ok 'a run that is refused stays on its page' wait_text 'this is a recording'
after ":commands shows the command for Kafka's tool" '--execute --throttle 20971520' :commands Enter
done_testing
