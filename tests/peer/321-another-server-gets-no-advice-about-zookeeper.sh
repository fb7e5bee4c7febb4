#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# These brokers answer as kfake and tansu do: they have requests of Kafka 4, but no quorum.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

verdict() { answer_of .verdict safe-to-stop "$@"; }
names_zookeeper() { alone "$@" 2>&1 | grep -ciE 'zookeeper|Kafka 2\.7'; }

brokers_with '{
    apis: {produce: [3, 13]},
    lists_all_as_moves: true,
    brokers: {"1": {}, "2": {}, "3": {}},
    topics: {orders: {partitions: {"0": {replicas: [1, 2, 3], idle_seconds: 600}}}, single: {partitions: {"0": {replicas: [2]}}}}
}'
is 'a listed partition with nothing to add or remove blocks no deletion' \
    "$(answer_of '.items[].action' delete --topic orders)" '0 "would-delete"'

is 'a stop that takes a partition offline is never safe' "$(verdict 2)" '3 "never"'
is "an ISR that the server may not keep doesn't make a stop safe" "$(verdict 1)" '5 "unknown"'
ok '... and the answer says why' grep -q "isn't Apache Kafka" <(alone safe-to-stop 1 2>&1)
is '... without advice about ZooKeeper' "$(names_zookeeper safe-to-stop 1)" 0
given '{topics: {pair: {partitions: {"0": {replicas: [1, 3]}}}}, brokers: {"3": {up: false}}}'
is 'an outage that a stopped broker causes is certain too' "$(verdict 1)" '3 "wait"'
given '{topics: {pair: null}, brokers: {"3": {up: true}}}'
is 'a healthy server is OK' "$(answer_of '.items[].status' status)" '0 "ok"'
is '... and its status says nothing about ZooKeeper' "$(names_zookeeper status --output nagios)" 0

inject '{request: "dirs", fail: 31}'
inject '{request: "configs", fail: 29}'
is 'the outage is still certain without log dirs and settings' "$(verdict 2)" '3 "never"'
is '... and no option is offered that would not help' "$(alone safe-to-stop 1 2>&1 | grep -c -- --accept)" 0
no_faults
given '{names_controller: false}'
is 'a server without a controller gets no advice about ZooKeeper' "$(names_zookeeper status)" 0
given '{names_controller: true}'

given '{apis: {offsets: null}, groups: {billing: {offsets: {orders: {"0": 40}}}}}'
ok "a request that the server lacks isn't blamed on a silent leader" grep -q "ListOffsets.*support" <(alone groups 2>&1)
given '{apis: {offsets: [0, 2]}, groups: {billing: null}}'

given '{apis: {produce: null}, id: "redpanda.5f3a9c1e-77"}'
is "Redpanda's id shows the same" "$(verdict 2) $(verdict 1) $(names_zookeeper safe-to-stop 1)" '3 "never" 5 "unknown" 0'
given '{id: "scripted"}'
is 'an old Kafka still gets that advice' "$(verdict 1) $(names_zookeeper safe-to-stop 1 | sed 's/[1-9]/yes/')" '5 "unknown" yes'
done_testing
