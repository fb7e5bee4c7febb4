#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# The jobs of a normal week, counted from the start of the console to the start of the run.
# A recording refuses only that last step. e2e/783 runs the same jobs on real brokers.
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

after() { keys "${@:3}" && ok "$1" wait_text "$2"; } # CLAIM TEXT KEY...
console() { # [TRACE AT]
	console_start KAFOPS_VIEW= replay --operate "$TRACES/${1:-spare}.trace" --at "${2:-8}"
	wait_text Brokers
}
starts_within() { # JOB KEYS
	confirm_run
	ok "$1: the run starts" wait_text 'this is a recording'
	ok "... after $(keys_pressed) keys" test "$(keys_pressed)" -le "$2"
}

console
after 'balancing asks about an empty broker' 'empty brokers to fill: 4' 7 Enter
after '... and fills it' ' 4:d' Enter
after 'Tab offers a rate' 'Tab completes: 50MiB/s' c Enter
keys Tab Enter
starts_within 'balance the cluster' 11

console
after 'leaders move without data' ' 0 errors' 7 Down Down Down Enter 2 Enter
after '... and without a question about the throttle' 'Nothing has been sent yet' c Enter
ok '... and only change the order' screen_has 'Changes the order of the replicas'
starts_within 'take the leaders off broker 2' 13

console
after 'the topics offer R' 'move replicas             R' 2 a
console
keys 2
after 'R on a topic asks for its brokers' 'to brokers:' G Up R Enter
after '... and moves only this topic' 'Goal: --to 2,4 --topic web.clicks' 2,4 Enter
keys c Enter Tab Enter
starts_within 'move a topic' 16

console
after 'without a selection, the menu asks for the topic' 'topics to move:' 7 Down Down Enter
after '... which must exist' 'No topic matches' x Enter
console
keys 7 Down Down Enter m Tab Enter 2,4 Enter c Enter Tab Enter
starts_within 'move a topic from the menu' 18

console
after 'R on replicas offers to move them' '> Move 3 replicas' 6 Enter Space Space Space R
after '... and no others' '3 partitions change' Enter
ok 'the form shows where they are now' screen_has -E '__consumer_offsets +4 .* 3:d1 +3:d2 '
ok '... and that the plan is for the selection' screen_has 'Planned for 3 replicas only.'
ok '... under a short name' screen_has 'free-3-d1-kafka, not saved'
keys c Enter Tab Enter
starts_within 'move the three largest replicas off a disk' 14

# ---- what R offers ----

console
after 'on a broker: a drain' '> Drain brokers' 3 R
after '... and its id for the leaders' 'off brokers: 1' Down Down Enter
after '... which a digit replaces' 'off brokers: 2' 2
after 'on an empty broker: a balance' '> Balance the cluster' Escape 3 G R
after 'a retired broker stays empty' 'rebalance, not saved' Enter none Enter
console
after 'on a log dir: to free it' 'space to free: all' 6 R Enter Enter
after '... by a size with a unit' 'Type a size with a unit' 100 Enter
after '... and not by more' '100 GiB to copy' GiB Enter
console
after 'on partitions: to move them' 'Only for 2 partitions' 2 G Enter Space Space R
after '... or to edit them together' '2 partitions selected' G Up Enter
console disks 25
after 'on a broker that is down: to replace its replicas' '> Replace lost replicas' 3 R
console moves 65
after 'on a move: to cancel it first' 'First cancel 1 move' 5 R

# ---- adding to the open plan ----

console
keys 2 G R Enter 3,4 Enter
after 'R says that a plan is open' 'you can add to the open plan to-3-4' 2 Up R
after '... and offers to add to it' 'Add to the open plan? (yes or no) yes' Enter
after 'a goal that fails adds nothing' 'Broker 9 is unknown' Enter 9 Enter
after 'the plan gets the new rows' 'Added to the plan' C-u 1,4 Enter
ok '... and keeps its rows' screen_has -E 'web.sessions +0 .* (3,4|4,3) '
keys '/leader:1 rack:r4 size>50G' Enter
is 'the form has the filters of every list' "$(screen | grep -c '^. web')" 2
after 'no starts a new plan' 'to-3-4 is now under Drafts and runs' 3 R Enter no Enter Enter
after '... and the open plan is whole there' '12 partitions change' q G Enter Enter

# ---- limits ----

console
row_of_drain() { screen | grep -n 'Drain brokers' | cut -d: -f1; }
keys 7
is 'drafts move no row of the menu' "$(row_of_drain)" 7
ok '... which fits the screen' screen_has -E 'Drafts and runs +[1-9] drafts'
after 'a limit is checked' 'expected a size' l Down Down Down Enter lots Enter
after 'the menu names the limits' 'Limits: --max-bytes 100GiB' C-u 100GiB Enter Escape
after '... and says where they do not apply' 'None of your limits applies' Down
after 'an excluded broker is not asked about' 'the goal is already met' \
	Up l Down Enter 4 Enter Escape Enter
after 'an empty answer removes a limit' 'no broker is excluded' q l Down Enter C-u Enter
after 'a limit that contradicts the goal is refused' "can't be both drained and a target" \
	Up Enter 4 Enter Escape g Down Down Enter 4 Enter
after 'a drain keeps to its limits' 'Goal: --drain 1 --to 4' C-u 1 Enter
console
after 'a draft keeps the limits' 'Goal: --drain 1 --to 4' 7 G Enter Enter
console
keys 7 l Enter 4 Enter Escape Down Enter
after 'a word that only begins with --to keeps that limit' 'Goal: --drain 1 --to 4' \
	'1 --exclude-topic my--topic' Enter
done_testing
