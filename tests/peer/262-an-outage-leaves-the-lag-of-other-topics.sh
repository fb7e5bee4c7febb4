#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

lags() { answer_of '[.items[] | [.topic, .lag]]' groups --group billing --partitions; }

brokers_with '{
    brokers: {"1": {}, "2": {}, "3": {}},
    topics: {
        orders: {partitions: {"0": {replicas: [1, 2], end: 100}}},
        payments: {partitions: {"0": {replicas: [3], end: 500}}},
        __consumer_offsets: {partitions: {"0": {replicas: [2, 1]}}}
    },
    groups: {billing: {offsets: {orders: {"0": 40}, payments: {"0": 470}}}}
}'
is 'the cluster is healthy' "$(answer_of '.items[].status' status)" '0 "ok"'
is 'a group has a lag on each topic' "$(lags)" '0 [["orders",60],["payments",30]]'

given '{brokers: {"3": {up: false}}}'
is 'an offline partition is critical' "$(answer_of '.items[].status' status)" '2 "critical"'
is '... and only its lag is unknown' "$(lags)" '5 [["orders",60],["payments",null]]'

inject '{request: "commits", broker: 2, fail: 14}'
is 'a coordinator that is loading leaves no lag' "$(answer_of '[.items[].lag]' groups)" '5 [null]'
no_faults
inject '{request: "offsets", drop: true}'
is '... nor does a leader that closes the connection' \
    "$(answer_of '[.items[].lag | numbers]' groups --group billing --partitions --timeout 5s)" '5 []'
no_faults
inject '{request: "offsets", delay: 0.3}'
is 'a slow leader still gives the lag' "$(lags)" '5 [["orders",60],["payments",null]]'
no_faults

given '{brokers: {"2": {up: false}}}'
is 'the next coordinator has the same commits' "$(lags)" '5 [["orders",60],["payments",null]]'

console_start --bootstrap-server "$address" --view groups
wait_text billing
given '{brokers: {"*": {up: true}}}'
ok 'after the outage, the console shows the whole lag' wait_text -E 'billing .* 90 '
done_testing
