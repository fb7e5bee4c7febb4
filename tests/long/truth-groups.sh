#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Real consumer groups get the right state on the screen and keep it, and their lag is that of
# Kafka's tool. With a version as $1, the script watches them for 20 s. Without one, it watches
# them for --count seconds (default: 600) on each version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=../e2e/groups-lib.sh
. "$(dirname "$0")/../e2e/groups-lib.sh"

declare -A expected

# state_of GROUP: by the last screen in $shown.
state_of() { awk -v group="$1" '{ sub(/^>/, "") } $1 == group { print $2 }' <<<"$shown"; }

# start GROUP STATE TOPIC HOW [KEY=VALUE...]: on Kafka 4, also starts GROUP.new with the new protocol.
start()
{
    sandbox consume "$1" "${@:3}"
    expected[$1]=$2
    [[ $version != 4.* ]] || [[ $4 =~ ^(simple|share|streams)$ ]] || {
        sandbox consume "$1.new" "${@:3}" group.protocol=consumer
        expected[$1.new]=$2
    }
}

# change GROUP STATE ARG...
change()
{
    local name
    for name in "$1" "$1.new"; do
        [ -z "${expected[$name]:-}" ] || { sandbox consume "$name" "${@:3}" && expected[$name]=$2; }
    done
}

# Notes each state that is wrong: a healthy group that is called worse, or a state that didn't last.
look()
{
    local name state
    shown=$(screen)
    for name in "${!expected[@]}"; do
        state=$(state_of "$name")
        if [ "$state" = "${expected[$name]}" ]; then
            : "${reached[$name]:=$((SECONDS - changed))}"
        elif [[ $state =~ ^[0-9]+s$ ]]; then    # "12s old": a round was not answered
            echo "$name" >>"$scratch/old"
        elif [[ $state = idle && -n $is_starting && -z ${reached[$name]:-} ]]; then
            continue    # Kafka lists a group before its first member has joined
        elif [[ -n ${reached[$name]:-} || (${expected[$name]} = ok && $state != '?' && -n $state) ]]; then
            echo "$name was $state after $((SECONDS - changed)) s" >>"$scratch/wrong"
        fi
    done
    [ "${#reached[@]}" = "${#expected[@]}" ]
}

has_usual_groups() { look || [ $((${#expected[@]} - ${#reached[@]})) -le "$(grep -c ' minute.* ? ' <<<"$shown")" ]; }

looking_creates_nothing()
{
    console_start 160x50 "${connect[@]}" --view groups
    ok "$version: a cluster without groups says so" wait_text 'The cluster has no consumer groups.'
    batch groups >/dev/null
    sleep 3    # FindCoordinator would create the topic within this time
    is '... and looking creates nothing' "$(sandbox kafka topics --list)" ''
}

start_groups()
{
    # Kafka 1.1 applies a new segment.ms only to the next segment.
    printf '%s\n' 'orders 3 2' 'quiet 2 2' 'short 1 2 segment.ms=3000' | sandbox make
    sandbox fill quiet 5000
    sandbox produce 200 'orders|short'
    start healthy ok orders healthy members=2
    start calm ok quiet healthy
    start minute ok orders healthy auto.commit.interval.ms=60000
    start lone ok orders simple
    start late ok orders healthy max.poll.records=10
    start blocked ok orders healthy members=2
    start ended ok orders healthy
    start flapping ok orders healthy
    start overtaken ok short healthy
    # librdkafka commits only where it has got a record, so never on the topic quiet.
    kcat -b "$KAFOPS_BOOTSTRAP" -q -G partial orders quiet >/dev/null 2>>"$scratch/kcat.log" &
    at_exit "kill $! 2>/dev/null"
    expected[partial]=ok
    [[ $version != 4.* ]] || { start queue ok orders share && start app ok orders streams; }
    WAIT=120 poll has_usual_groups
}

break_groups()
{
    local name
    change ended stopped stop
    change late slow orders slow=5
    change blocked stuck orders stuck=1
    change flapping rebalancing orders restarting
    change overtaken losing-data short stuck
    changed=$SECONDS reached=()
    sandbox kafka configs --alter --entity-type topics --entity-name short --add-config retention.ms=5000 >/dev/null
    WAIT=150 PAUSE=1 poll look
    for name in "${!expected[@]}"; do
        [ "${expected[$name]}" != ok ] || continue
        echo "$version: $name is ${expected[$name]} after ${reached[$name]} s"
        ok "$name is ${expected[$name]} within a minute" in_time "$name" $((reached[$name] * 1000)) 60000
    done
}

has_read_the_others() { [ "$(our_offsets "$1" | grep -c '^orders [02] .* 0$')" = 2 ]; }

compare_lag()
{
    local name
    sandbox produce stop
    for name in healthy ended blocked blocked.new; do
        [ -n "${expected[$name]:-}" ] || continue
        [ "$name" = ended ] || poll has_read_the_others "$name"
        is "the lag of $name equals Kafka's" "$(our_offsets "$name" | grep . || echo none)" "$(kafkas_offsets "$name")"
    done
}

lose_a_coordinator()
{
    local name
    name=$(batch groups --json | jq -r 'first(.items[] | select(.coordinator == 2)).group')
    sandbox stop-broker 2
    ok 'a group whose coordinator is down stays in the list' wait_text -E "$name .*its coordinator is down"
    batch groups >/dev/null
    is '... and a batch answer is incomplete' $? 5
}

for version in ${1:-${LONG_KAFKA:-2.5.1 3.9.1 4.4.0}}; do
    declare -A reached=()
    expected=() changed=$SECONDS
    : >"$scratch/wrong" && : >"$scratch/old"
    groups_cluster "$version" 2 --set '*:offsets.topic.replication.factor=1' \
        --set '*:log.retention.check.interval.ms=3000' --set '*:share.coordinator.state.topic.num.partitions=2' \
        --set '*:share.coordinator.state.topic.replication.factor=1' --set '*:share.coordinator.state.topic.min.isr=1' \
        --set '*:group.consumer.heartbeat.interval.ms=1000' --set '*:group.consumer.min.heartbeat.interval.ms=1000'
    looking_creates_nothing
    is_starting=yes
    start_groups
    is_starting=
    break_groups
    seconds=${1:+20} && : "${seconds:=${LONG_COUNT:-600}}"
    for ((end = SECONDS + seconds; SECONDS < end; )); do look || true; sleep 2; done
    diag <<<"$shown"
    sort "$scratch/old" | uniq -c | awk -v version="$version" '{ print version ": " $2 " showed its age in " $1 " looks" }'
    is "each of ${#expected[@]} groups keeps its state for $seconds s, and no healthy group was called worse" \
        "$(head "$scratch/wrong")" ''
    is '... not even the one without a commit on two quiet partitions' "$(our_offsets partial | grep -c '^quiet . null')" 2
    compare_lag
    lose_a_coordinator
    terminals_stop
    cluster_down
done
done_testing
