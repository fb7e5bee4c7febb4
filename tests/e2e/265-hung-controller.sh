#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# With ZooKeeper, only the list of moves shows that the controller works. The brokers are scripted.

# shellcheck source=../peer/lib.sh
. "$(dirname "$0")/../peer/lib.sh"

zk_up
brokers_with '{
    apis: {metadata: [0, 7]},
    brokers: {"1": {}, "2": {}},
    topics: {orders: {partitions: {"0": {replicas: [1, 2]}}}}
}'
state_node=/brokers/topics/orders/partitions/0/state
state_at() { echo "{\"controller_epoch\":1,\"leader\":1,\"version\":1,\"leader_epoch\":$1,\"isr\":[1,2]}"; }
registration='{"host":"127.0.0.1","port":1,"jmx_port":-1,"version":1}'
printf 'create-r\t%s\t%s\n' /cluster/id '{"version":"1","id":"scripted"}' /controller_epoch 1 \
    /brokers/ids/1 "$registration" /brokers/ids/2 "$registration" /config/topics '' \
    /brokers/topics/orders '{"version":1,"partitions":{"0":[1,2]}}' "$state_node" "$(state_at 0)" >"$scratch/nodes"
printf 'create-e\t/controller\t{"version":1,"brokerid":1}\n' >>"$scratch/nodes"
sandbox zk-hold controller "$scratch/nodes" >/dev/null

kinds() { answer_of '[.items[].findings[].kind]' status --zookeeper "$KAFOPS_ZK" "$@"; }
verdict() { answer_of .verdict safe-to-stop 2 --zookeeper "$KAFOPS_ZK" "$@"; }

is 'with a working controller, a stop is safe' "$(kinds) $(verdict)" '0 [] 0 "safe"'
inject '{request: "reassignments", fail: 31}'
is 'if the login may not probe it, a stop is unknown' "$(kinds) $(verdict)" '0 ["unchecked"] 5 "unknown"'
is '... unless that is accepted' "$(verdict --accept unchecked:controller)" '0 "safe"'
no_faults

console_start --zookeeper "$KAFOPS_ZK" --bootstrap-server "$address" --view overview
wait_text HEALTHY
inject '{request: "reassignments", hold: true}'
is 'a controller that hangs is critical' "$(kinds --timeout 4s)" '2 ["no-controller"]'
is '... and no stop is safe' "$(verdict)" '5 "unknown"'
ok '... before its restart' warns 'restart broker 1'
ok 'a console names it' wait_text 'it hangs on broker 1'
keys q

forget_requests
kinds >"$scratch/busy" &
poll has_requests reassignments 1
printf 'set\t%s\t%s\n' "$state_node" "$(state_at 1)" | sandbox zk-batch
wait $!
is 'a controller that changes partitions is only busy' "$(cat "$scratch/busy")" '0 []'

forget_requests
kinds >"$scratch/hung" &
poll has_requests reassignments 1
printf 'create-r\t/brokers/topics/new\t{"version":1,"partitions":{"0":[1,2]}}\n' | sandbox zk-batch
wait $!
ok 'a new topic without a leader is no work of the controller' grep -q no-controller "$scratch/hung"

no_faults
inject '{request: "reassignments", delay: 86400, times: 1}'
console_start --zookeeper "$KAFOPS_ZK" --bootstrap-server "$address" --view overview
wait_text 'no working controller'
forget_requests
printf 'delete\t/controller\ncreate-e\t/controller\t{"version":1,"brokerid":1}\n' >"$scratch/election"
sandbox zk-hold successor "$scratch/election" >/dev/null
# Without an election, the probe is repeated after a minute too.
WAIT=30 ok 'a controller that has lost a probe gets another one when it is elected again' \
    poll has_requests reassignments 1
ok '... which ends the alarm' wait_gone 'no working controller'
keys q

inject '{request: "reassignments", delay: 86400, times: 1}'
console_start --bootstrap-server "$address" --view overview
wait_text 'no working controller'
forget_requests
WAIT=90 ok 'without ZooKeeper, a lost probe is repeated after a minute, which ends the alarm' wait_gone 'no working controller'
done_testing
