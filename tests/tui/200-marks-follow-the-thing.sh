#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# Topics marked by hand and by a pattern, on a recording.
. "$(dirname "$0")/lib.sh"

marks() { screen | sed -n 's/^\* \([^ ]*\).*/\1/p' | sort | tr '\n' ' '; }
are_marked() { [ "$(marks)" = "${1:+$1 }" ]; }
wait_marks() { until_true are_marked "$1" || { echo "marked: $(marks)"; shown; return 1; }; }
# begin AT [OPTION...]: the recording there, stopped.
begin_at() {
	local at=$1
	shift
	start 80 24 -- replay "$TRACES/marks.trace" --at "$at" "$@"
	wait_text REPLAY >/dev/null
}
# bottom: the line above the keys.
bottom() { screen | tail -2 | head -1; }
says() { until_true bottom_has "$1" || { shown; return 1; }; }
bottom_has() { bottom | grep -qF -- "$1"; }
# filter TEXT: types a filter and keeps it.
filter() { keys /; keys -l "$1"; keys Enter; }

mkdir -p "$T/.config/kafops"
chmod 700 "$T/.config/kafops"
printf '%s\n' '[profile prod-eu]' 'protected = .*\.gold' '[profile lax]' 'internal-by-hand = yes' 'protected = .*\.gold' 'protected-by-hand = yes' >"$T/.config/kafops/config"
chmod 600 "$T/.config/kafops/config"

# ---- by hand ----
begin_at 5 --cluster prod-eu
keys Down Down Space
check 'Space marks the topic and goes on' wait_marks 'audit.log'
check '... to the next row' wait_cursor inventory.stock-levels
check '... and says what is marked' says '1 topic selected: 1 partition, '
keys Space
keys Up Space
check 'Space again takes the mark away' wait_marks 'audit.log'
keys g Space
check 'two underscores alone make no internal topic' wait_marks '__audit audit.log'
keys U
check 'U takes all away' says '2 topics unselected'
check '... all of them' wait_marks ''
keys g Down Space
check 'an internal topic can be selected' wait_marks __consumer_offsets
filter gold
keys Space
check 'a protected one, too' wait_marks team12.gold
keys D
check 'a deletion leaves both out' wait_text 'All selected topics are left out'
check '... and says what allows the internal topic' wait_text internal-by-hand
check '... and the protected topic' wait_text protected-by-hand
keys q U
keys Escape
wait_text web.sessions >/dev/null

filter team12
wait_gone web.sessions >/dev/null
keys g v j
check 'v begins a range, and says how long it is' says 'range of 2 rows: press v to select it, Esc to cancel'
keys v
check '... and ends it' wait_marks 'team12.clicks.v1 team12.clicks.v2'
keys g v G Escape
check 'Esc leaves it' says '2 topics selected'
keys i
check 'i turns round what the filter shows' wait_marks team12.gold
check '... and names what a deletion skips' says '; D skips 1 protected (team12.gold)'
keys U A
check 'A marks all that the filter shows' wait_marks 'team12.clicks.v1 team12.clicks.v2 team12.gold'
check 'marks at 80x24' shot marks-80x24
keys G Space
keys s t
check 'marks survive another order' wait_marks 'team12.clicks.v1 team12.clicks.v2'
keys Escape
check '... and the filter' wait_text web.sessions
check '... in every row' wait_marks 'team12.clicks.v1 team12.clicks.v2'
filter web
check 'selected topics that the filter hides are counted' says '2 topics selected, 2 hidden by the filter: 8 partitions, '
keys Escape
resize 160 50
check 'they show on a wide screen' wait_marks 'team12.clicks.v1 team12.clicks.v2'
resize 40 24
check '... and on a narrow one' wait_marks 'team12.clicks.v1 team12.clicks.v2'
resize 80 24
keys 3
wait_text kafka01.example >/dev/null
check 'another view does not speak of them' has_not 'marked 2'
keys 2
check 'they are there on the way back' says '2 topics selected: 8 partitions, '
keys P Space
check 'a picture that is held still is not marked' says 'The screen is paused'
keys P
stop

begin_at 5 --cluster lax
keys g Down Space
check 'the profile may allow an internal one by hand' says '1 topic selected: 5 partitions'
filter gold
keys Space
check '... and a protected one' says '2 topics selected, 1 hidden by the filter: 6 partitions'
keys D
check '... and a deletion includes both' wait_text 'Delete 2 topics'
stop

# ---- with the cluster ----
begin_at 5
filter team12.clicks
keys A
check 'two are marked' says '2 topics selected'
keys ']'
check 'one that was made again under its name is not marked any more' wait_marks 'team12.clicks.v2'
check '... and that is said' says '1 selected topic has been deleted or recreated'
keys Escape
filter mail
keys A
check 'another is marked' says '2 topics selected'
keys ']'
check 'it is has been deleted or recreated with it' says 'has been deleted or recreated'
keys Escape Escape
check 'the rest stays' wait_marks 'team12.clicks.v2'
stop

# ---- by a pattern ----
begin_at 5 --cluster prod-eu
keys '*'
check 'the prompt says how a pattern is read' wait_text 'Read as in kafka-topics --topic: the whole name'
keys -l 'team12\..*'
check 'what it takes shows while it is typed' shot pattern-80x24
check 'nothing is marked yet' are_marked ''
keys Escape
check 'Esc leaves all as it was' wait_gone 'select by pattern'
check '... without a mark' are_marked ''
keys '*'
keys -l 'team12\..*,__.*'
wait_text 'D skips 1 internal' >/dev/null
keys Enter
check 'Enter marks the matches' wait_marks '__audit __consumer_offsets team12.clicks.v1 team12.clicks.v2 team12.gold'
check '... and says which' wait_text '5 topics selected: 15 partitions'
keys U '*'
keys -l 'payments.eu'
check 'a name that takes more as a pattern is called out' wait_text 'A dot matches any character, so `payments.eu` also matches `payments_eu`.'
check 'the hint at 80x24' shot pattern-hint-80x24
keys C-u
keys -l 'tmp-[0-9'
check 'a bad pattern says where and why' wait_text 'column 5: the bracket is never closed'
keys Enter
check '... and marks nothing' wait_text 'nothing selected'
check '... and typing goes on' has 'select by pattern: tmp-[0-9'
keys C-u
keys -l '(__[a-z_]*)*[a-z_]*_*([a-z_]+)*!'
check 'a hopeless one is cut off' wait_text 'match limit'
keys Enter
check '... and marks nothing' wait_text 'nothing selected'
keys C-u
keys -l 'web'
check 'a part of a name says what to type' wait_text 'The whole name must match. 2 names start with this: type web.*'
keys Enter
check 'what takes nothing marks nothing' wait_text 'no topic to select'
keys Escape
resize 40 10
keys '*'
keys -l 'web.*'
check 'there is room on the smallest screen' wait_text '2 topics ('
keys Enter
check '... and it marks' wait_text '2 topics selected'
resize 80 24
keys '*' Up
check 'a pattern that was taken comes back by Up' wait_text 'select by pattern: web.*'
keys Escape
keys P '*'
check 'none opens while the picture is held still' says 'The screen is paused'
keys P
stop

# ---- sets of marks ----
begin_at 5 --cluster prod-eu
keys :
keys -l 'save-marks marks.txt'
keys Enter
check 'no file is written of no marks' says 'No topic is selected. No file was written.'
keys '*'
keys -l 'web.*,mail.*'
keys Enter
says '3 topics selected' >/dev/null
keys :
keys -l 'save-marks ~/marks.txt'
keys Enter
check 'marks are saved' says '3 topics saved to ~/marks.txt'
check '... one name a line' grep -qx 'mail.outbound' "$T/marks.txt"
check '... with the cluster' grep -qx '# cluster 9lkx3AmZTqWkXrJVxXnI8g' "$T/marks.txt"
check '... and the date' grep -q '^# saved 2026-03-14T03:00:' "$T/marks.txt"
check 'nothing is left beside it' test "$(find "$T" -name 'marks.txt*' | wc -l)" = 1
keys U :
keys -l 'load-marks ~/marks.txt'
keys Enter
check 'they are loaded again' wait_marks 'mail.outbound web.clicks web.sessions'
check '... and counted' says '3 of 3 topics selected'
keys :
keys -l 'save-marks ~/marks.txt'
keys Enter
check 'a file that is there is asked about' wait_text 'Overwrite it?'
keys -l no
keys Enter
check '... and left' says '~/marks.txt is unchanged'
keys U
keys g Down Down Space :
keys -l 'save-marks ~/marks.txt'
keys Enter
wait_text 'Overwrite it?' >/dev/null
keys -l yes
keys Enter
check '... or written over' says '1 topic saved to ~/marks.txt'
check '... whole' test "$(grep -vc '^#' "$T/marks.txt")" = 1
printf '# cluster ZZZZZZZZ\naudit.log\nno.such\nteam12.gold\n' >"$T/other.txt"
keys U :
keys -l 'load-marks ~/other.txt'
keys Enter
check 'a set of another cluster, with names that are gone, says so' \
	wait_text '2 of 3 topics selected; SAVED ON ANOTHER CLUSTER (ZZZZZZ); 1 not found'
printf '# nothing\n' >"$T/none.txt"
keys U :
keys -l 'load-selection ~/none.txt'
keys Enter
check 'a file without a topic says so' wait_text '~/none.txt names no topic. The selection is unchanged.'
printf 'audit.log\nno good\n' >"$T/bad.txt"
keys U :
keys -l 'load-marks ~/bad.txt'
keys Enter
check 'a file that is no list says where' wait_text 'line 2, column 1: "no good" can'\''t be a topic'
check '... and marks nothing' are_marked ''
mkfifo "$T/pipe"
keys :
keys -l 'load-marks ~/pipe'
keys Enter
check 'a pipe is refused and does not hold the screen up' says 'not a regular file'
keys :
keys -l 'load-marks ~/nowhere'
keys Enter
check 'a file that is not there says so' says 'No such file'
keys q
check 'it ends' ended_with 0

# ---- topics that go without a marker ----
begin_at 22
keys 4
check 'a topic that went without a marker seen is told, and as what it is' wait_text 'done         4'
check '... and so is one that was made again' wait_text 'recreated   12'
keys Down Enter
check '... with what else it may have been' wait_text 'was removed by'
stop
# ---- a busy machine ----
jitter=$(dirname "$KAFOPS")/tests/tools/jitter.so
start 80 24 JITTER_ONLY=clock_gettime JITTER_MS=31 LD_PRELOAD="$jitter" \
	ASAN_OPTIONS=detect_leaks=0:verify_asan_link_order=0 -- replay "$TRACES/marks.trace" --at 5
wait_text web.sessions >/dev/null
check 'jitter.so is loaded, which pauses for longer than a preview may take' grep -q jitter.so "/proc/$(pid)/maps"
keys '*' audit.log Enter
check '... and the first Enter still selects' wait_marks audit.log
done_testing
