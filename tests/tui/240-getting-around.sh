#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# Filter words, order, keys and messages are the same wherever one is.
. "$(dirname "$0")/lib.sh"

# The colours that a text has on the screen, as escape sequences: reverse is 7.
painted() { tmx capture-pane -pe | grep -F -- "$1" | head -1; }

# ---- a filter word means the same in every list ----
console_start replay "$TRACES/cluster.trace" --at 5
wait_text '14 topics'
keys /; typed leader; keys Enter
ok '/leader in the topics: those that have one' wait_text '/leader/ 14 of 14 topics'
keys Escape 3; wait_text '3 brokers'
keys /; typed leader; keys Enter
ok '/leader in the brokers: those that lead' wait_text '/leader/ 3 of 3 brokers'
keys Escape Enter; wait_text 'UNDER SINCE'
keys /; typed leader; keys Enter
ok '/leader in a broker: the replicas that lead' wait_text 'leader'
ok '... and no follower' screen_lacks -E '^[> ] .* follower '
ok '... but some' poll eval '[ "$(screen | grep -c "  *leader  *in-sync")" -gt 3 ]'
keys Escape 2; wait_text '14 topics'
keys Enter; wait_text 'PART LEADER'
keys /; typed '!leader'; keys Enter
ok '/!leader in a topic: partitions without one' wait_text 'none match /!leader/'
keys Escape Escape
keys '/TEAM12.*' Enter
ok 'the filter takes a regular expression' screen_has '2 of 14 topics'
keys '/^team.* !v1$' Enter
ok '... also with anchors, and inverted' cursor_is team12.clicks.v2
keys /load.test Enter
ok '... but a dot alone is a dot' screen_has '0 of 14 topics'
keys '/team13*' Enter
ok "the shell's wildcard doesn't find team12" screen_has '0 of 14 topics'
ok '... and is explained' screen_has 'The wildcard is .*'
keys '/web[' Enter
ok 'a bad expression is explained' screen_has 'missing terminating ]'
keys '/(.*)*(.*)*\d{9}' Enter
ok 'a hopeless expression leaves the rows unknown' screen_has '0 of 14 topics, 14 unknown'
keys Escape; wait_text '14 topics'

keys / orders Enter / web Enter
ok '/ starts a new filter' screen_has ' /web/ '
keys / Escape
ok '... Esc keeps the old one' screen_has ' /web/ '
keys / Enter
ok '... and an empty one shows all rows' screen_has -E '^ 14 topics'

# ---- any column in three keys ----
order_is() { keys s; wait_text 'Sort by which column?'; keys "$1"; poll screen_has "$2" || { show_state; return 1; }; }
ok 's and a letter sort by a column' order_is p 'PARTS↓'
ok '... by any' order_is a 'AGE'
ok '... also by one that has no room' order_is l 'by LEADERS'
keys s; wait_text 'Sort by which column?'
ok 'the letters are in sight' wait_text 'u URP'
keys Escape
ok 'Esc leaves the order' screen_has 'by LEADERS'
ok 'Enter is the default order' order_is Enter 'worst, then name'
keys :; typed 'sort ur'; keys Tab
ok ':sort completes the names of columns' wait_message ':sort urp'
keys Enter
ok '... and sorts' wait_text 'URP↓'
keys :; typed 'sort '; keys Tab
ok '... and lists them' wait_message 'sort topic sort parts'
keys Escape

# ---- a key without a meaning says so ----
keys x
ok 'a letter' wait_message 'x does nothing here. Press ? for the keys.'
keys F12
ok 'a function key' wait_message 'F12 does nothing here. Press ? for the keys.'
keys F12
ok '... any of them' wait_message 'F12 does nothing here'
keys 3 D
ok 'one that works in another view says where' wait_message 'D does nothing here. It works in topics: press 2.'
keys 2; wait_text '14 topics'
keys y
ok 'y claims nothing that kafops cannot know' wait_message 'Sent to the clipboard, if the terminal allows it: '

# ---- a sequence that a slow line cut apart ----
late() { # PART...: with gaps longer than ESCDELAY, but far below ESCAPE_LATE_MS (the gap is the input)
	local part parts=()
	for part; do parts+=(\; run-shell -d 0.3 \; send-keys -H $(printf "$part" | od -An -tx1 -v)); done
	tmx "${parts[@]:5}"
}
keys g; wait_cursor __consumer_offsets
late '\033' '[A'; redraw
ok 'the rest of an arrow selects nothing' screen_lacks 'selected'
late '\033' '[' 'A'; redraw
ok '... in three parts neither' screen_lacks 'selected'
late '\033' 'OD'; redraw
ok '... and deletes nothing' screen_has '14 topics'
late '\033' '[<0;5' ';9M'; redraw
ok 'the rest of a mouse report goes to no other view' screen_has '14 topics'
late '\033[' 'B'
ok 'an arrow whose Esc is not yet a key is an arrow' wait_cursor audit.log
late '\033' '[200~A6D' '\033[201~'
ok 'what is pasted is never keys' wait_message 'Pasted text does nothing here'
keys q
ok 'it ends' ended_with 0

# The cursor's row of the brokers has its number at the right.
broker_is() { screen | grep -q "^>  *$1 "; }
console_start ESCDELAY=1500 replay "$TRACES/cluster.trace" --at 5
wait_text '14 topics'
keys 3; wait_text '3 brokers'
late '\033' '[B'
ok 'ESCDELAY is how long an Esc waits for the rest' poll broker_is 2
keys Escape
ok '... and then it is a key' wait_text '14 topics'

# ---- filtering by leader, with broker 3 down ----
filter() { keys / C-u; typed "$1"; keys Enter; wait_text "/$1/"; }
# column_is N VALUES: the distinct values in column N of the table
column() { screen | sed -n '/^  .*[A-Z] [A-Z]/,/^$/p' | cut -c3- | awk -v n="$1" 'NR > 1 && NF { print $n }' | sort -u | xargs; }
column_has() { [ "$(column "$1")" = "$2" ]; }
column_is() { poll column_has "$@" || { show_state; return 1; }; }
console_start replay "$TRACES/cluster.trace" --at 13
wait_text web.sessions
filter 'audit leader 1'
ok '/leader 1 finds a topic that broker 1 leads' wait_text ' 1 of 14 topics'
filter 'audit leader 2'
ok '... and /leader 2 does not' wait_text ' 0 of 14 topics'
filter inventory; keys Enter; wait_text 'PART LEADER'
ok 'a topic explains its signs' wait_message '! broker down   * not preferred'
filter 'leader 2'
ok '/leader 2 in a topic: the partitions that broker 2 leads' column_is 1 0
filter leader:1
ok '/leader:1 works too' column_is 1 '1 2'
keys 3; filter leader
ok '/leader leaves out a broker that leads nothing' column_is 1 '1 2'
filter leader:1
ok '/leader:1 in the brokers' wait_text '1 of 3 brokers'
keys Enter; filter 'inventory leader 2'
ok '/leader 2 in broker 1: the replicas that follow broker 2' column_is 2 0

# ---- 2 shows all topics ----
console_start KAFOPS_VIEW= replay "$TRACES/cluster.trace" --at 13
wait_text Under-replicated
ok 'the overview explains a ? after a number' wait_message 'there might be more'
keys Down Down Down Down Enter
ok 'the overview opens the topics that a line is about' wait_text '/offline/'
keys 2
ok '2 shows all of them' wait_text 'web.sessions'
keys 1 Enter; keys 1 Home Down Down Down Down Enter; wait_text '/offline/'
keys Escape
ok 'Esc goes back to the line at once' wait_text Under-replicated
keys / Other Enter Enter
ok 'Enter says when it has nothing to open' wait_message 'This line has no details to open.'
keys Escape
keys 2 /; typed web; keys Enter; wait_text '/web/'
keys Enter; wait_text 'PART LEADER'
keys Escape
ok 'Esc returns to the filter that was typed' wait_text '/web/'
keys Enter; wait_text 'PART LEADER'
keys 2
ok '2 returns to it too' screen_has /web/
keys 2
ok '... and in the list, 2 clears it' wait_text audit.log

# ---- a replay is never live ----
ok 'a replay says REPLAY in line 1' first_line_has 'REPLAY 13s'
ok '... and never live' first_line_lacks live
keys .
poll screen_has playing >/dev/null
ok '... not while it plays either' first_line_lacks live

# ---- names that differ only in the middle ----
long=team12.clickstream.aggregated.by-country.and-device.hourly-windows
sed "s/team12\.clicks\.v1/$long.eu-west-1.compacted.for-the-pipeline/g; s/team12\.clicks\.v2/$long.eu-west-2.compacted.for-the-pipeline/g" \
	"$TRACES/cluster.trace" >"$scratch/long.trace"
console_start replay "$scratch/long.trace" --at 13
wait_text web.sessions
differ() { [ "$(screen | sed -n 's/^[> ] \(team12[^ ]*\) .*/\1/p' | sort -u | wc -l)" = 2 ] || { show_state; return 1; }; }
ok 'two long names stay different in the topics' differ
ok 'they leave no room for SIZE' screen_lacks SIZE
ok '... until it is the sort column' order_is i 'OFFL     SIZE'
keys 3 Enter / ; typed team12; keys Enter; wait_text '8 of 50 replicas'
ok '... and in a broker' poll differ

# ---- colour ----
console_start replay "$TRACES/cluster.trace" --at 13
wait_text web.sessions
ok 'the cursor row is reversed' eval 'painted "> tmp.load-test" | grep -q "7m"'
ok 'degraded is yellow' eval 'painted "  audit.log" | grep -q "38;5;136m"'
ok '... and not red' eval '! painted "  audit.log" | grep -q "31m"'
keys Down Down; wait_cursor web.clicks
ok 'offline is red' eval 'painted tmp.load-test | grep -q "31moffline"'
console_start MALLOC_PERTURB_=65 replay "$TRACES/disks.trace" --at 8
wait_text web.clicks
keys P Enter
ok "Enter on a paused list opens the row" wait_text "__consumer_offsets   5 partitions"


# ---- the last line ----
console_start replay "$TRACES/disks.trace" --at 9 --operate
ok 'the topics offer their verbs first' screen_has -E '^ Enter open +\* select +D delete +R move '
keys 6 Enter
ok 'a log dir offers the retention' screen_has ' t retention '
keys 7 && choose_goal hand && keys Enter
ok "general keys give way to the plan's verbs" wait_text -E ' r replace +m (list|matrix) +c continue +a actions'
keys '?'
ok "the help begins with all of the plan's keys" screen_has 'accept the current replicas'
keys q 5 '?'
ok '... and of the moves' screen_has 'plan a reassignment for the selection'
keys q 1 '?' G
ok '... and explains no sign that the view lacks' screen_has 'last row'
done_testing
