#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Without ZooKeeper, a login that sees half of the topics drains a broker. It gets its rights one by one.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

command -v jq >/dev/null || skip_all "jq is not installed"
export XDG_STATE_HOME=$scratch/state
lasting_state "$XDG_STATE_HOME"

# ask ARG...: prints the exit status.
ask()
{
    "$KAFOPS" "$@" --bootstrap-server "$(sed -n 's/^bootstrap.servers=//p' "$login")" --json \
        --command-config "$login" >"$scratch/out" 2>"$scratch/err"
    echo $?
}
said() { grep -q -- "$1" "$scratch/out" || { diag <"$scratch/out"; return 1; }; }
allow() { sandbox kafka acls --bootstrap-server "$KAFOPS_BOOTSTRAP" --add --allow-principal User:nobody "$@" >/dev/null 2>&1; }
check() { ask reassign --reassignment-json-file "$scratch/plan" "$@"; }
checks() { [ "$(check "${@:2}")" = "$1" ]; }
plans() { [ "$(ask plan --drain 1 --output-file "$scratch/plan")" = "$1" ] && grep -q -- "$2" "$scratch/out"; }
configure() { sandbox kafka configs --alter --entity-type "$1" --entity-name "$2" --add-config "$3" >/dev/null 2>&1; }

kafka_up 2.8.2 2 --sasl
login=$KAFOPS_CLIENTS/sasl-nobody.properties
printf '%s 1 @1\n' orders secret | sandbox make
sandbox fill orders 2000000 >/dev/null

allow --topic orders --operation Describe
echo '{"partitions":[{"topic":"orders","partition":0,"replicas":[2]}]}' >"$scratch/plan"
ask_until() { poll eval "check >/dev/null; grep -q -- '$1' \"\$scratch/out\""; }
ask_until moves-unknown
is 'no run starts without the list of reassignments' "$(check)" 3
ok '... and the refusal names the right' said 'needs DESCRIBE on the cluster'
is 'moves is incomplete without it' "$(ask moves)" 5

allow --cluster --operation Alter
ok 'a drain names the replica of the unlisted topic' poll plans 5 "Broker 1 won't be empty. It has 1 replica"
is 'a throttle is refused without the right to read configs' "$(check --throttle 1MB)" 3
ok '... which the refusal names for the broker' said 'DESCRIBE_CONFIGS on the cluster'
ok '... and for the topic' said 'DESCRIBE_CONFIGS on the topic'
check --throttle none >/dev/null
is 'a run without a throttle needs neither' "$(jq '[.findings[] | select(.severity == "error")] | length' "$scratch/out")" 0

allow --cluster --operation AlterConfigs && allow --topic orders --operation AlterConfigs
poll checks 0 --throttle 1MB
is 'the drain misses its goal' "$(check --throttle 1MB --operate --execute --expect-partitions 1)" 5
is '... although its partition is done' "$(jq -r '.items[].state' "$scratch/out")" 'done'
ok '... and says what remains' said 'It has 1 replica of topics that the login may not describe'

configure topics orders 'follower.replication.throttled.replicas=[0:1,0:2]'
configure brokers 1 follower.replication.throttled.rate=5000000
configure brokers 2 follower.replication.throttled.rate=5000000
wait_config 1 brokers/1 follower.replication.throttled.rate
wait_config 2 brokers/2 follower.replication.throttled.rate
install -m 600 <(printf '[profile now]\nleftover-minutes = 0\n') "$scratch/config"
ask throttles --config "$scratch/config" --cluster now --clear-leftover --operate --execute >/dev/null
is 'a rate that an unlisted topic may use is not leftover' \
    "$(jq -r '[.items[] | select(.action == "removed") | .name] | sort | join(" ")' "$scratch/out")" '2 orders'
done_testing
