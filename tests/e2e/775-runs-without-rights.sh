#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# `kafops reassign` doesn't report success, or wait, when the brokers refuse its user.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

export XDG_STATE_HOME=$scratch/state
lasting_state "$XDG_STATE_HOME"

# reassign LOGIN ARG...: prints the exit status.
reassign()
{
    "$KAFOPS" reassign --zookeeper "$KAFOPS_ZK" --operate --execute \
        --command-config "$KAFOPS_CLIENTS/sasl-$1.properties" "${@:2}" >"$scratch/out" 2>&1
    echo $?
}
start() { reassign "$1" --reassignment-json-file "$scratch/plan" --expect-partitions 1 "${@:2}"; }
said() { grep -q -- "$1" "$scratch/out" || { diag <"$scratch/out"; return 1; }; }

# Each fetch of 1 MB takes 0.2 s. So the copy outlasts a broker that applies its throttle late.
kafka_up 2.8.2 2 --sasl --set '*:replica.fetch.min.bytes=9000000' --set '*:replica.fetch.wait.max.ms=200'
echo 'orders 1 @1' | sandbox make
sandbox fill orders 40000000 >/dev/null
echo '{"partitions":[{"topic":"orders","partition":0,"replicas":[2]}]}' >"$scratch/plan"

is 'a wrong password starts no run' "$(start wrong-password --for 5)" 3
ok 'and the message has the reason' said 'refused the login'
is 'the right password starts the run' "$(start plain --throttle 20kB --no-wait)" 0
run=$(sed -n 's/.*Run \(.*\) is saved in.*/\1/p' "$scratch/out")

is 'a pause that a broker refuses fails' "$(reassign watcher --control "$run" --pause)" 5
ok 'and the message says that the copies continue' said 'continue at their previous rate'
is 'a pause that the brokers accept succeeds' "$(reassign plain --control "$run" --pause)" 0

is 'a refused cancel fails, and does not wait for the move' \
    "$(reassign watcher --cancel --expect-partitions 1 --for 30)" 5
ok 'and the message says what to do' said 'repeat this command'

echo damaged >"$(echo "$XDG_STATE_HOME"/kafops/runs/*)/other.json"
is 'the repeated cancel succeeds' "$(reassign plain --cancel --expect-partitions 1)" 0
ok 'and warns about a run file that it has ignored' said "ignores run other"
is 'no throttle remains' "$("$KAFOPS" throttles --zookeeper "$KAFOPS_ZK" 2>&1)" \
    'kafops: no throttle is set'
done_testing
