#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_with '{
    brokers: {"1": {}, "2": {}, "3": {}},
    settings: {"inter.broker.protocol.version": {value: "2.8"}},
    topics: {orders: {partitions: {"0": {replicas: [1, 2, 3], epoch: 1}}}}
}'
partition() { given "{topics: {orders: {partitions: {\"0\": $1}}}}"; }

console_start --bootstrap-server "$address" --view brokers --record "$scratch/trace"
answer ':safe-to-stop 1'
wait_text 'SAFE   You'
keys q
given '{brokers: {"1": {frozen: true}}}'
partition '{isr: [1]}'
answer ':safe-to-stop 1'
wait_text -E 'SAFE   You|WAIT   It'
ok "a console's first verdict doesn't rest on the controller's frozen cache" screen_lacks 'SAFE   You'
terminals_stop
is 'a recording has the answers that were compared' \
    "$(jq -cs '[.[] | select(.what == "peer metadata").broker] | contains([2, 3])' "$scratch/trace")" true
console_start replay "$scratch/trace" --speed 0 --view overview
ok '... and plays' wait_text '1 under-replicated'
terminals_stop
given '{brokers: {"1": {frozen: false}}}'
partition '{isr: null}'

given '{topics: {pair: {partitions: {"0": {replicas: [1, 3], epoch: 1}, "1": {replicas: [2, 3], epoch: 1}}}}}'
console_start --bootstrap-server "$address" --view overview
wait_text ' HEALTHY'
given '{brokers: {"1": {frozen: true}, "2": {frozen: true}, "3": {up: false}}}'
wait_text "doesn't answer"
given '{brokers: {"3": {up: true}}}'
ok 'a broker that was only out of reach leaves the cluster HEALTHY' wait_text ' HEALTHY   '
given '{brokers: {"3": {up: false}}}'
wait_text "doesn't answer"
inject '{request: "metadata", broker: 3, delay: 1}'
given '{brokers: {"3": {up: true}},
    topics: {pair: {partitions: {"0": {isr: [1], epoch: 2}, "1": {isr: [2], epoch: 2}}}}}'
wait_text -E ' HEALTHY|UNHEALTHY +[12] under-replicated'
ok "... but not if its cache shows a fault that the others hide" screen_lacks ' HEALTHY'
terminals_stop
no_faults
given '{brokers: {"*": {frozen: false}}, topics: {pair: null}}'

given '{brokers: {"1": {frozen: true}, "2": {frozen: true}}}'
partition '{isr: [1, 3], epoch: 2}'
is 'a higher leader epoch outvotes two frozen caches' "$(answer_of '.items[].status' status)" '1 "warning"'
given '{brokers: {"*": {frozen: false}}}'
partition '{isr: null}'

partition '{replicas: [1, 2, 3], isr: [1, 2], adding: [3], removing: [2]}'
given '{brokers: {"1": {frozen: true}}}'
partition '{replicas: [1, 3], isr: null, adding: [], removing: [], epoch: 3}'
is "... and the controller's cache with a move that has ended" "$(answer_of '.items[].status' status)" '0 "ok"'
given '{brokers: {"1": {frozen: false}}}'
partition '{replicas: [1, 2, 3]}'

given '{brokers: {"1": {frozen: true}}}'
given '{topics: {late: {partitions: {"0": {replicas: [2, 3], isr: [2]}}}}}'
is 'a fault counts also in a topic that a frozen cache lacks' \
    "$(answer_of '.items[].status' status)" '1 "warning"'
given '{brokers: {"1": {frozen: false}}, topics: {late: null}}'

request_timed_out=7
inject "{request: \"reassignments\", fail: $request_timed_out}"
is 'a stop is not safe while the controller times out' "$(answer_of .verdict safe-to-stop 2)" '5 "unknown"'
partition '{isr: [1, 2], adding: [3]}'
alone status >"$scratch/answer.log" 2>&1
ok '... and a new replica is no certain fault' warns '1 under-replicated or moving'
done_testing
