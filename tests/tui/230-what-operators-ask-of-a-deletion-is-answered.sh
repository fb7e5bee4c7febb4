#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# What operators ask when a deletion behaves strangely, each answered by the screen itself. The recordings are of real brokers (Kafka 2.8.2, three of
# them): made by TRUTH_RECORD=FOLDER of tests/long/deletions/truth.sh, whose scenarios they are named after, and those of tests/model/traces.
. "$(dirname "$0")/lib.sh"

# at TRACE SECONDS [KEY...]: the deletions of the recording at that moment.
at() {
	local trace=$1 at=$2 k
	shift 2
	console_start replay --view deletions "$trace" --at "$at"
	wait_text REPLAY
	for k; do keys "$k"; done
}
# A sentence is wrapped where the line ends.
flowed() { screen | sed -E 's/^ +//' | paste -sd ' ' | tr -s ' '; }
flowed_has() { flowed | grep -qF -- "$1"; }
reads() { poll flowed_has "$1" || { show_state; return 1; }; }
MODEL=$top_srcdir/tests/model/traces

# What happens with a marker for a topic that doesn't exist?
at "$TRACES/ghost.trace" 2
ok 'a marker for no topic is over at once, and says why' reads 'ghost refused'
ok '... in the list' reads 'no such topic'
keys Enter
ok '... and what became of it' reads 'The controller ignored the deletion marker: no such topic.'

# And with one made by hand?
at "$TRACES/hand-made.trace" 9
ok 'a marker made by hand deletes the topic as any other does' reads 'hand-made done 3 0'
ok '... and when the space will be free' reads 'disk space free in'

# What does delete.topic.enable=false do? The controller that refused it is another one's successor by then.
at "$TRACES/disabled-controller.trace" 9.5
ok 'a refused deletion is told as refused' reads 'disabled-controller refused'
ok '... and why, in the list, too' reads 'deletion disabled'
keys Enter
ok '... by whom' reads 'The controller (broker 3) refused the deletion: delete.topic.enable was false.'
ok '... and what to do' reads 'Set delete.topic.enable=true in server.properties of every broker, and restart the brokers one at a time. Then delete the topic again.'
ok '... and that nothing happened' reads '1: not begun 2: not begun 3: not begun'

# A broker that holds a replica is offline?
at "$MODEL/dead-broker-2.8.2.trace" 11
ok 'the list names the broker that is waited for' reads 'broker 1 down'
ok '... and counts the topic as ineligible' reads '1 topic queued: 1 waiting (ineligible)'
keys / ineligible Enter
ok '/ineligible finds the topic' reads '/ineligible/ 1 shown'
keys '?' / ineligible Enter
ok 'the help explains the word' reads 'holds the topic as ineligible for deletion'
at "$MODEL/dead-broker-2.8.2.trace" 11 Enter
ok 'the page has the word in its title' reads 't waiting, ineligible for deletion'
ok '... the name of the state in the logs' reads ReplicaDeletionIneligible
ok '... and a progress bar' reads '━───────── 4 of 6 replicas deleted, 100 KiB left'
ok '... with headings above the replicas' reads 'PART BROKER: REPLICA STATE'
ok '... since when, and how much waits' reads 'Broker 1 (127.0.0.1) has been down for 6s. 2 of the 6 replicas are waiting for it.'
ok 'why it does not retry: what will set it off' reads 'The controller retries when broker 1 starts.'
keys End
ok 'does anything wait behind it' reads 'Other deletions are not blocked.'
ok 'may the name be used' reads "The topic's name can't be used again until this deletion is done."

# The controller goes half-way?
at "$MODEL/dead-broker-2.8.2.trace" 18 Enter
ok 'an election is among the attempts, with what it did' reads 'controller 2 elected, epoch 2 0 deleted, 6 left'
ok '... and the attempts come before the partitions' reads 'requested 4 deleted, 2 ineligible PART'
keys End
ok '... and it is told as the step back that it is' reads 'The last controller election created deleted replicas again, without data.'
at "$MODEL/dead-broker-2.8.2.trace" 30 Enter Enter
ok 'the question mark is on the word that is not certain' reads 'on broker 1: NonExistent, done? PHASE done (likely) STATE NonExistentReplica (certain)'

# What is on disk meanwhile?
at "$MODEL/bad-dir-2.8.2.trace" 40 Enter
ok 'a log dir is waited for, by its path' reads '/d1 on broker 1 (127.0.0.1) has been offline for at least 13s.'
ok 'what helps, and what does not' reads "Then restart broker 1. A restart alone doesn't help."
ok '... and what the restart does to other topics' reads 'During the restart, 4 partitions will be offline, because broker 1 has the only in-sync replica.'
ok 'a partition that waits comes first' reads 'waiting first > 1 1: Offline, waiting'
keys Enter End
ok 'what is deleted is not free yet' reads 'The broker removes the files after log.segment.delete.delay.ms'

# The topic is being reassigned?
at "$TRACES/reassign-dead.trace" 15 Enter
ok 'a reassignment of it is too late to cancel' reads "Its reassignment can't be finished or cancelled any more."
ok '... and what is waited for is the broker' reads 'Broker 2 (127.0.0.1) has been down'

# The marker was taken away?
at "$TRACES/away.trace" 6 Enter
ok 'a marker taken away cancels nothing' reads 'The deletion marker was removed, so the next controller will not know about the deletion.'
ok '... and what an election would do' reads 'Write the deletion marker again: press a. If the controller changes before that, the topic comes back empty.'

# The marker stays though the topic is gone?
at "$TRACES/child.trace" 2 Enter
ok 'a marker with a child node' reads "The deletion marker has a child node, so the controller can't remove it."
ok '... and that the topic is gone all the same' reads 'The topic itself is deleted.'

# Do the others go on?
at "$TRACES/ten.trace" 6
ok 'of ten topics the one that waits stands first' reads 'ten.10 waiting 1 1'
ok '... under a heading that means bytes' reads 'WAIT ON DISK'
ok '... and the others are gone' reads '1 topic queued: 1 waiting (ineligible); 1 of 2 replicas deleted; 9 ended'
done_testing
