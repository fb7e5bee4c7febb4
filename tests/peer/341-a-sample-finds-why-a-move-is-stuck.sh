#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

# shellcheck disable=SC2016  # variables of jq
brokers_with '
    def copy($to; $size): {partitions: {"0": {replicas: [$to, 1], isr: [1], adding: [$to], removing: [1],
        size: 100000000, logs: {"\($to)": {size: $size}}}}};
    def throttled($list): {configs: {"follower.replication.throttled.replicas": $list}};
    {kraft: true, ends_moves: false,
     brokers: {"1": {}, "3": {},
        "2": {settings: {"follower.replication.throttled.rate": {value: "10", source: 2}}}},
     topics: {
        complete: copy(3; 100000000),
        starved: (copy(2; 1000) + throttled("0:2")),
        bystander: ({partitions: {"0": {replicas: [1, 2]}}} + throttled("*"))}}'

alone moves --sample 40s >"$scratch/answer.log" 2>&1
ok 'on KRaft, a complete copy outside the ISR is no old copy' warns "^complete .* 3 isn't in the ISR"
ok 'the throttle list of a topic that does not move is found' warns '^starved .* rate is shared on 2'
done_testing
