#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# After a migration to KRaft, ZooKeeper keeps an old copy of the cluster. kafops doesn't show it.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

command -v tmux >/dev/null || skip_all "tmux is not installed"

topics() { isolated "$KAFOPS" topics --zookeeper "$KAFOPS_ZK" --output tsv "$@" 2>"$scratch/topics.log"; }

zk_up
printf 'create-r\t%s\t%s\n' \
    /cluster/id '{"version":"1","id":"migrated"}' \
    /controller '{"version":2,"brokerid":3000,"timestamp":"1700000000000","kraftControllerEpoch":5}' \
    /migration '{"version":0,"kraft_controller_id":3000,"kraft_controller_epoch":5,"kraft_metadata_offset":12,"kraft_metadata_epoch":5}' \
    /brokers/ids/1 '{"version":4,"endpoints":[],"listener_security_protocol_map":{},"host":null,"port":-1,"jmx_port":-1,"timestamp":"1700000000000"}' \
    /brokers/topics/orders '{"version":2,"partitions":{"0":[1]}}' | sandbox zk-batch

ok 'the tree is shown while a broker is registered' grep -q '^orders' <(topics --from zookeeper)
console_start --zookeeper "$KAFOPS_ZK"
ok '... also in the console' wait_text orders

printf 'delete\t/brokers/ids/1\n' | sandbox zk-batch
ok 'after the last broker, the console names the way' wait_text 'with --bootstrap-server'
ok '... in place of the old topics' screen_lacks orders
ok 'a command fails, and names the way' says_once 'with --bootstrap-server' 5 "$KAFOPS" topics --zookeeper "$KAFOPS_ZK"

: >"$scratch/state"
LD_PRELOAD='' "$top_srcdir/tests/peer/cluster.py" "$scratch" 1 >"$scratch/cluster.log" 2>&1 &
at_exit "kill $!"
poll test -s "$scratch/address"
printf 'set\t/cluster/id\t{"version":"1","id":"scripted"}\n' | sandbox zk-batch
is '... also if the brokers answer' "$(MAY_EXIT=5 topics --bootstrap-server "$(cat "$scratch/address")" | tail -n +2)" ''
ok '... for the same reason' grep -q 'moved to KRaft' "$scratch/topics.log"
done_testing
