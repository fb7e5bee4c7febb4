#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Up to Kafka 2.7, a Metadata request that names an internal topic creates it. A read-only console
# must not bring back a deleted __consumer_offsets. $1 is the version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

command -v kcat >/dev/null || skip_all 'kcat is not installed'
command -v tmux >/dev/null || skip_all 'tmux is not installed'

readonly topic=__consumer_offsets deletions=8

is_created_by_name() { kcat -L -b "$KAFOPS_BOOTSTRAP" -t "$topic" -X allow.auto.create.topics=false | grep -q 'leader [12]'; }
n_creations() { read_txnlog && grep -cE "create.* /brokers/topics/$topic( |$)" "$scratch/txnlog"; }
is_gone_or_back() { screen_lacks "$topic" || [ "$(n_creations)" -gt "$1" ]; }

kafka_up "${1:-2.5.1}" 2 --set '*:zookeeper.session.timeout.ms=18000' --set '*:offsets.topic.num.partitions=1'
# Above 500 partitions, kafops names a sample of the topics to compare the brokers' caches.
printf '%s\n' 'clicks 255 1' 'orders 255 1' | must sandbox make
console_start --bootstrap-server "$KAFOPS_BOOTSTRAP"
wait_text orders

for ((n = 1; n <= deletions; n++)); do
    poll is_created_by_name
    wait_text "$topic"
    printf 'create\t/admin/delete_topics/%s\t\n' "$topic" | must sandbox zk-batch
    wait_znode "/admin/delete_topics/$topic" absent
    PAUSE=1 poll is_gone_or_back "$n"
    is "after deletion $n, only kcat has created the topic" "$(n_creations)" "$n"
    screen_lacks "$topic" || break
done
done_testing
