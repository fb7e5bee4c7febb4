#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
. "$(dirname "$0")/lib.sh"

console_start replay "$TRACES/cluster.trace" --at 13
wait_text "broker 3 down"
ok "the cursor starts at the top" wait_cursor tmp.load-test
keys Down; ok "Down" wait_cursor mail.outbound
keys j; ok "j" wait_cursor web.clicks
keys Up; ok "Up" wait_cursor mail.outbound
keys k; ok "k" wait_cursor tmp.load-test
keys G; ok "G" wait_cursor team12.clicks.v2
keys g; ok "g" wait_cursor tmp.load-test
keys End; ok "End" wait_cursor team12.clicks.v2
keys Home; ok "Home" wait_cursor tmp.load-test
# What terminfo does not have of them came as Esc and letters: A marks all, D deletes.
csi() { local text; text=$(printf '\033%s' "$1" | od -An -tx1 -v); console_input 1 send-keys -H $text; }
csi '[B'; ok "Down, as a terminal writes it that was not told otherwise" wait_cursor mail.outbound
csi 'OB'; ok "... and the other way" wait_cursor web.clicks
csi '[1;5A'; ok "Up with Ctrl" wait_cursor mail.outbound
csi '[A'; ok "Up" wait_cursor tmp.load-test
csi '[D'; csi '[1;3D'; csi '[F'; ok "Left, Left with Alt and End delete nothing" wait_cursor team12.clicks.v2
csi '[1;2H'; ok "Home with Shift" wait_cursor tmp.load-test
ok "... and nothing is marked" screen_lacks selected
keys NPage; ok "PgDn" wait_cursor team12.clicks.v2
keys PPage; ok "PgUp" wait_cursor tmp.load-test

keys 3; ok "3: brokers" wait_text "3 brokers: 2 up"
keys 2; ok "2: topics" wait_text "broker 3 down"
keys F3; ok "F3: brokers" wait_text "3 brokers: 2 up"
keys q; ok "q goes back" wait_text "broker 3 down"
keys 6; ok "6: log dirs" wait_text "0 log dirs, 0 offline"
ok "brokers that have not told theirs say why" wait_text "not queried yet"
keys Enter; ok "Enter opens, also what is not known" wait_text "log dirs unknown"
keys Escape; wait_text "0 log dirs, 0 offline"
keys / ; keys o r p Tab; ok "Tab has the filter words of the view" wait_text "/orphans"
keys Escape; keys 2; wait_text "broker 3 down"
keys F6; ok "F6: log dirs" wait_text "0 log dirs, 0 offline"
keys q; wait_text "broker 3 down"
keys j j Enter; ok "Enter opens" wait_text "web.clicks   6 partitions"
keys Escape; ok "Esc goes back to the row" wait_cursor web.clicks
keys '?'; ok "? helps, with the keys of the view first" wait_text "select topics by a pattern"
keys /; keys c l i p; ok "the help can be filtered" wait_text "OSC 52"
keys Enter Escape; ok "Esc drops the filter first" wait_text "select topics by a pattern"
keys Escape; ok "and then goes back" wait_cursor web.clicks

keys s t; ok "s and a letter sort by a column" wait_text "TOPIC↑"
ok "and the cursor stays on its topic" wait_cursor web.clicks
keys S; ok "S turns it round" wait_text "TOPIC↓"
keys s p; ok "by any" wait_text "PARTS↓"
ok "biggest first" eval 'screen | sed -n "5,18s/^.. *[^ ]* *\([0-9]*\) .*/\1/p" | sort -crn && screen | sed -n 5p | grep -q " 6 "'
keys s Enter; keys S; ok "s Enter is the view's own order" wait_text "default order can't be reversed"

keys /; keys w e b; ok "the filter works as one types" wait_text "2 of 14 topics"
keys Escape; ok "Esc takes it back" wait_text "broker 3 down"
ok "and the cursor with it" wait_cursor web.clicks
keys /; keys u n d e r; keys Enter; ok "a state word filters" wait_text "13 of 14 topics"
keys /; ok "the prompt has the filter" wait_text "/under"
keys C-u; keys Up; ok "history" wait_text "/under"
keys C-u Enter; ok "an empty filter shows all" wait_text "broker 3 down"

keys 3; wait_text "3 brokers: 2 up"
keys Enter; ok "Enter on a broker opens it" wait_text "50 replicas, 0 leaders"
keys Enter; ok "Enter on a replica opens its topic" wait_text "tmp.load-test   2 partitions"
keys Escape; ok "Esc goes back to the broker" wait_text "50 replicas, 0 leaders"
keys Escape; ok "and to the brokers" wait_text "3 brokers: 2 up"
keys Escape '?'; wait_text "lines 1 to 18"
keys Space; ok "Space goes a page on in the help" wait_text "lines 18 to 35"
keys Escape; wait_text "broker 3 down"
keys : Tab; ok "Tab on an empty line lists what there is" wait_text "open select select-pattern"
keys Escape
keys : ; typed "sort urp"; keys Enter; ok ":sort takes a column by its title" wait_text "URP↓"
keys : ; typed "sort nope"; keys Enter; ok "and says which is none" wait_text "No column is named nope"
keys s Enter; wait_gone "URP↓"; keys g
keys / ; typed "clicks"; keys Enter; ok "a filter stays in sight" wait_text "/clicks/ 3 of 14 topics"
ok "with the way out of it" wait_text "Esc show all"
keys Escape; wait_text "broker 3 down"
keys P /; typed "web"; keys Enter; ok "a held picture takes a filter, and stays" wait_text "PAUSED"
ok "no letter of it was taken for a key" screen_has "tmp.load-test"
keys P; ok "it shows when the picture goes on" wait_text "/web/ 2 of 14 topics"
keys Escape; wait_text "broker 3 down"; keys g
send -H 1b 5b 3c 30 3b; keys j; ok "a mouse report that is cut off holds nothing up" wait_cursor mail.outbound
keys j; wait_cursor web.clicks
keys : ; keys b r o Tab; ok "Tab completes" wait_text ":brokers"
keys Enter; ok ":brokers" wait_text "3 brokers: 2 up"
keys : ; typed "topic orders.e"; keys Tab Enter; ok ":topic NAME, completed" wait_text "orders.events   6 partitions"
keys : ; typed "topic nope"; keys Enter; ok ":topic of nothing" wait_text "No topic is named nope"
keys : ; typed "frobnicate"; keys Enter; ok "an unknown command says so" wait_text ":frobnicate is not a command"
keys 2; wait_text "broker 3 down"

keys w; typed "$scratch/view.txt"; keys Enter; ok "w writes the view, and what is typed replaces the name proposed" wait_text "14 rows written"
ok "as text" grep -q "^  orders.events " "$scratch/view.txt"
ok "with the cluster and the time" grep -q "^ *cluster 9lkx3AmZTqWkXrJVxXnI8g at zk1.example:2181.*, 2026-03-14T03:00:13" "$scratch/view.txt"
keys w C-u; typed "$scratch/view.txt"; keys Enter; ok "a file that is there is not overwritten unasked" wait_text "Overwrite it?"
echo precious >"$scratch/view.txt"
keys n Enter; ok "no leaves it" wait_text "is unchanged"
ok "untouched" grep -q precious "$scratch/view.txt"
keys w C-u; typed "$scratch/view.txt"; keys Enter; wait_text "Overwrite it?"
keys y Enter; ok "yes overwrites it" wait_text "14 rows written"
ok "overwritten" grep -q "^  orders.events " "$scratch/view.txt"
tsv_written() { screen | tail -3 | tr -d '\n' | grep -q 'rows written to.*view\.tsv'; }
keys w C-u; typed "$scratch/view.tsv"; keys Enter; ok "tsv by its name" poll tsv_written
ok "tab separated, all columns" grep -q $'^orders.events\t6\t3\tunder' "$scratch/view.tsv"
keys w C-u; typed "$scratch/view.csv"; keys Enter
ok "csv by its name" grep -q '^orders.events,6,3,under' "$scratch/view.csv"
chmod 444 "$scratch/view.txt"
keys w C-u; typed "$scratch/view.txt"; keys Enter; wait_text "Overwrite it?"
keys y Enter; ok "a read-only file is not replaced" wait_text "can't write"
keys w C-u; typed "/nonexistent/x"; keys Enter; ok "a file that can't be written is a message" wait_text "can't write"

keys y; ok "y copies" wait_text "if the terminal allows it: web.clicks"
copied() { LC_ALL=C grep -qa "52;c;$(printf web.clicks | base64)" "$pane/raw"; }
ok "by OSC 52" poll copied

keys ']' ']'; ok "] goes on in the trace" wait_text "REPLAY 33s"
ok "and the cursor stays on its topic" wait_cursor web.clicks
keys '['; ok "[ goes back" wait_text "REPLAY 23s"
ok "there, too" wait_cursor web.clicks
keys P; ok "P holds the picture still" wait_text "PAUSED"
keys ']' ']'; ok "the clock goes on" wait_text "03:00:43"
ok "nor what is deleting" screen_lacks "deleting"
keys Down; ok "one can still move" wait_cursor web.sessions
keys P; ok "P lets it go on" wait_gone "PAUSED"
ok "with what came meanwhile" wait_text "deleting"
keys Right; ok "Right needs no more than a key" wait_text "14 topics"

keys Left
click 10 7; ok "a click moves the cursor" wait_cursor __consumer_offsets
click 4 4; ok "a click on a column's title sorts by it" wait_text "TOPIC↑"
click 4 4; ok "and once more turns it round" wait_text "TOPIC↓"
click 21 2; ok "a click on a view goes there" wait_text "3 brokers: 3 up"
click 13 2; ok "and back" wait_text "14 topics"

keys Escape Escape Escape; ok "Esc never ends it" screen_has "14 topics"
keys : ; typed quit; keys Enter; ok ":quit ends it" ended_with 0

# Off: it says by what, and the terminal gets nothing.
off() { # BY NAME=VALUE|OPTION
	local by=$1
	shift
	console_start "$@" replay "$TRACES/cluster.trace" --at 13 && wait_text "broker 3 down" || return 1
	keys y
	wait_text "Copying is disabled by $by" && poll raw_has "kafops 1 80x24" && ! raw_has ']52;' || return 1
	keys q
	ended_with 0
}
ok "y with --no-clipboard says that it is off" off "--no-clipboard" --no-clipboard
ok "and by the variable, that it is that" off "KAFOPS_NO_CLIPBOARD" KAFOPS_NO_CLIPBOARD=1
done_testing
