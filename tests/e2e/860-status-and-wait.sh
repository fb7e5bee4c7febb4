#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# kafops status goes 0, 2, 0 as the broker with the only replica of a partition dies and returns, and
# kafops wait follows that, a deletion and a run. $1 is the version; from 4.0 on, the mode is KRaft.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=../lib/monitoring.sh
. "$top_srcdir/tests/lib/monitoring.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"

cd "$scratch" || exit
version=${1:-2.8.2}

alone() { isolated "$KAFOPS" "$@" --bootstrap-server "$KAFOPS_BOOTSTRAP" --timeout 60s </dev/null; }

# figures COMMAND: the exit statuses of both formats, and what their parsers read.
figures()
{
    "$1" status --output nagios >nagios.log 2>status.log
    printf '%s ' $? "$(plugin_values <nagios.log | value_of offline)"
    "$1" status --output prometheus >prometheus.log 2>status.log
    printf '%s' $?
    for name in kafops_status kafops_findings/offline kafops_brokers/down kafops_partitions; do
        printf ' %s' "$(prometheus_values <prometheus.log | value_of "$name")"
    done
}

# shellcheck disable=SC2154  # lib/cluster.sh sets long_sessions
if [[ $version = 4.* ]]; then kraft_up "$version" 3; else kafka_up "$version" 3 "${long_sessions[@]}"; fi
printf '%s\n' 'single 1 @3' 'orders 4 3' 'old 1 @1,3' 'logs 2 @1' | must sandbox make
must sandbox fill logs 6000000

ok 'a new cluster becomes healthy' exits_with 0 wait --until healthy --for 60
is 'status is 0' "$(figures batch)" '0 0 0 0 0 0 8'
is '... also through the brokers alone' "$(figures alone)" '0 0 0 0 0 0 8'

kill -KILL "$BROKER3_PID"
ok 'status is 2 at once when a broker dies' exits_with 2 status
ok '... and soon counts the offline partition' poll prints '2 1 2 2 1 1 8' figures batch
ok '... also through the brokers alone' poll prints '2 1 2 2 1 1 8' figures alone
batch status >text.log 2>status.log
diag <text.log
ok 'the text names the topic' grep -qx ' *1 offline: single' text.log
ok 'wait ends with 4 meanwhile' exits_with 4 wait --until healthy --for 1
ok 'a topic that exists is not deleted' exits_with 4 wait --until deleted --topic old --for 1
must sandbox kafka topics --delete --topic old
if [ -n "${KAFOPS_ZK:-}" ]; then
    ok 'a deletion waits for the broker' exits_with 4 wait --until deleted --for 2
    ok '... and wait says so' grep -q 'old: .*broker 3' batch.log
fi

batch wait --until healthy --for 120 >waiter.log 2>&1 &
waiter=$!
must sandbox start-broker 3
wait "$waiter"
is 'wait returns when the broker is back' $? 0
diag <waiter.log
ok 'the deletion ends' exits_with 0 wait --until deleted --topic old --for 60
batch status >text.log 2>status.log
diag <text.log
[ -z "${KAFOPS_ZK:-}" ] || ok 'the text shows what happened' grep -qE 'broker-up +3' text.log
is 'status is 0 again' "$(figures batch)" '0 0 0 0 0 0 7'
is '... also through the brokers alone' "$(figures alone)" '0 0 0 0 0 0 7'

echo '{"partitions":[{"topic":"logs","partition":0,"replicas":[2]},{"topic":"logs","partition":1,"replicas":[2]}]}' >plan
batch reassign --reassignment-json-file plan --throttle 500KB --parallel 1 --operate --execute \
    --expect-partitions 2 >run.log 2>&1 &
run=$!
poll prints logs items 'select(.moving) | .topic' topics
ok 'the move of another topic is no reason to wait' exits_with 0 wait --until moved --topic orders --for 60
ok 'wait follows a run through all its batches' exits_with 0 wait --until moved --for 120
diag <batch.log
ok '... to its end' exits_with 0 reassign --verify --reassignment-json-file plan
ok '... and --run reports its result' exits_with 0 wait --until moved --run "$(items .run reassign --runs)" --for 60
wait "$run"

# tells_incident COMMAND...: it prints both causes, their effects and their steps in order, and cuts no line.
# Kafka 4.4.0 keeps the leader of a replica that has just moved into the failed log dir.
tells_incident()
{
    "$@" 2>/dev/null | tr -s ' \n' ' ' >incident.log
    ! grep -q '…' incident.log &&
        grep -qE 'Broker 3 [^ ]* ?is down.* 1 offline' incident.log &&
        grep -qE 'of broker 2 is offline.* [0-9]+ (offline|with an unusable leader)' incident.log &&
        grep -qE '1\. Start broker 3.* Repair the disk of broker 2, and keep its data.* restart broker 2' incident.log
}

if [ -n "${KAFOPS_ZK:-}" ]; then cluster=(--zookeeper "$KAFOPS_ZK"); else cluster=(--bootstrap-server "$KAFOPS_BOOTSTRAP"); fi
console_start 80x24 KAFOPS_VIEW=overview "${cluster[@]}"
dir=$(alone dirs --replicas --topic logs --json | jq -r '[.items[] | select(.broker == 2)][0].log_dir')
must sandbox fail-dir 2 "${dir: -1}"
must sandbox kill-broker 3
ok 'one screen tells a dead broker and a failed log dir' poll tells_incident screen
show_screen
ok '... and so does status' poll tells_incident batch status
ok '... with the topics' grep -qE '1 offline: single .*(offline|unusable leader): logs|: logs.*1 offline: single' incident.log
done_testing
