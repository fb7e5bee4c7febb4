#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_up 3
state kraft lack-cluster
console_start --bootstrap-server "$address" --record "$scratch/trace"
keys 3
ok "view 3 names the quorum's leader" wait_text '; controller 101'
ok '... and its epoch' wait_text 'controller epoch 7'
keys 2
for fault in frozen minority; do
    state kraft "$fault"
    ok "$fault: the console is stale" wait_text "STALE: the controllers don't answer"
    state kraft
    ok '... until the controllers work' poll screen_lacks STALE
done

state kraft frozen
keys 1
ok 'the overview names the controllers that the quorum needs' wait_text 'needs 2 of nodes 101, 102, 103'
state kraft
ok '... and then their roles' wait_text -E 'leader; followers 102, 103 .lag 0, 0s ago'

state kraft no-ticks
forget_requests
poll has_requests quorum 5
ok 'a controller without ticks is no standstill' poll screen_lacks STALE

state kraft voter-lost
keys 1
ok 'a lost controller is unhealthy' wait_text -E 'UNHEALTHY.*controller 103'
ok '... with the next step' screen_has 'Start node 103.'
keys / Deletions Enter
ok '... and no deletion can be queued' screen_has -E 'Deletions +0'
keys Escape
keys 3
ok '... and the brokers view shows its lag and last contact' wait_text -E '103 +lost +lag 40 +last contact 2[0-9]s ago'
keys 2

state kraft shrunk behind-2 # only broker 1 has this ISR, so the console must follow that broker
wait_text '1 under-replicated'
state kraft shrunk behind-2 paused-1
ok 'a broker that is behind makes the console stale' wait_text 'STALE: the brokers lag behind'
forget_requests
poll has_requests metadata 2
ok '... and its older view is not shown' screen_has under-min
state kraft paused-1
ok 'the console goes on with that broker once it has caught up' wait_text 'all in sync'
keys 3
ok '... and the brokers view names the silent one' wait_text 'still listed as up: broker 1'
keys :
answer quit
ended_with 0
console_start replay "$scratch/trace" --speed 0
ok 'the recording plays, also of brokers before Kafka 4.0' poll shows_controller 101
done_testing
