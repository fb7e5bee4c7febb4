#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# In ZooKeeper mode, the controller's own cache is frozen, and the other brokers show a shrunk ISR.
# The cluster has four times as many partitions as the sample that kafops usually compares.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_with '{
    brokers: {"1": {}, "2": {}, "3": {}},
    settings: ({"log.retention.hours": "168", "log.retention.bytes": "-1", "log.cleanup.policy": "delete",
        "min.insync.replicas": "1", "inter.broker.protocol.version": "2.8"} | map_values({value: .})),
    topics: ([range(20) | {key: "t\(10 + .)", value: {partitions:
        ([range(100) | {key: tostring, value: {replicas: [2, 3]}}] | from_entries)}}] | from_entries)
}'
answer_at_once
read -r -a ports <"$scratch/ports"
isr() { given "{topics: {$1: {partitions: {\"7\": {isr: $2}}}}}"; }
# verdict_from N: with broker N as the bootstrap server.
verdict_from() { address=127.0.0.1:${ports[$1 - 1]} answer_of .verdict safe-to-stop 2; }

is 'a healthy cluster is safe' "$(verdict_from 1) $(verdict_from 3)" '0 "safe" 0 "safe"'
console_start --bootstrap-server "$address" --view overview
wait_text HEALTHY

given '{brokers: {"1": {frozen: true}}}'
for topic in t10 t11 t12; do
    isr $topic '[2]'
    is "the last in-sync replica of $topic can't stop" "$(verdict_from 1)" '3 "wait"'
    isr $topic null
done
isr t13 '[2]'
ok 'a console that only watches finds that ISR too' wait_text '1 under-replicated'
terminals_stop

# All brokers show the first fault, so the sample has that topic.
isr t13 null
given '{brokers: {"1": {frozen: false}}}'
isr t11 '[3]'
given '{brokers: {"1": {frozen: true}}}'
isr t12 '[2]'
is 'an older fault hides no newer one' "$(verdict_from 1) $(verdict_from 3)" '3 "wait" 3 "wait"'

given '{brokers: {"1": {frozen: false}, "2": {frozen: true}}}'
isr t11 null
isr t12 null
is "one peer's old cache raises no alarm" "$(answer_of '.items[].status' status)" '0 "ok"'

# The answers are the same as before, but now broker 2 is right.
given '{brokers: {"2": {frozen: false}}}'
given '{brokers: {"1": {frozen: true}, "3": {frozen: true}}}'
isr t12 '[2]'
is 'two old caches permit no stop' "$(answer_of .verdict safe-to-stop 2 --timeout 3s)" '5 "unknown"'
ok '... and the answer says why' warns 'Broker 2 disagrees with the other brokers: it reports more replicas'
done_testing
