#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

partition() { echo "{topics: {orders: {partitions: {\"0\": {$1}}}}}"; }

# status_across FIRST SECOND: the partition has these fields in the two readings.
# In ZooKeeper mode, kafops requests the list of moves only after other brokers have confirmed the first Metadata.
last_of_reading='request: "reassignments"'
status_across()
{
    no_faults
    given "$(partition "replicas: [1, 2, 3], epoch: 5, leader: null, $1")"
    inject "{$last_of_reading, times: 1, then: $(partition "isr: null, leader: null, $2")}"
    answer_of .items[].status status --timeout 60
}

brokers_with '{brokers: {"1": {}, "2": {}, "3": {}}, topics: {orders: {partitions: {"0": {}}}}}'
is 'a follower that returns was a fault' "$(status_across 'isr: [1, 2]' 'epoch: 5')" '1 "warning"'
is 'so was a partition without a leader' "$(status_across 'isr: null, leader: -1' 'epoch: 6')" '2 "critical"'
is '... unless it was new' "$(status_across 'isr: null, leader: -1, epoch: 0' 'epoch: 0')" '0 "ok"'
is 'a replica that a move removes is no fault' "$(status_across 'isr: [1, 2]' 'replicas: [1, 2]')" '0 "ok"'
is '... nor one that a move adds' "$(status_across 'isr: [1, 2]' 'epoch: 6')" '0 "ok"'
no_faults
given '{brokers: {"4": {up: false}}, topics: {orders: {partitions: {
    "0": {replicas: [1, 2, 3], isr: [1, 2]}, "1": {replicas: [1, 4]}}}}}'
inject "{request: \"reassignments\", times: 1, then: $(partition 'replicas: [1, 3], isr: null')}"
is '... also while another broker is down' "$(alone status 2>&1 | grep -o 'Broker [0-9]')" 'Broker 4'
given '{kraft: true, brokers: {"4": null}, topics: {orders: {partitions: {"1": null}}}}'
# On KRaft, the list can overtake Metadata.
last_of_reading='request: "metadata", executed: true'
is '... which raises no epoch on KRaft' "$(status_across 'isr: [1, 2]' 'epoch: 5')" '0 "ok"'
given '{topics: {orders: {configs: {"min.insync.replicas": "2"}}}}'
is 'under min ISR always counts' "$(status_across 'isr: [1]' 'epoch: 5')" '2 "critical"'
done_testing
