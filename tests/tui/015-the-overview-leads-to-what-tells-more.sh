#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
. "$(dirname "$0")/lib.sh"

open_overview() { console_start 80x30 KAFOPS_VIEW= replay "$TRACES/cluster.trace" --at "$1" && wait_text "Under-replicated"; }
# leads LINE TEXT...: Enter on that line (the count of presses of Down) shows each TEXT, and q comes back to it.
leads() {
	local downs=$1 text row i
	shift
	keys 1 Home
	for ((i = 0; i < downs; i++)); do keys Down; done
	row=$(screen | grep '^>') || { show_state; return 1; }
	keys Enter
	for text; do wait_text "$text" || return 1; done
	wait_gone "Under-replicated" || return 1
	keys q
	wait_text "$row"
}

ok "without an option it opens first" open_overview 13
ok "and says what is wrong" wait_text "UNHEALTHY   1 broker down; 1 partition offline"
ok "line 2 marks the views that need a look" wait_text "1 home 2 topics! 3 brokers! 4 del 5 moves "
ok "the cause" leads 0 "If broker 3 is gone for good" "Elect the best replica" "start broker 3"
ok "Brokers" leads 1 "3 brokers: 2 up, 1 down"
ok "Controller" leads 2 "broker 1   up since"
ok "Topics" leads 3 "2 topics" "tmp.load-test"
ok "Offline" leads 4 "/offline/" "1 of 14 topics"
ok "Under min ISR" leads 5 "/under-min/"
ok "Under-replicated" leads 6 "/under/" "13 of 14 topics"
ok "by reassignment" leads 7 "/moving/"
ok "At min ISR" leads 8 "/at-min/"
ok "Not preferred" leads 9 "/not-preferred/"
ok "Deletions" leads 10 "0 topics queued"
ok "Moves" leads 11 "0 moves"
ok "Throttles" leads 12 "0 throttles" "No replication throttle is set."
ok "Log dirs" leads 13 "BROKER" "DIR"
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
keys /; typed '^(controller|topics|moves) !replicas$'
ok "the filter takes a regular expression" screen_has -E '^. Controller '
ok "... and a negated one" screen_lacks -E '^. (Topics|Offline) '
keys Escape
keys w C-u; typed "$scratch/view.txt"; keys Enter
ok "w writes it" wait_text "rows written"
ok "all of it" grep -q 'Under-replicated *49  ! in 13 topics' "$scratch/view.txt"
ok "with the verdict's lines only" test "$(grep -c . "$scratch/view.txt")" -gt 12
keys q
ok "q ends" ended_with 0

ok "well: no mark" open_overview 5
ok "says so" wait_text "HEALTHY   brokers not queried: min ISR and log dirs unknown"
ok "no view is marked" wait_text "1 home 2 topics 3 brokers 4 del 5 moves "
ok "--view names the first one" console_start KAFOPS_VIEW= replay --view brokers "$TRACES/cluster.trace" --at 13
ok "which it is" wait_text "3 brokers: 2 up"
keys q
ok "and q ends from there" ended_with 0
ok "a view that is none is a sentence" says_once "--view: no view is named nosuch. Views: overview, topics, brokers, deletions, moves, dirs, plan, journal, events, groups, help" 2 \
	"$KAFOPS" replay --view nosuch "$TRACES/cluster.trace"

ok "a critical problem is on the list" console_start KAFOPS_VIEW= replay "$TRACES/unwell.trace" --at 5
ok "as the first cause" wait_text "> Critical: reassignment node without a list: "
keys Enter
ok "Enter says what mends it" wait_text "Delete the node before the next election"
keys Escape
ok "Esc comes back to it" wait_text "> Critical: "
keys ']'
ok "when the node is gone, so is the row" wait_gone "Critical: reassignment node"
keys '['
ok "and back in the trace it is there again" wait_text "Critical: reassignment node without a list"

# Recorded on Kafka 4.4.0 and 2.8.2, after broker 4 was killed and a log dir of broker 2 failed.
for mode in kraft zookeeper; do
	console_start KAFOPS_VIEW= replay "$TRACES/incident-$mode.trace" --at 3
	wait_text "Log dir /"
	ok "$mode: one screen tells both causes" golden "incident-$mode-80x24"
	ok "... and cuts no line" screen_lacks "…"
done
keys Down Enter
ok "Enter on the log dir opens all steps" wait_text "look for the disk error"
done_testing
