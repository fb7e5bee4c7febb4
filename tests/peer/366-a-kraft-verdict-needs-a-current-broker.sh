#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# On KRaft, a broker that lacks records gives no SAFE, and a current one always does.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

verdict() { answer_of .verdict safe-to-stop 2 "$@"; }
level() { answer_of '.items[].status' status; }
# set_isr LIST: the cluster takes new data with its next request.
set_isr() { given "{topics: {orders: {partitions: {\"0\": {isr: $1}}}}}" && alone topics >/dev/null 2>&1; }

brokers_with '{
    kraft: true,
    brokers: {"1": {}, "2": {}, "3": {}},
    topics: {orders: {partitions: {"0": {replicas: [2, 3, 1]}}}}
}'

inject '{request: "quorum", fail: 6, times: 1}'
is 'one failed query of the quorum is no alarm while the offsets rise' "$(level)" '0 "ok"'
no_faults

given '{quorum: {records_per_tick: 1500}}'
is 'a cluster with 3,000 records a second gets its verdict' "$(verdict)" '0 "safe"'
given '{quorum: {records_per_tick: 1}}'

inject '{request: "quorum", fail: 31}'
given '{brokers: {"1": {lag: 600}}}'
set_isr '[2]'
given '{quorum: {records_per_tick: 100}}'
is 'without the right to query the quorum, another broker shows that the first one lags' \
    "$(verdict --accept unchecked:controller)" '3 "wait"'
is '... also to status' "$(level)" '1 "warning"'
no_faults

given '{quorum: {records_per_tick: 1, ticks: false}, brokers: {"1": {lag: 0}}}'
set_isr '[2, 3, 1]'
is 'a cluster without ticks gets its verdict' "$(verdict)" '0 "safe"'
given '{brokers: {"*": {frozen: true}}}'
set_isr '[2]'
is '... but none from brokers that lack one record' "$(verdict)" '5 "unknown"'
done_testing
