#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# Space selects replicas, partitions and moves. C and E work on that selection, and D never does.
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

after() { keys "${@:3}" && ok "$1" wait_text "$2"; } # CLAIM TEXT KEY...

# All stuck moves in 7 keys, each of which the screen names.
console_start KAFOPS_VIEW= replay --operate "$TRACES/moves.trace" --at 65
wait_text '1 stuck; '
after 'the moves offer to select the stuck ones' '! select stuck' 5
after '... and then count them' '1 move selected: 4.0 GiB' '!'
ok '... and offer C' screen_has 'C cancel'
after 'C lists what it cancels' 'web.sessions 1 (1 > 3, stuck)' C
ok '... and nothing else' screen_lacks audit.log
keys Enter
answer 1
ok '... and reaches the runner' wait_text 'this is a recording'

after 'a filter hides selected moves' '3 moves selected, 1 hidden by the filter: 12 GiB' \
	/log-dir Enter A
ok '... at 80x24' golden moves-selected-80x24
after '... which C cancels too' 'Cancel the move of 3 partitions?' C
after 'a move that is done is not selected' 'Only a move that is in progress' q Escape U End Space

keys ':topic web.sessions' Enter
after 'A selects the partitions of a topic' '3 partitions selected' A
after 'C cancels those that move' 'Cancel the move of 2 partitions?' C
ok '... and says so' message_has 'Left out: 1 selected partition without a move.'
after 'D deletes no partition' 'ignores this selection' q D
after '... and no topic is selected' 'TOPIC' 2
ok '... in the list of topics' screen_lacks selected

console_start replay --operate "$TRACES/cluster.trace" --at 13
wait_text web.sessions
keys ':topic inventory.stock-levels' Enter
after 'the cursor moves on, and E takes the selection' 'inventory.stock-levels' Down Space E
ok '... which is partition 1' screen_has -E 'inventory.stock-levels.1'

console_start replay --view dirs "$TRACES/disks.trace" --at 13
wait_text 'log dirs'
after 'the three largest replicas of a log dir come first' '3 replicas selected' \
	/broker:1 Enter Enter Space Space Space
ok '... at 80x24' golden dir-selected-80x24
after 'a bad value gets a sentence' "Can't read size>big" '/size>big' Enter
done_testing
