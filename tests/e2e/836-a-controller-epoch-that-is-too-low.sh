#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# After /controller_epoch was deleted, the controller elects no leader for older state nodes
# (KAFKA-20488). kafops reports that before a stop, and its repair works as printed.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

command -v tmux >/dev/null || skip_all "tmux is not installed"

# exit_status ARG...: also writes the output to answer.log.
exit_status()
{
    isolated "$KAFOPS" "$@" --zookeeper "$KAFOPS_ZK" </dev/null >"$scratch/answer.log" 2>&1
    echo $?
}
says() { grep -q -- "$1" "$scratch/answer.log"; }
exits_with() { [ "$(exit_status "${@:2}")" = "$1" ]; }
leaderless() { sandbox kafka topics --describe --unavailable-partitions | grep -c 'Topic: parts'; }
has_controller() { sandbox controller >/dev/null; }
zookeeper-shell() { sandbox zk-shell "$@"; }

kafka_up "${1:-3.9.1}" 2
for _ in 1 2 3 4; do must sandbox move-controller; done
must sandbox make parts 4 2
ok 'elections alone leave the cluster healthy' poll exits_with 0 status

must sandbox kill-broker 1
must sandbox kill-broker 2
poll znode_holds /controller absent
printf 'delete\t/controller_epoch\n' | must sandbox zk-batch
must sandbox start-broker 1
must sandbox start-broker 2
poll has_controller
is 'a state node with a higher epoch is critical' "$(exit_status status)" 2
ok '... by this name' says 'UNHEALTHY .*controller epoch too low'
is '... and no broker is safe to stop' "$(exit_status safe-to-stop 2)" 5
ok '... for this reason' says 'controller epoch too low'

stopped=$(date +%s)
must sandbox stop-broker 2
exit_status status >/dev/null
since=$(sed -nE 's/.*Broker 2 is down since ([0-9:]{8}).*/\1/p' "$scratch/answer.log")
delay=$((($(date -u -d "${since:?}" +%s) - stopped + 86400) % 86400)) # also across midnight
ok 'an old state node does not date a stop' test "$delay" -lt 3600
must sandbox start-broker 2

console_start 160x50 --zookeeper "$KAFOPS_ZK" --view overview
wait_text 'controller epoch too low'
keys Enter
ok 'the console shows the repair' wait_text 'set /controller_epoch'
screen | diag
screen | grep -o 'zookeeper-shell .*' >"$scratch/repair"
# shellcheck source=/dev/null
. "$scratch/repair" 2>&1 </dev/null | diag
keys 1
ok 'after the repair, the console is healthy' wait_text -E '(^| )HEALTHY'
ok '... and so is the status' poll exits_with 0 status
ok '... and a broker is safe to stop' poll exits_with 0 safe-to-stop 2
must sandbox stop-broker 2
is '... and its stop leaves each partition a leader' "$(leaderless)" 0
done_testing
