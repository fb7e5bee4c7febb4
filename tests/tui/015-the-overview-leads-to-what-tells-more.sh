#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
. "$(dirname "$0")/lib.sh"

open_overview() { console_start KAFOPS_VIEW= replay "$TRACES/cluster.trace" --at "$1" && wait_text "Under-replicated"; }
# selected N: prints line N of the overview, counted from 0, if the cursor is on it.
selected() { screen | sed 1,3d | grep . | sed -n "$(($1 + 1))p" | grep '^>'; }
# leads LINE TEXT...: Enter on that line (the count of presses of Down) shows each TEXT, and q comes back to it.
leads() {
	local downs=$1 text row i
	shift
	keys 1 Home
	for ((i = 0; i < downs; i++)); do keys Down; done
	row=$(selected "$downs") || { show_state; return 1; }
	keys Enter
	for text; do wait_text "$text" || return 1; done
	wait_gone "Under-replicated" || return 1
	keys q
	wait_text "$row"
}

ok "without an option it opens first" open_overview 13
ok "and says what is wrong" wait_text "UNHEALTHY   1 broker down; 1 partition offline"
ok "line 2 marks the views that need a look" wait_text "1overview 2topics! 3brokers! 4deletions 5moves 6dirs "
ok "Brokers" leads 0 "3 brokers: 2 up, 1 down"
ok "Controller" leads 1 "broker 1   kafka01.example"
ok "Topics" leads 2 "2topics" "tmp.load-test"
ok "Offline" leads 3 "/offline/" "1 of 14 topics"
ok "Under min ISR" leads 4 "/under-min/"
ok "Under-replicated" leads 5 "/under/" "13 of 14 topics"
ok "by reassignment" leads 6 "/moving/"
ok "At min ISR" leads 7 "/at-min/"
ok "Not preferred" leads 8 "/not-preferred/"
ok "Deletions" leads 9 "0 topics queued"
ok "Moves" leads 10 "0 moves"
ok "Throttles" leads 11 "0 throttles" "No replication throttle is set."
ok "Log dirs" leads 12 "BROKER" "DIR"
keys 2
ok "2: topics" wait_text "TOPIC "
keys 1
ok "1: overview" wait_text "Under-replicated"
keys F2
ok "F2: topics" wait_text "TOPIC "
keys F1
ok "F1: overview" wait_text "Under-replicated"
keys 3 : o v e r v i e w Enter
ok ":overview" wait_text "Under-replicated"
keys Escape
ok "Esc does not end it" screen_has "Under-replicated"
keys P
ok "P holds it still" wait_text "PAUSED"
keys Down Down P
keys /; keys o f f l; ok "a filter shows the lines that say so" wait_gone "Controller"
keys Escape
ok "and Esc brings the others back" wait_text "Controller"
keys w C-u; typed "$scratch/view.txt"; keys Enter
ok "w writes it" wait_text "rows written"
ok "all of it" grep -q 'Under-replicated *49 ! since' "$scratch/view.txt"
ok "with the verdict's lines only" test "$(grep -c . "$scratch/view.txt")" -gt 12
keys q
ok "q ends" ended_with 0

ok "well: no mark" open_overview 5
ok "says so" wait_text "HEALTHY   brokers not queried: min ISR and log dirs unknown"
ok "no view is marked" wait_text "1overview 2topics 3brokers 4deletions 5moves 6dirs "
ok "--view names the first one" console_start KAFOPS_VIEW= replay --view brokers "$TRACES/cluster.trace" --at 13
ok "which it is" wait_text "3 brokers: 2 up"
keys q
ok "and q ends from there" ended_with 0
ok "a view that is none is a sentence" says_once "--view: no view is named nosuch. Views: overview, topics, brokers, deletions, moves, dirs, plan, journal, events, help" 2 \
	"$KAFOPS" replay --view nosuch "$TRACES/cluster.trace"

ok "a critical problem is on the list" console_start KAFOPS_VIEW= replay "$TRACES/unwell.trace" --at 5
ok "as a count" wait_text "Other problems        3 ! 1 reassignment node without a list"
keys G
poll eval "screen_has -E '^> .* reassignment node' || { keys Up && false; }"
ok "and as a row" wait_text "! reassignment node without a list: "
keys Enter
ok "Enter says what mends it" wait_text "Delete the node before the next election"
keys Escape
ok "Esc comes back to it" wait_text "Other problems"
keys ']'
ok "when the node is gone, so is the row" wait_text "Other problems        2 ! topic data"
keys '['
ok "and back in the trace it is there again" wait_text "Other problems        3 ! 1 reassignment node without a list"
done_testing
