#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# A deletion, up to its last key, on a recording: what the check finds, the effect, and what has to be typed.
. "$(dirname "$0")/lib.sh"

begin_at() {
	local w=$1 h=$2 trace=$3 at=$4
	shift 4
	console_start "${w}x$h" replay "$TRACES/$trace.trace" --at "$at" --operate "$@"
	wait_text REPLAY
}
last_has() { screen | tail -1 | grep -qF -- "$1"; }
mark() { keys '*'; typed "$1"; keys Enter; wait_message ' selected: '; }
# was_drawn TEXT: also if the replay has changed the screen since.
was_drawn() { sed 's/\x1b\[[0-9;]*m\x0f*//g' "$pane/raw" | grep -qaF -- "$1"; }
no_journal() { ! [ -e "$scratch/.local/state/kafops/journal" ]; }

# ---- read-only ----
console_start replay "$TRACES/marks.trace" --at 5
wait_text REPLAY
mark 'team12\.clicks.*'
keys D
ok 'in read-only mode D says so at once' wait_message 'read-only: this is a recording'
ok '... below the check' screen_has 'Delete 2 topics in 9lkx3A'
ok '... which has the topics' screen_has team12.clicks.v1
keys Enter
# A confirmation would take these keys as its answer.
typed ':nosuch'
ok '... and no confirmation comes' eval 'wait_text :nosuch && screen_lacks "Type how many"'

# ---- errors and warnings ----
begin_at 80 24 cluster 30
mark '(?!__|team12.clicks.v1).*'
keys D
ok 'errors and warnings stand apart' wait_text '1 error, 1 warning'
ok 'the check at 80x24' golden check-80x24
ok 'the keys are those that work' eval '! last_has "Enter continue" && ! last_has "x stop"'
keys Enter
ok 'while there are errors it does not go on' wait_message 'Nothing can be sent until the errors are resolved'
keys z
ok 'nor around Kafka' wait_message "z works only when Kafka can't delete the topic on request"
resize 160 50
wait_text 'Broker 3 is down. The deletion will wait for the'
ok 'the check at 160x50' golden check-160x50
resize 80 24
keys Escape
ok 'Esc leaves everything as it was' wait_message '12 topics selected'

# ---- one page ----
begin_at 80 24 cluster 30
mark web.clicks
keys D
ok 'the warnings and the question are on one page' eval "screen_has 'Broker 3 is down' && screen_has \"Type the topic's name\""
keys Enter
ok '... where Enter alone does nothing' screen_has "Type the topic's name to delete it:"
keys web Tab
ok '... and Tab shows the batch command' screen_has 'kafops delete --topic web.clicks --expect-count 1'
ok '... and keeps the answer' screen_has 'to delete it: web'
keys Tab
ok '... or hides it' screen_lacks 'kafops delete'
begin_at 80 24 cluster 30
keys A D
wait_text '1 error'
keys w
ok 'nor do letters where errors forbid the deletion' wait_message 'w does nothing here'
keys q
ok '... but q, which goes back' wait_message '14 topics selected'

# ---- the effect ----
begin_at 80 24 marks 5
mark 'team12\.clicks.*'
keys D
ok 'what is well goes to the effect at once' wait_text 'Delete 2 topics in 9lkx3A?'
ok 'the effect at 80x24' golden confirm-80x24
answer 3
ok 'another number is not taken, and it is said what was wrong' wait_text "3 isn't the number of topics. Nothing was sent. Try again:"
ok '... with an empty field' screen_lacks 'again: 3'
keys C-u
typed $'2\n'
ok 'nor an Enter that comes with other keys' wait_text 'pasted? Press Enter again'
ok '... and it is still asked' screen_has 'Delete 2 topics in 9lkx3A?'
resize 160 50
ok 'the effect at 160x50' golden confirm-160x50
ok '... where the question follows the facts' grep -q '^Type how many' <(screen | grep -A 3 'receive writes')
resize 40 10
keys C-u 2
ok 'it fits the smallest screen' wait_text 'Type how many topics to delet…'
keys PageDown PageDown PageDown PageDown PageDown PageDown
ok '... where one can scroll to the end' wait_text "can't be undone"
keys C-u
typed $'2\n'
ok '... and which says why an Enter is not taken' wait_text 'pasted? Press Enter again'
keys C-u
keys 2
resize 80 24
wait_text 'to delete: 2'
keys Enter
ok 'of a large part of the cluster its id is asked for as well' wait_text "Type the cluster's short id (9lkx3A), too:"
answer nobody
ok '... and no other' wait_text "nobody isn't 9lkx3A. Nothing was sent. Try again:"
keys C-u
answer 9lkx3A
ok 'in a recording that is the last key' wait_message 'read-only: this is a recording'
ok '... and nothing is written down' no_journal
keys Escape
ok 'marks stay' wait_message '2 topics selected'
keys D
wait_text 'Delete 2 topics'
keys Escape
ok 'Esc at the question leaves it' wait_message '2 topics selected'
keys U g Down Down
wait_cursor audit.log
keys D
ok 'without marks it is the topic under the cursor' wait_text 'Delete 1 topic in 9lkx3A?'
ok '... by its name' wait_text "Type the topic's name to delete it:"
answer audit.log
ok '... and nothing else' wait_message 'read-only: this is a recording'
keys F3
ok 'another view leaves it' wait_text 'BROKER  ADDRESS'
keys 2
ok '... for good' wait_cursor audit.log
mark '(?!__c).*'
keys D
wait_text 'Delete 17 topics'
ok 'a long list leaves room for what must be read' golden confirm-many-80x24
keys Escape
wait_message '17 topics selected'
keys Escape A D
ok 'a deletion names the internal topic that it leaves out' wait_text 'Left out: __consumer_offsets: An internal topic'
ok '... and does not count it' screen_has 'Delete 17 topics'

# ---- keys of other views ----
begin_at 80 24 marks 5
keys Enter
wait_text PART
keys D
ok 'D in an opened topic says where it works' wait_message 'D does nothing here. It works in topics: press 2'
keys '*'
ok '... and so does *' wait_message '* does nothing here. It works in topics: press 2'
keys 4 a
ok 'a in the list of deletions opens the menu' wait_message 'find an action:'

# ---- what changes while it is asked ----
begin_at 80 24 marks 18.5 --speed 0.5
mark 'mail.*,tmp.*,audit.*'
# In one go, so that the replay can't reach the change before the keys are handled.
keys . D 3
ok 'a question is open, and its answer is there but for the Enter' poll was_drawn 'to delete: 3'
ok 'a topic goes and another is queued by somebody: it is the check again' wait_text 'CHANGED since you pressed D. Nothing was sent'
ok '... with what happened' wait_text 'mail.outbound no longer exists'
ok '... of each' wait_text 'tmp.load-test was queued for deletion outside this console'
ok '... and what was typed is nowhere' message_lacks ': 3'
keys Enter
ok 'which forbids it' wait_message 'Nothing can be sent until the errors are resolved'
ok '... and what happened stays on view' screen_has 'mail.outbound no longer exists'
begin_at 80 24 cluster 8.5 --speed 0.5
mark 'web.clicks'
keys . D web
poll was_drawn 'to delete it: web'
ok 'a broker dies at the question' wait_text 'broker 3 is down: '
ok '... which is said below, too' wait_message 'Changed since you pressed D: broker 3 is down'
for key in w q e a 2 . D; do
	keys "$key"
	ok "... where $key runs no command" wait_message "Press Enter to continue, then type the topic's name."
	keys Down
done
ok '... and no key says otherwise' eval '! last_has "q back" && last_has "Esc cancel"'
keys Enter
ok '... and can be gone on with, typing anew' wait_text "Type the topic's name to delete it:"
ok '... from the start' screen_lacks ': web'

begin_at 80 24 cluster 58 --speed 5
mark 'web.clicks'
keys . D
ok 'a session that is lost at the question takes it back' wait_text 'Changed since you pressed D: No ZooKeeper session'
ok 'and when all is as it was' wait_gone 'CHANGED since'
ok '... nothing says that it is not' wait_gone 'since you pressed D'

# ---- the terminal at the question ----
begin_at 80 24 marks 5
keys D
wait_text "Type the topic's name"
kill -TERM "$(console_pid)"
ok 'SIGTERM at the question ends it' ended_with 143
begin_at 80 24 marks 5
keys D
wait_text "Type the topic's name"
kill -HUP "$(console_pid)"
ok 'SIGHUP does, too' ended_with 129
shell_start
send '$KAFOPS replay $TRACES/marks.trace --at 5 --operate' Enter
wait_text 'a actions'
keys D
wait_text "Type the topic's name"
typed __a
wait_text ': __a'
keys C-z
ok 'Ctrl-Z gives the terminal back' wait_text Stopped
send fg Enter
ok 'and fg comes back to the question' wait_text ': __a'
typed udit
keys Escape
ok '... which can be left' wait_text 'a actions'
done_testing
