#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# Filter words, order, keys and messages are the same wherever one is.
. "$(dirname "$0")/lib.sh"

bottom() { screen | tail -2 | head -1; }
bottom_has() { bottom | grep -qF -- "$1"; }
says() { until_true bottom_has "$1" || { shown; return 1; }; }
# The colours that a text has on the screen, as escape sequences: reverse is 7.
painted() { tmx capture-pane -pe | grep -F -- "$1" | head -1; }
# rows: those of the table
rows() { screen | sed -n '/^  [A-Z]/,$p' | tail -n +2 | grep -c '^[>* ] *[a-z0-9_]'; }

# ---- a filter word means the same in every list ----
start 80 24 -- replay "$TRACES/cluster.trace" --at 5
wait_text '14 topics' >/dev/null
keys /; keys -l leader; keys Enter
check '/leader in the topics: those that have one' wait_text '/leader/ 14 of 14 topics'
keys Escape 3; wait_text '3 brokers' >/dev/null
keys /; keys -l leader; keys Enter
check '/leader in the brokers: those that lead' wait_text '/leader/ 3 of 3 brokers'
keys Escape Enter; wait_text 'UNDER SINCE' >/dev/null
keys /; keys -l leader; keys Enter
check '/leader in a broker: the replicas that lead' wait_text 'leader'
check '... and no follower' until_true eval '! screen | sed 1,3d | grep -q "follower "'
check '... but some' until_true eval '[ "$(screen | grep -c "  *leader  *in-sync")" -gt 3 ]'
keys Escape 2; wait_text '14 topics' >/dev/null
keys Enter; wait_text 'PART LEADER' >/dev/null
keys /; keys -l '!leader'; keys Enter
check '/!leader in a topic: partitions without one' wait_text 'none match /!leader/'
keys Escape Escape
keys /; keys -l 'orders*'
check 'a star is no wildcard, and the filter says so' says '* is not a wildcard. Type orders to find names that contain it.'
keys Enter
check '... also when it is taken' says '* is not a wildcard'
keys Escape; wait_text '14 topics' >/dev/null

# ---- any column in three keys ----
order_is() { keys s; wait_text 'Sort by which column?' >/dev/null; keys "$1"; until_true has "$2" || { shown; return 1; }; }
check 's and a letter sort by a column' order_is p 'PARTS↓'
check '... by any' order_is a 'AGE'
check '... also by one that has no room' order_is l 'by LEADERS'
keys s; wait_text 'Sort by which column?' >/dev/null
check 'the letters are in sight' wait_text 'u URP'
keys Escape
check 'Esc leaves the order' has 'by LEADERS'
check 'Enter is the default order' order_is Enter 'worst, then name'
keys :; keys -l 'sort ur'; keys Tab
check ':sort completes the names of columns' says ':sort urp'
keys Enter
check '... and sorts' wait_text 'URP↓'
keys :; keys -l 'sort '; keys Tab
check '... and lists them' says 'sort topic sort parts'
keys Escape

# ---- a key without a meaning says so ----
keys x
check 'a letter' says 'x does nothing here. Press ? for the keys.'
keys F12
check 'a function key' says 'F12 does nothing here. Press ? for the keys.'
keys F12
check '... any of them' says 'F12 does nothing here'
keys 3 D
check 'one that works in another view says where' says 'D does nothing here. It works in topics: press 2.'
keys 2; wait_text '14 topics' >/dev/null
keys y
check 'y claims nothing that kafops cannot know' says 'Sent to the clipboard, if the terminal allows it: '

# ---- a sequence that a slow line cut apart ----
raw() { local text; text=$(printf "$1" | od -An -tx1 -v); tmx send-keys -H $text; }
late() { # PART...: with gaps longer than ESCDELAY, but far below ESCAPE_LATE_MS (the gap is the input)
	local part
	for part; do raw "$part"; sleep 0.3; done
	settle
}
keys g; wait_cursor __consumer_offsets >/dev/null
late '\033' '[A'
check 'the rest of an arrow selects nothing' has_not 'selected'
late '\033' '[' 'A'
check '... in three parts neither' has_not 'selected'
late '\033' 'OD'
check '... and deletes nothing' has '14 topics'
late '\033' '[<0;5' ';9M'
check 'the rest of a mouse report goes to no other view' has '14 topics'
late '\033[' 'B'
check 'an arrow whose Esc is not yet a key is an arrow' wait_cursor audit.log
late '\033' '[200~A6D' '\033[201~'
check 'what is pasted is never keys' says 'Pasted text does nothing here'
keys q
check 'it ends' ended_with 0

# The cursor's row of the brokers has its number at the right.
broker_is() { screen | grep -q "^>  *$1 "; }
start 80 24 ESCDELAY=1500 -- replay "$TRACES/cluster.trace" --at 5
wait_text '14 topics' >/dev/null
keys 3; wait_text '3 brokers' >/dev/null
late '\033' '[B'
check 'ESCDELAY is how long an Esc waits for the rest' until_true broker_is 2
keys Escape
check '... and then it is a key' wait_text '14 topics'
stop

# ---- filtering by leader, with broker 3 down ----
filter() { keys / C-u; keys -l "$1"; keys Enter; wait_text "/$1/"; }
# column_is N VALUES: the distinct values in column N of the table
column() { screen | sed -n '/^  .*[A-Z] [A-Z]/,/^$/p' | cut -c3- | awk -v n="$1" 'NR > 1 && NF { print $n }' | sort -u | xargs; }
column_has() { [ "$(column "$1")" = "$2" ]; }
column_is() { until_true column_has "$@" || { shown; return 1; }; }
start 80 24 -- replay "$TRACES/cluster.trace" --at 13
wait_text web.sessions >/dev/null
filter 'audit leader 1'
check '/leader 1 finds a topic that broker 1 leads' wait_text ' 1 of 14 topics'
filter 'audit leader 2'
check '... and /leader 2 does not' wait_text ' 0 of 14 topics'
filter inventory; keys Enter; wait_text 'PART LEADER' >/dev/null
check 'a topic explains its signs' says '* not preferred   ! broker down'
filter 'leader 2'
check '/leader 2 in a topic: the partitions that broker 2 leads' column_is 1 0
filter leader:1
check '/leader:1 works too' column_is 1 '1 2'
keys 3; filter leader
check '/leader leaves out a broker that leads nothing' column_is 1 '1 2'
filter leader:1
check '/leader:1 in the brokers' wait_text '1 of 3 brokers'
keys Enter; filter 'inventory leader 2'
check '/leader 2 in broker 1: the replicas that follow broker 2' column_is 2 0

# ---- 2 shows all topics ----
start 80 24 KAFOPS_VIEW= -- replay "$TRACES/cluster.trace" --at 13
wait_text Under-replicated >/dev/null
check 'the overview explains a ? after a number' says 'there might be more'
keys Down Down Down Enter
check 'the overview opens the topics that a line is about' wait_text '/offline/'
keys 2
check '2 shows all of them' wait_text 'web.sessions'
keys 1 Enter; keys 1 Home Down Down Down Enter; wait_text '/offline/' >/dev/null
keys Escape
check 'Esc goes back to the line at once' wait_text Under-replicated
keys End Enter
check 'Enter says when it has nothing to open' says 'This line has no details to open.'
keys 2 /; keys -l web; keys Enter; wait_text '/web/' >/dev/null
keys Enter; wait_text 'PART LEADER' >/dev/null
keys Escape
check 'Esc returns to the filter that was typed' wait_text '/web/'
keys Enter; wait_text 'PART LEADER' >/dev/null
keys 2
check '2 clears it' wait_text audit.log

# ---- a replay is never live ----
check 'a replay says REPLAY in line 1' eval 'line 1 | grep -q "REPLAY 13s"'
check '... and never live' eval '! line 1 | grep -q live'
keys .
until_true has playing >/dev/null
check '... not while it plays either' eval '! line 1 | grep -q live'
stop

# ---- names that differ only in the middle ----
long=team12.clickstream.aggregated.by-country.and-device.hourly-windows
sed "s/team12\.clicks\.v1/$long.eu-west-1.compacted.for-the-pipeline/g; s/team12\.clicks\.v2/$long.eu-west-2.compacted.for-the-pipeline/g" \
	"$TRACES/cluster.trace" >"$T/long.trace"
start 80 24 -- replay "$T/long.trace" --at 13
wait_text web.sessions >/dev/null
differ() { [ "$(screen | sed -n 's/^[> ] \(team12[^ ]*\).*/\1/p' | sort -u | wc -l)" = 2 ] || { shown; return 1; }; }
check 'two long names stay different in the topics' differ
check 'they leave no room for SIZE' has_not SIZE
check '... until it is the sort column' order_is i 'OFFL     SIZE'
keys 3 Enter / ; keys -l team12; keys Enter; wait_text '8 of 50 replicas' >/dev/null
check '... and in a broker' until_true differ
stop

# ---- colour ----
start 80 24 -- replay "$TRACES/cluster.trace" --at 13
wait_text web.sessions >/dev/null
check 'offline is red, also under the cursor' eval 'painted "> tmp.load-test" | grep -q "31m"'
check '... which is reversed' eval 'painted "> tmp.load-test" | grep -q "7m"'
check 'degraded is yellow' eval 'painted "  audit.log" | grep -q "38;5;136m"'
check '... and not red' eval '! painted "  audit.log" | grep -q "31m"'
keys Down Down; wait_cursor audit.log >/dev/null
check '... also under the cursor' eval 'painted "> audit.log" | grep -q "38;5;136m"'
stop
start 80 24 MALLOC_PERTURB_=65 -- replay "$TRACES/disks.trace" --at 8
wait_text web.clicks >/dev/null
keys P Enter
check "Enter on a paused list opens the row" wait_text "__consumer_offsets   5 partitions"

done_testing
