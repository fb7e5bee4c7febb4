#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# truth-stop.sh [VERSION [SCENARIO...]]: compares kafops safe-to-stop with what Kafka does, and runs the
# rolling restart of doc/monitoring.md. Kafka 4 runs in KRaft mode, on three combined nodes. With
# ZooKeeper, kafops also works through the brokers alone. A VERSION alone runs the short scenarios.
#
# The parts are restart, restart-alone, killed, shorter-retention, removed-listener, random-topics
# and careless-restart.
#
# shellcheck disable=SC2016  # variables of jq

if [ $# = 0 ]; then
    status=0
    for version in ${LONG_KAFKA:-2.5.1 3.9.1 4.4.0}; do
        # shellcheck disable=SC2086  # several words
        bash "$0" "$version" ${LONG_PART:-restart restart-alone killed shorter-retention removed-listener \
            random-topics careless-restart} || status=1
    done
    exit "$status"
fi

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=../e2e/tour-lib.sh
. "$(dirname "$0")/../e2e/tour-lib.sh"

command -v kcat >/dev/null || skip_all "kcat is not installed"

version=$1 scenarios=("${@:2}")
[ $# -gt 1 ] || scenarios=(restart killed)
RANDOM=${SEED:-22}

# Before Kafka 2.7, brokers report an ISR late.
decides_alone() { [ "$version" != 2.5.1 ]; }

start_cluster()
{
    local options=(--set '*:auto.leader.rebalance.enable=false')
    if [[ $version == 4.* ]]; then
        kraft_up "$version" 3 "${options[@]}" --set '*:broker.session.timeout.ms=18000'
        modes=(kraft)
    else
        kafka_up "$version" 3 "${options[@]}" --set '*:zookeeper.session.timeout.ms=18000'
        modes=(zookeeper brokers)
    fi
    must sandbox make orders 6 3 min.insync.replicas=2
    must sandbox produce 200 orders
}

# in_mode MODE ARG...: a command of kafops.
in_mode()
{
    local cluster=(--bootstrap-server "$KAFOPS_BOOTSTRAP")
    [ "$1" != zookeeper ] || cluster=(--zookeeper "$KAFOPS_ZK")
    isolated timeout 180 "$KAFOPS" "${@:2}" "${cluster[@]}" </dev/null
}

# verdict MODE ARG...: prints the exit status and the verdict. The answer stays in $scratch/MODE.log.
verdict()
{
    in_mode "$1" safe-to-stop "${@:2}" --json >"$scratch/$1.log"
    echo "$? $(jq -r .verdict "$scratch/$1.log")"
}

listed() { kafka_partitions --bootstrap-server "$KAFOPS_BOOTSTRAP" "$@"; }
is_in_sync() { listed | awk 'length($3) != length($4) || $2 < 0 { bad = 1 } END { exit bad || NR == 0 }'; }
report() { printf '%-6s %-10s %-17s %s\n' "$version" "$@"; }

# ---- the rolling restart ----

# Starts kcat five times a second. A slow answer doesn't delay the next sample.
sample()
{
    local n=0 begun left
    begun=$(now_ms)
    while [ -e "$scratch/samples/on" ]; do
        LD_PRELOAD='' kcat -L -J -m 5 -b "$KAFOPS_BOOTSTRAP" >"$scratch/samples/$n.json" 2>/dev/null &
        left=$((begun + ++n * 200 - $(now_ms)))
        ((left <= 0)) || sleep "$(printf '0.%03d' "$left")"
    done
    wait
}

bytes_written() { cat "$BROKER1_DIR"/d[12]/orders-*/*.log 2>/dev/null | wc -c; }

# new_settings BROKER: prints KEY=VALUE for each setting that a restart changes. A scenario sets $rollout.
new_settings() { [ -z "${rollout:-}" ] || "$rollout" "$1"; }

start_again()
{
    local setting options=()
    for setting in $(new_settings "$1"); do options+=(--set "$1:$setting"); done
    sandbox start-broker "$1" "${options[@]}"
}

# run_loop MODE LOOP: sets $status, $n_answered, $n_under and $grown.
# shellcheck disable=SC2317  # the loop calls these functions
run_loop()
{
    local mode=$1 begun=$SECONDS before sampler
    before=$(bytes_written)
    rm -rf "$scratch/samples" && mkdir "$scratch/samples" && touch "$scratch/samples/on"
    sample &
    sampler=$!
    (
        kafops() { in_mode "$mode" "$@"; }
        # As systemctl does, it returns before the broker is ready.
        ssh() { sandbox stop-broker "${1#kafka}" && { start_again "${1#kafka}" & }; }
        trap wait EXIT
        eval "$2"
    ) >"$scratch/loop.log" 2>&1
    status=$?
    rm "$scratch/samples/on"
    wait "$sampler"
    grown=$(($(bytes_written) - before))
    read -r n_answered n_under < <(jq -nr '[inputs.topics[] | select(.topic == "orders" and .partitions != [])
        | any(.partitions[]; .leader < 0 or (.isrs | length) < 2)] | "\(length) \(map(select(.)) | length)"' \
        "$scratch"/samples/*.json)
    n_samples=$(find "$scratch/samples" -name '*.json' | wc -l)
    figures="$((SECONDS - begun)) s, $n_answered of $n_samples samples answered, $n_under under min ISR"
}

manual_loop() { sed -n '/^    for broker in /,/^    done$/p' "$top_srcdir/doc/monitoring.md"; }

# restart_in MODE [OPTION]
restart_in()
{
    local pids="$BROKER1_PID $BROKER2_PID $BROKER3_PID"
    run_loop "$1" "$(manual_loop | sed "s/--wait/& ${2:-}/")"
    env_again
    is "$1: the loop of the manual ends with 0" "$status" 0
    is '... and has restarted each broker' "$(xargs -n 1 <<<"$pids $BROKER1_PID $BROKER2_PID $BROKER3_PID" | sort -u | wc -l)" 6
    ok '... under writes' test "$grown" -gt 100000
    ok '... and nearly all samples have an answer' test $((n_answered * 10)) -ge $((n_samples * 9))
    is '... and no partition was under min ISR' "$n_under" 0
    report "$1" restart "$figures"
}

# From Kafka 3.7 on, a topic with one replica and min.insync.replicas=2 is healthy.
scenario_restart()
{
    local accept
    [ "$version" != 2.5.1 ] || { restart_in "${modes[0]}"; return; }
    printf '%s\n' 'pair 1 @1,3 min.insync.replicas=2' 'solo 1 @2 min.insync.replicas=2' | must sandbox make
    poll prints '3 never' verdict "${modes[0]}" 2
    in_mode "${modes[0]}" safe-to-stop 2 >"$scratch/advice.log"
    ok 'a single replica needs the option that kafops prints' grep -q 'outage, use --accept solo$' "$scratch/advice.log"
    accept=$(sed -n 's/^For a rolling restart of all brokers, use //p' "$scratch/advice.log")
    is '... and the restart also needs the topics of the other brokers' "$accept" "--accept 'solo|pair'"
    restart_in "${modes[0]}" "$accept"
    must sandbox kafka topics --delete --topic 'pair|solo'
}

scenario_restart_alone()
{
    [ -n "${modes[1]:-}" ] || return 0
    decides_alone && { restart_in brokers; return; }
    run_loop brokers "$(manual_loop)"
    is 'brokers: the loop stops with 5, because an ISR may be old' "$status" 5
    report brokers restart 'refused with exit status 5, because an ISR may be old'
}

scenario_careless_restart()
{
    run_loop "${modes[0]}" "$(manual_loop | grep -v '^ *kafops ')"
    ok 'the same loop without kafops has partitions under min ISR' test "$n_under" -gt 0
    report - careless-restart "$figures"
}

# ---- a rolling restart that changes the brokers ----

# roll BROKERS [OPTION]: the loop of the manual, for these brokers.
roll()
{
    run_loop "${modes[0]}" "$(manual_loop | sed "s/in 1 2 3/in $1/; s/--wait/& ${2:-}/")"
    env_again
}

printed_option() { sed -n 's/^If you .*, use \(--accept.*[^.]\)\.\?$/\1/p' "$scratch/loop.log"; }
n_clips() { kcat -C -q -e -b "$KAFOPS_BOOTSTRAP" -t clips -f '%o\n' | wc -l; }
has_lost_clips() { [ "$(n_clips)" -lt 600 ]; }

# shellcheck disable=SC2317  # a value of $rollout
with_short_retention() { echo log.retention.bytes=1000000 log.retention.check.interval.ms=1000; }

scenario_shorter_retention()
{
    local rollout=with_short_retention announced lost
    must sandbox kafka configs --alter --entity-type topics --entity-name orders --add-config retention.bytes=-1
    must sandbox make clips 1 @2,1,3 segment.bytes=1048576
    yes "$(printf %9999s x)" | head -n 600 | must kcat -P -b "$KAFOPS_BOOTSTRAP" -t clips -X batch.num.messages=1
    roll '1 2 3'
    is 'the loop ends before a broker with a shorter retention would lead' "$status" 3
    is '... and a consumer still gets all records' "$(n_clips)" 600
    ok '... and the answer names the partition' grep -qE '^clips +0 +data-loss +2 +1 ' "$scratch/loop.log"
    announced=$(sed -n 's/^clips:0: .* about \([0-9]*\) of 600 records.*/\1/p' "$scratch/loop.log")
    roll '2 3' "$(printed_option)"
    is 'with the printed option, the loop ends with 0' "$status" 0
    is '... and no partition was under min ISR' "$n_under" 0
    poll has_lost_clips
    lost=$((600 - $(n_clips)))
    ok '... and a consumer misses at most the announced records' test "$lost" -le "${announced:-0}"
    report "${modes[0]}" shorter-retention "$lost of 600 records lost, $announced announced"
    must sandbox kafka topics --delete --topic clips
}

listeners_of() { sed -n 's/^listeners=//p' "$KAFOPS_SANDBOX_DIR/broker-$1/server.properties"; }

# shellcheck disable=SC2317  # a value of $rollout
with_listener()
{
    echo "listeners=$(listeners_of "$1"),EXTRA://127.0.0.1:0"
    echo listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,EXTRA:PLAINTEXT
}

# shellcheck disable=SC2317  # a value of $rollout
without_listener() { echo "listeners=$(listeners_of "$1" | sed 's/,EXTRA:[^,]*//')"; }

# writes_by_listener SECONDS: through the listener EXTRA of broker 3, whose port only its log has.
writes_by_listener()
{
    local port fixed_ports
    fixed_ports=$(listeners_of 3 | grep -oE '[0-9]{4,}')
    port=$(sed -n 's/.*Awaiting socket connections on [^ ]*:\([0-9]*\).*/\1/p' "$BROKER3_DIR/broker.log" |
        grep -vxF "$fixed_ports" | tail -n 1)
    echo record | kcat -P -b "127.0.0.1:$port" -t extra -X message.timeout.ms="${1}000" 2>"$scratch/kcat.log"
}

scenario_removed_listener()
{
    local rollout=with_listener option
    roll '1 2 3'
    is 'a loop that adds a listener ends with 0' "$status" 0
    must sandbox make extra 1 @2,1,3
    rollout=without_listener
    roll '1 2 3'
    is 'the loop ends before a broker without the listener would lead' "$status" 3
    ok '... and a client of that listener can still write' writes_by_listener 60
    option=$(printed_option)
    roll 2 "$option"
    is 'the printed option continues' "$status $n_under" '0 0'
    ok '... and the client fails, as announced' eval '! writes_by_listener 5'
    roll 3 "$option"
    is '... and the loop ends with 0' "$status $n_under" '0 0'
    report "${modes[0]}" removed-listener "not safe until $option"
    must sandbox kafka topics --delete --topic extra
}

# ---- a broker that is dead, but still in the ISR ----

is_still_in_isr() { kcat -L -J -b "127.0.0.1:$1" | jq -e '[.topics[] | select(.topic == "orders").partitions[].isrs | length] | min == 3' >/dev/null; }

scenario_killed()
{
    local controller killed next port mode waiter
    controller=$(sandbox controller)
    killed=$((controller % 3 + 1)) next=$((killed % 3 + 1)) port=BROKER${next}_PORT
    poll prints '0 safe' verdict "${modes[0]}" "$next"
    is 'two of three brokers are never safe' "$(verdict "${modes[0]}" "$killed,$next" --wait)" '3 never'
    must sandbox kill-broker "$killed"
    for mode in "${modes[@]}"; do
        [ "$mode" != brokers ] || decides_alone || continue
        is "$mode: a killed broker counts as stopped at once" "$(verdict "$mode" "$next")" '3 wait'
    done
    ok '... while Kafka still has it in each ISR' is_still_in_isr "${!port}"
    [ "${modes[0]}" != kraft ] || ok '... and the quorum needs the next node' grep -q quorum-lost "$scratch/kraft.log"
    is '--for ends the wait' "$(verdict "${modes[0]}" "$next" --wait --for 5s)" '4 wait'
    verdict "${modes[0]}" "$next" --wait >"$scratch/waited" &
    waiter=$!
    # The old registration must expire first.
    poll prints down items "select(.broker == $killed).state" brokers
    must sandbox start-broker "$killed"
    wait "$waiter"
    is '--wait returns when the broker is back in sync' "$(cat "$scratch/waited")" '0 safe'
    env_again
    report "${modes[0]}" killed "not safe while broker $killed was dead and in the ISR"
}

# ---- predictions, as lines of "TOPIC-PARTITION EFFECT NEXT-LEADER ISR" ----

predicted()
{
    jq -r '.items[] | select(.topic != "__cluster_metadata")
        | "\(.topic)-\(.partition) \(.effect) \(.next_leader) \(.isr_after | sort | join(","))"' "$scratch/$1.log" | sort
}

# observed BROKER: by the filters of kafka-topics, for the partitions on that broker.
observed()
{
    listed >"$scratch/after" && listed --under-min-isr-partitions >"$scratch/under" &&
        listed --at-min-isr-partitions >"$scratch/at" || return
    awk -v broker="$1" '
        FILENAME ~ /before$/ { leader[$1] = $2; next }
        FILENAME ~ /(under|at)$/ { effect[$1] = FILENAME ~ /at$/ ? "at-min-isr" : "under-min-isr"; next }
        !index($3, broker) { next }
        $2 < 0 { print $1, "offline -1 "; next }
        $1 in effect { print $1, effect[$1], $2, $4 }
        $2 != leader[$1] { print $1, "leader-moves", $2, $4 }' "$scratch"/{before,under,at,after} | sort
}

make_random_topics()
{
    local i
    for i in {1..20}; do
        printf 't%d %d %d' "$i" $((RANDOM % 3 + 1)) $((RANDOM % 3 + 1))
        ((RANDOM % 3 == 0)) || printf ' min.insync.replicas=%d' $((RANDOM % 3 + 1))
        ((RANDOM % 3 > 0)) || printf ' unclean.leader.election.enable=true'
        echo
    done >"$scratch/topics"
    must sandbox make <"$scratch/topics"
}

has_decided() { [[ $(verdict "$@") == [03]* ]]; }

scenario_random_topics()
{
    local broker mode asked=("${modes[@]}")
    decides_alone || asked=(zookeeper)
    make_random_topics
    for broker in 1 2 3; do
        poll is_in_sync
        listed >"$scratch/before"
        for mode in "${asked[@]}"; do poll has_decided "$mode" "$broker"; done
        must sandbox stop-broker "$broker"
        for mode in "${asked[@]}"; do
            ok "$mode: the stop of broker $broker has the predicted effects" \
                poll prints "$(predicted "$mode")" observed "$broker"
            report "$mode" "stop of broker $broker" "as predicted: $(predicted "$mode" | cut -d' ' -f2 | sort | uniq -c | xargs)"
        done
        must sandbox start-broker "$broker"
    done
    env_again
}

start_cluster
for scenario in "${scenarios[@]}"; do
    diag "$version $scenario (at $SECONDS s)"
    poll is_in_sync
    "scenario_${scenario//-/_}"
done
done_testing
