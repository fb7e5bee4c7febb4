#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# A deletion, up to its last key, on a recording: what the check finds, the effect, and what has to be typed.
. "$(dirname "$0")/lib.sh"

begin_at() {
	local w=$1 h=$2 trace=$3 at=$4
	shift 4
	start "$w" "$h" -- replay "$TRACES/$trace.trace" --at "$at" --operate "$@"
	wait_text REPLAY >/dev/null
}
# A message may take two lines.
bottom() { screen | tail -3 | head -2; }
bottom_has() { bottom | grep -qF -- "$1"; }
last_has() { screen | tail -1 | grep -qF -- "$1"; }
says() { until_true bottom_has "$1" || { shown; return 1; }; }
# answer TEXT: types it, and Enter by itself once it shows.
answer() { keys -l "$1"; says ": $1" && keys Enter; }
mark() { keys '*'; keys -l "$1"; wait_text 'of all)' && keys Enter; says ' selected: '; }
no_journal() { ! [ -e "$T/.local/state/kafops/journal" ]; }

# ---- read-only ----
start 80 24 -- replay "$TRACES/marks.trace" --at 5
wait_text REPLAY >/dev/null
mark 'team12\.clicks.*' >/dev/null
keys D
check 'in read-only mode D says so at once' says 'read-only: this is a recording'
check '... below the check' has 'Delete 2 topics in 9lkx3A'
check '... which has the topics' has team12.clicks.v1
keys Enter
# A confirmation would take these keys as its answer.
keys -l ':nosuch'
check '... and no confirmation comes' eval 'wait_text :nosuch && ! has "Type how many"'
stop

# ---- errors and warnings ----
begin_at 80 24 cluster 30
mark '(?!__|team12.clicks.v1).*' >/dev/null
keys D
check 'errors and warnings stand apart' wait_text '1 error, 1 warning'
check 'the check at 80x24' shot check-80x24
check 'the keys are those that work' eval '! last_has "Enter continue" && ! last_has "x stop"'
keys Enter
check 'while there are errors it does not go on' says 'Nothing can be sent until the errors are resolved'
keys z
check 'nor around Kafka' says "z works only when Kafka can't delete the topic on request"
resize 160 50
wait_text 'Broker 3 is down. The deletion will wait for the' >/dev/null
check 'the check at 160x50' shot check-160x50
resize 80 24
keys Escape
check 'Esc leaves everything as it was' says '12 topics selected'
stop

# ---- the answer typed before it is asked for ----
begin_at 80 24 cluster 30
mark web.clicks >/dev/null
keys D
check 'a check with warnings comes before the question' wait_text 'Press Enter to continue'
for key in w q e 2 . D; do
	keys "$key"
	check "... where $key runs no command" says "Press Enter to continue, then type the topic's name."
	keys Down
done
check '... and no key says otherwise' eval '! last_has "q back" && last_has "Esc cancel"'
keys Enter
check '... and Enter leads to the question' says "Type the topic's name to delete it:"
stop
begin_at 80 24 cluster 30
keys A D
wait_text '1 error' >/dev/null
keys w
check 'nor do letters where errors forbid the deletion' says 'w does nothing here'
keys q
check '... but q, which goes back' says '14 topics selected'
stop

# ---- the effect ----
begin_at 80 24 marks 5
mark 'team12\.clicks.*' >/dev/null
keys D
check 'what is well goes to the effect at once' wait_text 'Delete 2 topics in 9lkx3A?'
check 'the effect at 80x24' shot confirm-80x24
answer 3
check 'another number is not taken, and it is said what was wrong' says "3 isn't the number of topics. Nothing was sent. Try again:"
check '... with an empty field' eval '! bottom_has "again: 3"'
keys C-u
keys -l $'2\n'
check 'nor an Enter that comes with other keys' says 'pasted? Press Enter again'
check '... and it is still asked' has 'Delete 2 topics in 9lkx3A?'
resize 160 50
check 'the effect at 160x50' shot confirm-160x50
resize 40 10
keys C-u 2
check 'it fits the smallest screen' wait_text 'Type how many topics to delet…'
keys PageDown PageDown PageDown PageDown PageDown PageDown
check '... where one can scroll to the end' wait_text "can't be undone"
keys C-u
keys -l $'2\n'
check '... and which says why an Enter is not taken' says 'pasted? Press Enter again'
keys C-u
keys 2
resize 80 24
says 'to delete: 2' >/dev/null
keys Enter
check 'of a large part of the cluster its name is asked for as well' says "Type the cluster's name, too:"
answer nobody
check '... and no other' says "nobody isn't the cluster's name. Nothing was sent. Try again:"
keys C-u
answer 9lkx3A
check 'in a recording that is the last key' says 'read-only: this is a recording'
check '... and nothing is written down' no_journal
keys Escape
check 'marks stay' says '2 topics selected'
keys D
wait_text 'Delete 2 topics' >/dev/null
keys Escape
check 'Esc at the question leaves it' says '2 topics selected'
keys U g Down Down
wait_cursor audit.log >/dev/null
keys D
check 'without marks it is the topic under the cursor' wait_text 'Delete 1 topic in 9lkx3A?'
check '... by its name' says "Type the topic's name to delete it:"
answer audit.log
check '... and nothing else' says 'read-only: this is a recording'
keys F3
check 'another view leaves it' wait_text kafka01.example
keys 2
check '... for good' wait_cursor audit.log
mark '(?!__c).*' >/dev/null
keys D
wait_text 'Delete 17 topics' >/dev/null
check 'a long list stands below what must be read' shot confirm-many-80x24
keys Escape
says '17 topics selected' >/dev/null
keys A D
check 'a deletion names the internal topic that it leaves out' wait_text 'Left out: __consumer_offsets: An internal topic'
check '... and does not count it' has 'Delete 17 topics'
stop

# ---- keys of other views ----
begin_at 80 24 marks 5
keys Enter
wait_text PART >/dev/null
keys D
check 'D in an opened topic says where it works' says 'D does nothing here. It works in topics: press 2'
keys '*'
check '... and so does *' says '* does nothing here. It works in topics: press 2'
keys 4 a
check 'a in the list of deletions opens none, and says what does' says 'a works in an opened deletion. Press Enter to open one'
stop

# ---- what changes while it is asked ----
begin_at 80 24 marks 18.5 --speed 0.5
mark 'mail.*,tmp.*,audit.*' >/dev/null
keys . D
wait_text 'Delete 3 topics in 9lkx3A?' >/dev/null
keys -l 3
check 'a question is open, and its answer is there but for the Enter' says ': 3'
check 'a topic goes and another is queued by somebody: it is the check again' wait_text 'CHANGED since you pressed D. Nothing was sent'
check '... with what happened' wait_text 'mail.outbound no longer exists'
check '... of each' wait_text 'tmp.load-test was queued for deletion outside this console'
check '... and what was typed is nowhere' until_true eval '! bottom_has ": 3"'
keys Enter
check 'which forbids it' says 'Nothing can be sent until the errors are resolved'
check '... and what happened stays on view' has 'mail.outbound no longer exists'
stop
begin_at 80 24 cluster 8.5 --speed 0.5
mark 'web.clicks' >/dev/null
keys . D
wait_text 'Delete 1 topic' >/dev/null
keys -l web
check 'a broker dies at the question' wait_text 'broker 3 is down: '
check '... which is said below, too' says 'Changed since you pressed D: broker 3 is down'
keys Enter
check '... and can be gone on with, typing anew' says "Type the topic's name to delete it:"
check '... from the start' eval '! bottom_has ": web"'
stop

begin_at 80 24 cluster 58 --speed 5
mark 'web.clicks' >/dev/null
keys . D
check 'a session that is lost at the question takes it back' wait_text 'Changed since you pressed D: No ZooKeeper session'
check 'and when all is as it was' wait_gone 'CHANGED since'
check '... nothing says that it is not' wait_gone 'since you pressed D'
stop

# ---- the terminal at the question ----
begin_at 80 24 marks 5
keys D
says "Type the topic's name" >/dev/null
kill -TERM "$(pid)"
check 'SIGTERM at the question ends it' ended_with 143
stop
begin_at 80 24 marks 5
keys D
says "Type the topic's name" >/dev/null
kill -HUP "$(pid)"
check 'SIGHUP does, too' ended_with 129
stop
start_shell 80 24
keys '$KAFOPS replay $TRACES/marks.trace --at 5 --operate' Enter
wait_text 'D delete' >/dev/null
keys D
says "Type the topic's name" >/dev/null
keys -l __a
says ': __a' >/dev/null
keys C-z
check 'Ctrl-Z gives the terminal back' wait_text Stopped
keys fg Enter
check 'and fg comes back to the question' says ': __a'
keys -l udit
keys Escape
check '... which can be left' wait_text 'D delete'
stop
done_testing
