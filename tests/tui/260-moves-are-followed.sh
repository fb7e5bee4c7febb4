#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# The list of moves, the page of a move, and the ways to them.
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

for size in 160x50 80x24; do
	start "${size%x*}" "${size#*x}" -- replay --view overview "$TRACES/moves.trace" --at 65
	check "the overview has the totals" wait_text "1 stuck; "
	keys 5
	check "the list at $size" shot "moves-$size"
	keys Enter
	check "a stuck move at $size" shot "move-$size"
done
keys 1 :moves Enter /log-dir Enter Enter
check ":moves and a filter word lead to a log-dir move" shot move-dir-80x24
keys '[' '[' '[' '[' '[' '[' '['
check "the page survives a replay to before the move" wait_text "not in progress"
done_testing
