#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Disagreements about whom to ask, on real brokers of the Kafka version in $1: the servers given to the console are of another
# cluster, and brokers go on naming a controller that /controller names no longer.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
version=${1:-2.8.2}
# shellcheck source=told.sh
. "$(dirname "$0")/told.sh"

# The other cluster lives as long as this test, in a folder of its own.
other() { KAFOPS_SANDBOX_DIR=$scratch/other sandbox "$@"; }
lists_topic() { [[ $(kcat -L -b "127.0.0.1:$1") == *'topic "pay"'* ]]; }
need_kafka "$version"
at_exit 'other down >/dev/null 2>&1'
other up --kafka "$version" --brokers 1 >"$scratch/other.env" 2>"$scratch/other.log" || { diag <"$scratch/other.log"; bail_out "the other cluster didn't start"; }
kafka_up "$version" 2 "${pausable[@]}"
theirs=$(sed -n 's/^KAFOPS_BOOTSTRAP=//p' "$scratch/other.env")
console_start --zookeeper "$KAFOPS_ZK" --bootstrap-server "$theirs"
ok 'brokers of another cluster are told' expect_truths 'brokers of another cluster: /cluster/id'
ok 'and what mends it' opens 'Start kafops with the bootstrap servers of the cluster that uses this ZooKeeper'
console_start --zookeeper "$KAFOPS_ZK" --bootstrap-server "$KAFOPS_BOOTSTRAP" --record "$scratch/trace"
ok 'with those of the cluster nothing disagrees' expect_truths

# A session that takes the node and does nothing stands for a controller that hangs right after its election.
controller=$(sandbox controller)
sandbox make pay 1 "@$controller,$((3 - controller))"
# A follower that hasn't heard of the topic when the controller resigns would leave the ISR.
echo replicated | must kcat -P -b "$KAFOPS_BOOTSTRAP" -t pay -X acks=all
poll lists_topic "$BROKER1_PORT"
poll lists_topic "$BROKER2_PORT"
printf 'delete\t/controller\ncreate-e\t/controller\t{"version":1,"brokerid":%d,"timestamp":"1700000000000"}\n' $((3 - controller)) >"$scratch/taken"
sandbox pause-broker 1
sandbox pause-broker 2
sandbox zk-hold taken "$scratch/taken" >/dev/null
sandbox resume-broker 1
sandbox resume-broker 2
ok 'brokers that know another controller are told' expect_truths 'another controller in metadata: /controller'
ok 'and what mends it' opens "names broker $((3 - controller)); metadata" 'usually ends within a second of an election' 'move the controller: press a'
# Now that broker is gone which was the controller, and nothing elects a leader for what it led.
sandbox kill-broker "$controller"
ok 'when partitions stay without a leader, too, no controller works' expect_truths 'no working controller: /controller'
ok 'and the controller can be moved from there' opens 'Move the controller: press a' ':move-controller'
sandbox zk-release taken
ok 'it goes with the next election' expect_truths
done_testing
