#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# Topics marked by hand and by a pattern, on a recording.
. "$(dirname "$0")/lib.sh"

marks() { screen | sed -n 's/^\* \([^ ]*\).*/\1/p' | sort | tr '\n' ' '; }
are_marked() { [ "$(marks)" = "${1:+$1 }" ]; }
wait_marks() { poll are_marked "$1" || { echo "marked: $(marks)"; show_state; return 1; }; }
# begin AT [OPTION...]: the recording there, stopped.
begin_at() {
	local at=$1
	shift
	console_start replay "$TRACES/marks.trace" --at "$at" "$@"
	wait_text REPLAY
}
# filter TEXT: types a filter and keeps it.
filter() { keys /; typed "$1"; keys Enter; }

mkdir -p "$scratch/.config/kafops"
chmod 700 "$scratch/.config/kafops"
printf '%s\n' '[profile prod-eu]' 'protected = .*\.gold' '[profile lax]' 'internal-by-hand = yes' 'protected = .*\.gold' 'protected-by-hand = yes' >"$scratch/.config/kafops/config"
chmod 600 "$scratch/.config/kafops/config"

# ---- by hand ----
begin_at 5 --cluster prod-eu
keys Down Down Space
ok 'Space marks the topic and goes on' wait_marks 'audit.log'
ok '... to the next row' wait_cursor inventory.stock-levels
ok '... and says what is marked' wait_message '1 topic selected: 1 partition, '
keys Space
keys Up Space
ok 'Space again takes the mark away' wait_marks 'audit.log'
keys g Space
ok 'two underscores alone make no internal topic' wait_marks '__audit audit.log'
keys U
ok 'U takes all away' wait_message '2 topics unselected'
ok '... all of them' wait_marks ''
keys g Down Space
ok 'an internal topic can be selected' wait_marks __consumer_offsets
filter gold
keys Space
ok 'a protected one, too' wait_marks team12.gold
keys D
ok 'a deletion leaves both out' wait_text 'All selected topics are left out'
ok '... and says what allows the internal topic' wait_text internal-by-hand
ok '... and the protected topic' wait_text protected-by-hand
keys q U
keys Escape
wait_text web.sessions

filter team12
wait_gone web.sessions
keys G v
ok 'a range starts with the row under the cursor' wait_message 'range of 1 row: '
keys k k
ok '... and counts both of its ends upwards' wait_message 'range of 3 rows: '
keys Escape
keys g v j
ok 'v begins a range, and says how long it is' wait_message 'range of 2 rows: press v to select it, Esc to cancel'
keys v
ok '... and ends it' wait_marks 'team12.clicks.v1 team12.clicks.v2'
keys U G v k v
ok 'a range upwards selects both of its ends' wait_marks 'team12.clicks.v2 team12.gold'
keys U g j v v
ok 'a range can be one row' wait_marks team12.clicks.v2
keys U g j v j k k v
ok 'a range that turns back ends at the cursor' wait_marks 'team12.clicks.v1 team12.clicks.v2'
keys g v G Escape
ok 'Esc leaves it' wait_message '2 topics selected'
keys i
ok 'i turns round what the filter shows' wait_marks team12.gold
ok '... and names what a deletion skips' wait_message '; D skips 1 protected (team12.gold)'
keys U A
ok 'A marks all that the filter shows' wait_marks 'team12.clicks.v1 team12.clicks.v2 team12.gold'
ok 'marks at 80x24' golden marks-80x24
keys G Space
keys s t
ok 'marks survive another order' wait_marks 'team12.clicks.v1 team12.clicks.v2'
keys Escape
ok '... and the filter' wait_text web.sessions
ok '... in every row' wait_marks 'team12.clicks.v1 team12.clicks.v2'
filter web
ok 'selected topics that the filter hides are counted' wait_message '2 topics selected, 2 hidden by the filter: 8 partitions, '
keys Escape
resize 160 50
ok 'they show on a wide screen' wait_marks 'team12.clicks.v1 team12.clicks.v2'
resize 40 24
ok '... and on a narrow one' wait_marks 'team12.clicks.v1 team12.clicks.v2'
resize 80 24
keys 3
wait_text 'BROKER  ADDRESS'
ok 'another view does not speak of them' screen_lacks 'topics selected'
keys 2
ok 'they are there on the way back' wait_message '2 topics selected: 8 partitions, '
keys P Space
ok 'a picture that is held still is not marked' wait_message 'The screen is paused'
keys P

begin_at 5 --cluster lax
keys g Down Space
ok 'the profile may allow an internal one by hand' wait_message '1 topic selected: 5 partitions'
filter gold
keys Space
ok '... and a protected one' wait_message '2 topics selected, 1 hidden by the filter: 6 partitions'
keys D
ok '... and a deletion includes both' wait_text 'Delete 2 topics'

# only_clicks_are_deleted: D leaves out the internal and the protected topic of the selection.
only_clicks_are_deleted()
{
    keys D
    wait_text 'Delete 2 topics' && screen_has 'Left out: __consumer_offsets' && screen_has 'Left out: team12.gold'
}
begin_at 5 --cluster lax
resize 160 50
keys '*' 'team12.*,__c.*' Enter
ok 'that profile lets no pattern delete an internal or a protected topic' only_clicks_are_deleted
keys Escape U
filter team12
keys A D
ok '... nor A' wait_text 'Left out: team12.gold'
keys Escape U i D
ok '... nor i' wait_text 'Left out: team12.gold'
keys Escape U g v G v D
ok '... nor a range' wait_text 'Left out: team12.gold'
keys Escape G Space G Space D
ok '... until Space selects the topic' wait_text 'Delete 3 topics'

# ---- with the cluster ----
begin_at 5
filter team12.clicks
keys A
ok 'two are marked' wait_message '2 topics selected'
keys ']'
ok 'one that was made again under its name is not marked any more' wait_marks 'team12.clicks.v2'
ok '... and that is said' wait_message '1 selected topic has been deleted or recreated'
keys Escape
filter mail
keys A
ok 'another is marked' wait_message '2 topics selected'
keys ']'
ok 'it is has been deleted or recreated with it' wait_message 'has been deleted or recreated'
keys Escape Escape
ok 'the rest stays' wait_marks 'team12.clicks.v2'

# ---- by a pattern ----
begin_at 5 --cluster prod-eu
keys '*'
ok 'the prompt says how a pattern is read' wait_text 'As in kafka-topics, the whole name must match'
typed 'team12\..*'
ok 'what it takes shows while it is typed' golden pattern-80x24
ok 'nothing is marked yet' are_marked ''
keys Escape
ok 'Esc leaves all as it was' wait_gone 'select by pattern'
ok '... without a mark' are_marked ''
keys '*'
typed 'team12\..*,__.*'
wait_text -E '__consumer_offsets .* internal'
keys Enter
ok 'Enter marks the matches' wait_marks '__audit __consumer_offsets team12.clicks.v1 team12.clicks.v2 team12.gold'
ok '... and says which' wait_text '5 topics selected: 15 partitions'
ok '... and lists only those' screen_has '/selected/ 5 of '
ok '... in colour' grep -qP '\e\[36m(\e\[\d+m)*team12.clicks.v2' <(tmx capture-pane -p -e)
keys Space
ok 'an unselected topic leaves that list' screen_has '/selected/ 4 of '
keys U
ok 'without a selection, all topics are back' screen_lacks /selected/
keys '*' && typed team12.gold && wait_text 'Select 1 of' && keys Enter i
ok 'i after a pattern selects all other topics' screen_has -E '[0-9]{2} topics selected'
keys U '*'
typed 'payments.eu'
ok 'a name that takes more as a pattern is called out' wait_text 'A dot matches any character, so `payments.eu` also matches `payments_eu`.'
ok 'the hint at 80x24' golden pattern-hint-80x24
keys C-u
typed 'tmp-[0-9'
ok 'a bad pattern says where and why' wait_text 'column 5: the bracket is never closed'
keys Enter
ok '... and marks nothing' wait_text 'nothing selected'
ok '... and typing goes on' screen_has 'select by pattern: tmp-[0-9'
keys C-u
typed '(__[a-z_]*)*[a-z_]*_*([a-z_]+)*!'
ok 'a hopeless one is cut off' wait_text 'match limit'
keys Enter
ok '... and marks nothing' wait_text 'nothing selected'
keys C-u
typed 'web'
ok 'a part of a name says what to type' wait_text 'The whole name must match. 2 names start with this: type web.*'
keys Enter
ok 'what takes nothing marks nothing' wait_text 'no topic to select'
keys Escape
resize 40 10
keys '*'
typed 'web.*'
ok 'there is room on the smallest screen' wait_text 'Select 2 of'
keys Enter
ok '... and it marks' wait_text '2 topics selected'
resize 80 24
keys '*' Up
ok 'a pattern that was taken comes back by Up' wait_text 'select by pattern: web.*'
keys Escape
keys P '*'
ok 'none opens while the picture is held still' wait_message 'The screen is paused'
keys P

# ---- sets of marks ----
begin_at 5 --cluster prod-eu
keys :
typed 'save-selection marks.txt'
keys Enter
ok 'no file is written of no marks' wait_message 'Nothing is selected.'
keys '*'
typed 'web.*,mail.*'
keys Enter
wait_message '3 topics selected'
keys :
typed 'save-selection ~/marks.txt'
keys Enter
ok 'marks are saved' wait_message '3 topics saved to ~/marks.txt'
ok '... one name a line' grep -qx 'mail.outbound' "$scratch/marks.txt"
ok '... with the cluster' grep -qx '# cluster 9lkx3AmZTqWkXrJVxXnI8g' "$scratch/marks.txt"
ok '... and the date' grep -q '^# saved 2026-03-14T03:00:' "$scratch/marks.txt"
ok 'nothing is left beside it' test "$(find "$scratch" -name 'marks.txt*' | wc -l)" = 1
keys U :
typed 'load-selection ~/marks.txt'
keys Enter
ok 'they are loaded again' wait_marks 'mail.outbound web.clicks web.sessions'
ok '... and counted' wait_message '3 of 3 topics selected'
keys :
typed 'save-selection ~/marks.txt'
keys Enter
ok 'a file that is there is asked about' wait_text 'Overwrite it?'
typed no
keys Enter
ok '... and left' wait_message '~/marks.txt is unchanged'
keys U
keys g Down Down Space :
typed 'save-selection ~/marks.txt'
keys Enter
wait_text 'Overwrite it?'
typed yes
keys Enter
ok '... or written over' wait_message '1 topic saved to ~/marks.txt'
ok '... whole' test "$(grep -vc '^#' "$scratch/marks.txt")" = 1
printf '# cluster ZZZZZZZZ\naudit.log\nno.such\nteam12.gold\n' >"$scratch/other.txt"
keys U :
typed 'load-selection ~/other.txt'
keys Enter
ok 'a set of another cluster, with names that are gone, says so' \
	wait_text '2 of 3 topics selected; SAVED ON ANOTHER CLUSTER (ZZZZZZ); 1 not found'
printf '# nothing\n' >"$scratch/none.txt"
keys U :
typed 'load-selection ~/none.txt'
keys Enter
ok 'a file without a topic says so' wait_text '~/none.txt names no topic. The selection is unchanged.'
printf 'audit.log\nno good\n' >"$scratch/bad.txt"
keys U :
typed 'load-selection ~/bad.txt'
keys Enter
ok 'a file that is no list says where' wait_text 'line 2, column 1: "no good" can'\''t be a topic'
ok '... and marks nothing' are_marked ''
mkfifo "$scratch/pipe"
keys :
typed 'load-selection ~/pipe'
keys Enter
ok 'a pipe is refused and does not hold the screen up' wait_message 'not a regular file'
keys :
typed 'load-selection ~/nowhere'
keys Enter
ok 'a file that is not there says so' wait_message 'No such file'
keys q
ok 'it ends' ended_with 0

# ---- topics that go without a marker ----
begin_at 22
keys 4
ok 'a topic that went without a marker seen is told, and as what it is' wait_text 'done         4'
ok '... and so is one that was made again' wait_text 'recreated   12'
keys Down Enter
ok '... with what else it may have been' wait_text 'was removed by'
# ---- a busy machine ----
jitter=$top_builddir/tests/tools/jitter.so
console_start JITTER_ONLY=clock_gettime JITTER_MS=31 LD_PRELOAD="$jitter" \
	ASAN_OPTIONS=detect_leaks=0:verify_asan_link_order=0 replay "$TRACES/marks.trace" --at 5
wait_text web.sessions
ok 'jitter.so is loaded, which pauses for longer than a preview may take' grep -q jitter.so "/proc/$(console_pid)/maps"
keys '*' audit.log Enter
ok '... and the first Enter still selects' wait_marks audit.log
done_testing
