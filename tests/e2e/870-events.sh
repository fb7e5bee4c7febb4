#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The events tell an incident in order, as the controller's log has it, and a kafops that starts
# afterwards tells what its sources remember. $1 is the version; from 4.0 on, the mode is KRaft.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"

cd "$scratch" || exit
harness_env+=(KAFOPS_RUNS_DIR="$scratch/runs")
version=${1:-3.9.1}
recorders=()

# record NAME OPTION...: starts a recorder with its own state folder, which prints to NAME.out.
record()
{
    env -i "${harness_env[@]}" XDG_STATE_HOME="$scratch/$1" "$KAFOPS" events --watch --partitions "${@:2}" \
        >"$1.out" 2>"$1.log" </dev/null &
    recorders+=($!)
    at_exit "kill $! 2>/dev/null"
    poll test -s "$1.out"
}

# story NAME: prints "kind subject" for each event. A large ISR can change in several events.
story() { jq -r 'select(.event and .cause == null) | "\(.event) \(.broker // .topic // "-")"' "$1.out" | uniq; }
has_told() { [ "$(story "$1" | grep -cx "$2")" -ge "${3:-1}" ]; }
# told EVENT [COUNT]: waits until each recorder has printed the event that often.
told() { for name in "${names[@]}"; do poll has_told "$name" "$@"; done; }

# afterwards NAME OPTION...: the reconstructed events since $ended, by the state folder NAME.
afterwards()
{
    isolated env XDG_STATE_HOME="$scratch/$1" "$KAFOPS" events --since "$ended" "${@:2}" </dev/null |
        tee "$1.afterwards" | diag
}
found() { grep -qE " $2 +$3.*\(reconstructed${4:-\)}" "$1.afterwards"; }

controller_log()
{
    if [ -n "${KAFOPS_ZK:-}" ]; then
        cat "$KAFOPS_SANDBOX_DIR/broker-$survivor/controller.log"
    else
        sandbox kafka dump-log --cluster-metadata-decoder --files "$KAFOPS_SANDBOX_DIR/broker-$survivor"/meta/*/0*0.log
    fi
}

options=(--set '*:replica.lag.time.max.ms=3000' --set '*:auto.leader.rebalance.enable=false')
if [[ $version = 4.* ]]; then
    kraft_up "$version" 3 "${options[@]}" --set '*:broker.session.timeout.ms=18000'
else
    # shellcheck disable=SC2154  # lib/cluster.sh sets long_sessions
    kafka_up "$version" 3 "${options[@]}" "${long_sessions[@]}"
fi
first=$(sandbox controller) survivor=$((first % 3 + 1)) victim=$(((first + 1) % 3 + 1))
printf '%s\n' "single 2 @$victim" 'orders 6 3' "busy 1 @$survivor,$victim" | must sandbox make
must batch wait --until healthy --for 60
names=(alone) began=$EPOCHREALTIME
record alone --bootstrap-server "$KAFOPS_BOOTSTRAP"
if [ -n "${KAFOPS_ZK:-}" ]; then
    names+=(zookeeper)
    record zookeeper --zookeeper "$KAFOPS_ZK"
fi

must sandbox kill-broker "$victim"
told "broker-down $victim"
must sandbox start-broker "$victim"
told "isr-expanded $victim"
must batch wait --until healthy --for 120
must sandbox move-controller "$survivor"
told "controller-changed $survivor"

must sandbox produce 20 busy
poll prints true items 'select(.topic == "busy") | .size_bytes > 0' topics
must sandbox pause-broker "$victim"
poll has_told "${names[-1]}" "isr-shrunk $victim"
must sandbox resume-broker "$victim"
must sandbox produce stop
must batch wait --until healthy --for 120

must sandbox make short 2 "@$survivor"
told 'topic-created short'
printf '{"partitions":[{"topic":"short","partition":0,"replicas":[%d]},{"topic":"short","partition":1,"replicas":[%d]}]}' \
    "$first" "$first" >plan
must batch reassign --reassignment-json-file plan --throttle 1MB --parallel 1 --operate --execute --expect-partitions 2
told 'move-ended short'
must sandbox kafka configs --entity-type topics --entity-name orders --alter --add-config retention.ms=86400000
told 'config-changed orders'
must sandbox kafka topics --delete --topic short
told 'topic-deleted short'
kill -TERM "${recorders[@]}"
wait "${recorders[@]}"
ended=$(date -u +%FT%T.%3NZ)
controller_log >controller.txt 2>&1

for name in "${names[@]}"; do
    jq -r 'select(.event and .cause == null) | "\(.at) \(.event) \(.text)"' "$name.out" | diag
    ok "$name: each state of 3 s in the controller's log is there" \
        "$top_srcdir/tests/e2e/compare-events.py" controller.txt "$name.out" "$began"
    is "$name: the dead broker is one event with its offline partitions" \
        "$(jq -c 'select(.event == "broker-down" and .cause == null) | [.offline, .partitions >= 8]' "$name.out")" '[2,true]'
    is "$name: the run is its start and its end" \
        "$(jq -r 'select(.cause == null and .event and (.text | test("throttled|replicas|^run"))) | .event' "$name.out" | xargs)" \
        'move-started move-ended'
done
expected="broker-down $victim,broker-up $victim,isr-expanded $victim,.*controller-changed $survivor,"
expected+=".*isr-shrunk $victim,.*isr-expanded $victim,.*topic-created short,move-started short,move-ended short,"
expected+="config-changed orders,.*topic-deleted short"
ok 'the events are in order' grep -qE "$expected" <(story "${names[-1]}" | paste -sd,)

must sandbox stop-broker "$victim"
must sandbox start-broker "$victim"
must batch wait --until healthy --for 120
must sandbox make late 1 3
must sandbox kafka configs --entity-type topics --entity-name orders --alter --add-config retention.ms=3600000
must sandbox kafka topics --delete --topic busy
poll prints '' items 'select(.topic == "busy") | .topic' topics
[ -n "${KAFOPS_ZK:-}" ] || must sandbox sync

afterwards alone --bootstrap-server "$KAFOPS_BOOTSTRAP"
ok 'the saved state shows the restart, with a range of times' found alone broker-up "$victim .*2 partitions online again" ', between'
ok '... the new topic' found alone topic-created late ', between'
ok '... the deleted one' found alone topic-deleted busy ', between'
ok '... and the config' found alone config-changed 'orders retention.ms: 86400000 to 3600000' ', between'
ok '... and the gap is marked' grep -qE ' gap +not recorded (from|for)' alone.afterwards
if [ -n "${KAFOPS_ZK:-}" ]; then
    afterwards new --zookeeper "$KAFOPS_ZK"
    ok 'without a history, ZooKeeper has the time of the restart' found new broker-up "$victim .*2 partitions online again"
    ok '... of the partitions' found new partition-changed ".*after the start of broker $victim"
    ok '... of the new topic' found new topic-created late
    ok '... and of the config, without values' found new config-changed 'orders, values unknown'
    afterwards zookeeper --zookeeper "$KAFOPS_ZK"
    ok 'with a history, it has the values too' found zookeeper config-changed 'orders retention.ms: 86400000 to 3600000'
    is '... and repeats no recorded event' "$(grep -c 'controller-changed\|short' zookeeper.afterwards)" 0
fi

for name in "${names[@]}"; do
    is "$name: nothing so far was a loss" "$(cat "$name.out" "$name.afterwards" | grep -c data-lost)" 0
done
printf '%s\n' "behind 1 @$victim" "wiped 1 @$victim" | must sandbox make
must sandbox fill wiped 1000000
rm ./*.out
record alone --bootstrap-server "$KAFOPS_BOOTSTRAP"
[ -z "${KAFOPS_ZK:-}" ] || record zookeeper --zookeeper "$KAFOPS_ZK"
must sandbox stop-broker "$victim"
rm "$KAFOPS_SANDBOX_DIR/broker-$victim"/d?/wiped-0/0*
# The new replica has no leader to copy from.
printf '{"partitions":[{"topic":"behind","partition":0,"replicas":[%d]}]}' "$survivor" >plan
must sandbox kafka reassign-partitions --reassignment-json-file plan --execute
must sandbox kafka leader-election --election-type unclean --topic behind --partition 0
must sandbox start-broker "$victim"
told "data-lost $victim"
for name in "${names[@]}"; do
    is "$name: an unclean election and an emptied copy are losses" \
        "$(jq -r 'select(.event == "data-lost" and .cause == null) | .topic, .after' "$name.out" | xargs)" "behind $survivor wiped 0"
done
must batch wait --until healthy --for 120
ok '... which the headline remembers' grep -q 'HEALTHY.*records may be lost' \
    <(isolated env XDG_STATE_HOME="$scratch/alone" "$KAFOPS" status --bootstrap-server "$KAFOPS_BOOTSTRAP" </dev/null)
done_testing
