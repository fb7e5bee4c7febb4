#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The sandbox runs a KRaft cluster of combined nodes. $1 is the Kafka version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

version=${1:-4.4.0}

refuses() { says_once "$1" 1 env LD_PRELOAD= "$top_srcdir/tests/sandbox/sandbox" --dir "$KAFOPS_SANDBOX_DIR" "${@:2}"; }
alive() { perl "$top_srcdir/tests/sandbox/query.pl" brokers "$1" | xargs -n 1 | sort | xargs; }
lists() { [ "$(alive "$1")" = "$2" ]; }
tool_prints() { sandbox kafka "${@:2}" >"$scratch/tool.log" 2>&1 && grep -qE -- "$1" "$scratch/tool.log"; }
is_running() { grep -qs ') [^Z]' "/proc/$1/stat"; }
has_ended() { ! is_running "$1"; }

ok 'a version without ZooKeeper needs --kraft' refuses 'Add --kraft' up --kafka 4.4.0
ok '--kraft refuses an old version' refuses "isn't available with --kraft" up --kraft --kafka 2.8.2
ok '... and an option for ZooKeeper' refuses '--chroot needs ZooKeeper' up --kraft --chroot /kafka
ok '... and more controllers than combined nodes' refuses 'need --separate-controllers' up --kraft --controllers 5
ok 'controllers need --kraft' refuses 'go with --kraft' up --separate-controllers

kraft_up "$version" 3 --set 1:log.retention.hours=11
is "Kafka $version is up with three brokers" "$(alive "$BROKER3_PORT")" '1 2 3'
is 'a broker is also a controller' "$CONTROLLER2_PID" "$BROKER2_PID"
is '--set reaches one node' "$(grep -l retention.hours=11 "$KAFOPS_SANDBOX_DIR"/*/server.properties)" \
    "$BROKER1_DIR/server.properties"
ok 'a verb for ZooKeeper is refused' refuses 'zk-ls needs ZooKeeper' zk-ls /
ok 'an unknown controller is refused' refuses 'The controllers are: 1 2 3' kill-controller 7

ok 'a topic can be created' sandbox make t 2 3
ok '... and reaches all brokers' sandbox sync
ok '... and can be filled' sandbox fill t 300000
ok "Kafka's own tool describes the topic" tool_prints 'ReplicationFactor: *3' topics --describe --topic t
is 'disk shows each replica of a broker' "$(sandbox disk 2 t | sed 's,.*/,,' | sort | xargs)" 't-0 t-1'

sandbox kill-broker 1
ok 'a killed broker is fenced' poll lists "$BROKER2_PORT" '2 3'
ok 'the broker starts again' sandbox start-broker 1
ok '... and is listed again' poll lists "$BROKER2_PORT" '1 2 3'

sandbox fail-dir 3 1
if [ "$version" = 3.3.2 ]; then
    skip 'a log dir fails alone' "Kafka 3.3 doesn't support several log dirs"
else
    ok 'a log dir fails' poll grep -q 'Stopping serving logs in dir .*/d1' "$BROKER3_DIR/broker.log"
    ok '... and the broker still applies changes' eval 'sandbox make u 1 @2 && sandbox sync'
    ok '... and still runs' is_running "$BROKER3_PID"
fi

env_again
ok 'down succeeds' sandbox down
ok '... ends the nodes' has_ended "$BROKER1_PID"
ok '... and deletes the folder' test ! -e "$KAFOPS_SANDBOX_DIR"
done_testing
