#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# A broker fails to start, because it can't list /config/changes. $1 is the version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"

kafka_up "${1:-2.8.2}" 1 --zk-jvm -Xmx512m
must sandbox stop-broker 1
seq -f $'create\t/config/changes/config_change_%010g\t{}' 100001 260000 | must sandbox zk-batch
sandbox start-broker 1 >"$scratch/start.log" 2>&1 &
ok 'the broker fails on the size of the list' poll grep -rqs 'Packet len.* is out of range' "$BROKER1_DIR"
isolated "$KAFOPS" info --zookeeper "$KAFOPS_ZK" >"$scratch/info.log" 2>&1
tail -n 12 "$scratch/info.log" | diag
ok 'info names the node and its children' grep -q '/config/changes has 160,000 children' "$scratch/info.log"
is '... and suggests no other protocol' "$(grep -c 'another protocol' "$scratch/info.log")" 0
done_testing
