#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# On a narrow link, the list of moves arrives before the first Metadata. So each topic looks new.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_with '{kraft: true, brokers: {"1": {}, "2": {}, "3": {}},
    topics: {orders: {partitions: {"0": {replicas: [1, 2], isr: [1]}}}}}'
inject '{request: "metadata", delay: 1}'
alone status --timeout 30s >"$scratch/answer.log" 2>&1
ok 'status names the broker that is out of sync' warns 'Broker 2 .*is out of sync'
done_testing
