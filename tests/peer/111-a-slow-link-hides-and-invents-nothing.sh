#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Metadata of all topics takes most of a second, so a quiet console rests for half a minute.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_with '{kraft: true, link: {bytes_per_second: 100000}, brokers: {"1": {}, "2": {}, "3": {}},
    topics: {
        bulk: {partitions: ([range(2000) | {key: tostring, value: {replicas: [3, 2], size: null}}] | from_entries)},
        orders: {partitions: {"0": {replicas: [1, 2]}}},
        viewed: {partitions: {"0": {replicas: [2, 1]}}}
    }}'
isr_is() { given "{topics: {orders: {partitions: {\"0\": {isr: $1}}}}}"; }

console_start --bootstrap-server "$address" --view brokers
wait_text HEALTHY
isr_is '[1]'
answer ':safe-to-stop 1'
ok 'data from before the question is no reason for SAFE' screen_lacks 'SAFE   You'
ok '... and a new reading follows' wait_text 'WAIT   It'
isr_is null
ok 'a change off the screen ends the rest' wait_text 'SAFE   You'

keys 2 / viewed Enter
given '{brokers: {"3": {up: false}}}'
ok 'a clean stop shows with the new leaders' wait_text '2,000 partitions under-replicated'
keys 9
wait_text -E '[Bb]roker 3'
ok '... and no partition was offline' screen_lacks offline
done_testing
