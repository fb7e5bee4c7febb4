#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
cd "$scratch" || exit

runs=$XDG_STATE_HOME/kafops/runs/scripted
has_done() { [ "$(jq '[.partitions[] | select(.state == "done")] | length' "$runs"/*.json)" = "$1" ]; }

brokers_with '{kraft: true, ends_moves: false, brokers: {"1": {}, "2": {}, "3": {}},
    topics: {first: {partitions: {"0": {size: 50000000}}}, second: {partitions: {"0": {size: 50000000}}}}}'
jq -n '{partitions: [{topic: "first", partition: 0, replicas: [3]}, {topic: "second", partition: 0, replicas: [2]}]}' >plan.json
must alone reassign --reassignment-json-file plan.json --throttle 1MB --parallel 1 --detach \
    --operate --execute --expect-partitions 2
poll has_requests 'change order first=' 1

given '{brokers: {"2": {up: false}}}'
ok 'a detached run notes a broker that dies' poll grep -qiE 'broker 2 is down' "$runs"/*.json
given '{topics: {first: {partitions: {"0": {replicas: [3], isr: [3], adding: [], removing: []}}}}}'
poll has_done 1
console_start KAFOPS_VIEW= --operate --bootstrap-server "$address"
ok '... and waits' wait_text -E 'WAITING .*1 of 2 done'
terminals_stop
is '... and starts no other partition' "$(requests 'change order second=')" 0
given '{brokers: {"2": {up: true}}}'
ok '... until the broker is back' poll has_requests 'change order second=' 1
done_testing
