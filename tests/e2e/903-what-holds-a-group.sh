#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Real groups stand still for causes other than a bad record, and kafops names each cause.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=groups-lib.sh
. "$(dirname "$0")/groups-lib.sh"

# trickle TOPIC PARTITION: writes two records a second with acks=1, until the test ends.
trickle()
{
    while printf '%2000s\n' record; do sleep 0.5; done |
        kcat -P -b "$KAFOPS_BOOTSTRAP" -t "$1" -p "$2" -X acks=1 -E 2>>"$scratch/kcat.log" &
    at_exit "kill $! 2>/dev/null"
}

has_committed() { [ "$(items .committed groups --group "$1" --partitions | grep -c '^[0-9]')" -ge 1 ]; }
row_is() { WAIT=120 wait_text -E "^>? +$1 +$2 .*${3:-}"; }

groups_cluster "$1" 2 --set '*:offsets.topic.num.partitions=2' --set '*:transaction.state.log.num.partitions=1'
printf '%s\n' 'orders 2 @1' 'lost 1 @2' 'thin 1 @1,2 min.insync.replicas=2' \
    '__consumer_offsets 2 @1 cleanup.policy=compact' '__transaction_state 1 @1 cleanup.policy=compact' | sandbox make
trickle orders 0
trickle orders 1
trickle thin 0
for topic in lost thin; do
    sandbox consume "of-$topic" "$topic" healthy auto.commit.interval.ms=1000
done
sandbox consume billing orders stuck=1 auto.commit.interval.ms=1000
sandbox consume queue orders share
jars=${KAFOPS_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/kafops}/jars/$1
java -XX:TieredStopAtLevel=1 -cp "$jars/*" "$top_srcdir/tests/e2e/HeldGroups.java" "$KAFOPS_BOOTSTRAP" \
    >"$scratch/held.log" 2>&1 &
at_exit "kill $!"
WAIT=120 poll grep -q 'the transaction is open' "$scratch/held.log"
for group in of-lost of-thin billing blind; do
    poll has_committed "$group"
done

console_start 250x50 "${connect[@]}" --view groups
row_is of-thin ok
ok 'a share group without its state topic is named at the first look' \
    wait_text -E " queue .*can't create __share_group_state with 3 replicas on 2 brokers"
sandbox stop-broker 2
ok 'a partition that no member reads is named' row_is blind '[^ ]+' 'no member reads orders 1'
is '... and its group has not caught up' "$(items .reached wait --until caught-up --group blind --for 3s)" false
ok 'different subscriptions are named' row_is mixed '[^ ]+' "the members' subscriptions differ"
ok 'a partition that is paused before its first commit is stuck' row_is paused stuck 'orders 1 gets records'
ok 'a commit in an open transaction blocks its group' row_is exact blocked "holds the group's commit"
ok 'an offline partition blocks its group' row_is of-lost blocked 'lost 0: no leader'
ok 'so does a high watermark that stands under min ISR' row_is of-thin blocked 'thin 0: under min ISR'
is '... and its group has not caught up' "$(items .reached wait --until caught-up --group of-thin --for 3s)" false
ok 'that share group is blocked' row_is queue blocked __share_group_state
row_is billing stuck
screen | diag
sandbox consume billing orders healthy
ok 'progress ends the state stuck' wait_text -E ' billing +(ok|catching-up) '
keys 1
ok 'the overview lists blocked groups under their cause' wait_text -E 'It blocks the group .* more group'
screen | diag
done_testing
