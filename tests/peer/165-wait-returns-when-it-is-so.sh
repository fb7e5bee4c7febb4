#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

# wait_start ARG...: starts kafops wait, and sets $waiter.
wait_start()
{
    : >"$scratch/answer.log"
    alone wait --for 30 "$@" >"$scratch/answer.log" 2>&1 &
    waiter=$!
}
result() { answer_of '.items[].reached' wait "$@"; }

brokers_up 3
state dead
wait_start --until healthy
ok 'wait outlasts a cluster that does not answer' poll warns 'waiting: '
state healthy
begun=$(now_ms)
wait "$waiter"
is '... and ends when the cluster is healthy' $? 0
ok '... for 5 s' test $(($(now_ms) - begun)) -ge 5000
state shrunk
is '--for ends it with 4' "$(result --until healthy --for 0.5)" '4 false'

state healthy
is 'without a move, all is moved' "$(result --until moved)" '0 true'
state forbid-reassignments
is '... unless the moves are unknown' "$(result --until moved)" '5 false'

state healthy
is 'a topic that exists is not deleted' "$(result --until deleted --topic t1 --for 0.5)" '4 false'
is 'brokers alone do not confirm the deletion of an unknown topic' "$(result --until deleted --topic x)" '5 false'
is 'the whole cluster id confirms a large deletion' "$(delete t1 --expect-cluster scripted)" '0 "requested"'
wait_start --until deleted --topic t1
ok 'a requested deletion is awaited' poll warns 'waiting: t1: running'
state deleted
wait "$waiter"
is '... until the brokers no longer have the replicas' $? 0

state kraft
is 'on KRaft, no match counts as done' "$(result --until deleted --topic x)" '0 true'
state kraft forbid-metadata
is '... but not a topic that the login may not describe' "$(result --until deleted --topic t0 --for 1)" '4 false'
state kraft
printf '[profile prod]\ncluster-id = other\n' >"$scratch/config"
is '... and nothing in the wrong cluster' \
    "$(result --until deleted --topic x --config "$scratch/config" --cluster prod)" '3 false'
inject '{broker: 2, hold: true}'
ok 'a broker that never answers is named, and not the short time of health' \
    grep -q 'not healthy after.*broker 2' <(alone wait --until healthy --for 3s 2>&1)
no_faults
ok 'wait needs --until' says_once 'Write --until healthy' 2 "$KAFOPS" wait --bootstrap-server "$address"

state zookeeper-down
alone status --timeout 0.5 >/dev/null 2>&1
is 'the unanswered request of another kafops does not hide that ZooKeeper is down' \
    "$(result --until healthy --for 5.5)" '4 false'
done_testing
