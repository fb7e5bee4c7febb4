#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

waiting() { answer_of '[.items[].waiting_for]' describe --unavailable-partitions; }

brokers_up 3
state kraft
alone describe >"$scratch/answer.log" 2>&1
is 'partitions with a leader cost no request' "$(requests eligible)" 0

state kraft leaderless
is 'a partition waits for its eligible replicas, else for its last leader, on all pages' "$(waiting)" \
    '0 [[3],[3],[4],[3],[3],[4]]'
is '... and each page leaves out what is known' "$(sed -n 's/^. eligible //p' "$scratch/requests" | paste -sd,)" 't1 t2,t1 t2,t2'
is '--replicas shows both lists' \
    "$(answer_of '[.items[] | [.eligible_leader_replicas, .last_known_elr]]' describe --replicas --topic t1 | cut -d' ' -f2)" \
    '[[null,null],[[3],[4]],[[3],[4]],[[],[4]]]'
alone describe >"$scratch/answer.log" 2>&1
ok 'the table names the last leader, though more partitions wait for another broker' warns 'Start broker 4 first: 2 offline partitions are waiting'
state kraft leaderless forbid-t1
is 'a refused topic stays unknown, and blocks no other' "$(waiting | cut -d' ' -f2)" '[null,null,null,[3],[3],[4]]'
state kraft leaderless lack-eligible
is 'before Kafka 3.9, the last ISR counts' "$(waiting)" '0 [[4],[4],[4],[4],[4],[4]]'

says() { alone "${@:2}" 2>&1 | tr -s ' \n' ' ' >"$scratch/answer.log"; warns "$1"; }
state kraft leaderless leader-back
for command in status describe; do
    ok "$command holds the eligible replica back if the last leader runs" says 'Run kafops rescue before you start broker 3' "$command"
done
state kraft leaderless no-eligible no-last-leader
for command in status describe; do
    ok "$command says why no replica is eligible" says 'when min.insync.replicas changes. Only a rescue' "$command"
done

state kraft leaderless
console_start --bootstrap-server "$address"
keys 1
ok 'the overview names the broker' wait_text -E '1. Start broker 4, and keep its data'
ok '... and holds the eligible replica back' screen_has "Don't start broker 3 yet"
keys 2
ok '... the topics are listed' wait_text t2
keys Enter
ok '... and so does the topic' wait_text 'Start broker 4 first: 1 offline partition is waiting for it.'
keys Enter
ok 'Enter on the first partition names its eligible replica' wait_text 'can lead: it is eligible, with what was written with acks=all'
keys Escape Down Down Enter
ok '... and warns where no replica is eligible' wait_text 'can lead as the last leader, but records may be lost'
keys Escape
state kraft leaderless no-eligible
ok 'the console notices that a replica is no longer eligible' wait_text 'Start broker 4 first: 3 offline'
done_testing
