#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# truth-kraft.sh [VERSION]: compares kafops with Kafka's own tools after each step of some scenarios on a
# KRaft cluster. One console watches them all. Each scenario leaves the cluster as it has found it.
#
# The parts are topics, configs, killed-broker, election, resumed-drain, cancelled-drain, dir-move
# and failed-dir.
#
# shellcheck disable=SC2016  # variables of jq

if [ $# = 0 ]; then
    status=0
    for version in ${LONG_KAFKA:-3.3.2 3.9.1 4.4.0}; do
        bash "$0" "$version" || status=1
    done
    exit "$status"
fi

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=../e2e/tour-lib.sh
. "$(dirname "$0")/../e2e/tour-lib.sh"

version=$1
scenarios=(topics configs killed-broker election resumed-drain cancelled-drain dir-move failed-dir)
# Kafka supports several log dirs in KRaft mode from 3.7 on. Before that, a failed one goes unreported.
[ "$version" != 3.3.2 ] || unset 'scenarios[-1]'
change=(--operate --execute)
follower_rate=follower.replication.throttled.rate
at_start=$(printf '%s\n' clicks-{0,1}' 1 1,3' 'orders-0 1 1,2' 'payments-0 3 3,2' 'solo-0 3 3')

start_cluster()
{
    # Small fetches keep a throttled copy slow: a follower fetches once in 11 s, however low the rate.
    kraft_up "$version" 3 --separate-controllers --controllers 1 --set '*:broker.session.timeout.ms=15000' \
        --set '*:replica.lag.time.max.ms=180000' --set '*:auto.leader.rebalance.enable=false' \
        --set '*:replica.fetch.max.bytes=131072'
    printf '%s\n' 'clicks 2 @1,3' 'orders 1 @1,2' 'payments 1 @3,2' 'solo 1 @3' | must sandbox make
    must sandbox fill orders 8000000
    console_start --bootstrap-server "$KAFOPS_BOOTSTRAP"
    wait_text '4 topics, 5 partitions: all in sync'
}

# ---- comparisons ----

# partitions_differ LINE...: as partitions_are. These lines replace or join those at the start.
partitions_differ() { partitions_are "$(printf '%s\n' "$@" "$at_start" | awk '!seen[$1]++')"; }

is_as_at_start() { partitions_are "$at_start" && prints '' kafka_throttles; }

# tool_prints REGEX TOOL ARG...
tool_prints() { sandbox kafka "${@:2}" >"$scratch/tool.log" 2>&1 && grep -qE -- "$1" "$scratch/tool.log"; }

kafops_topic_id() { items .topic_id topics --topic "$1"; }
kafka_topic_id() { sandbox kafka topics --describe --topic "$1" 2>"$scratch/tool.log" | grep -oP 'TopicId: \K\S+'; }

kafops_overrides() { items '.overrides | to_entries[] | "\(.key)=\(.value)"' topics --topic "$1" | sort; }
kafka_overrides()
{
    sandbox kafka configs --describe --entity-type topics --entity-name "$1" 2>"$scratch/tool.log" |
        awk '/ sensitive=/ { print $1 }' | sort
}

kafops_throttles() { items '"\(.scope) \(.name) \(.setting)=\(.value)"' throttles | sort; }
sorted_kafka_throttles() { kafka_throttles | sort; }
throttles_agree() { agree kafops_throttles sorted_kafka_throttles; }

kafops_dirs() { items '"\(.broker) \(.log_dir) \(.state)"' dirs | sort; }
kafka_dirs()
{
    kafka_log_dirs '.broker as $broker | .logDirs[] | "\($broker) \(.logDir) \(if .error then "offline" else "online" end)"'
}

kafops_futures() { items 'select(.future) | "\(.topic)-\(.partition) \(.broker) \(.log_dir)"' dirs --replicas | sort; }
kafka_futures()
{
    kafka_log_dirs '.broker as $broker | .logDirs[] | .logDir as $dir | .partitions[] | select(.isFuture)
        | "\(.partition) \($broker) \($dir)"'
}

broker_states() { items .state brokers | xargs; }

# dir_of PARTITION BROKER
dir_of() { places | awk -v replica="$1 $2" '$1 " " $2 == replica { print $3 }'; }

# ---- runs ----

# drive ARG...: starts `kafops reassign` in a terminal of its own, which becomes the current one.
drive() { console_also KAFOPS_REPORT_KEYS= reassign "$@" "${change[@]}" --bootstrap-server "$KAFOPS_BOOTSTRAP"; }

open_run() { items 'select(.state | IN("running", "interrupted")).run' reassign --runs; }
state_of() { items "select(.run == \"$1\").state" reassign --runs; }

drained_clicks=(clicks-{0,1}' 2 2,3')

# start_drain: drains broker 1, until only the throttled copy of orders remains. Sets $run.
start_drain()
{
    must batch plan --drain 1 --output-file "$scratch/drain.json"
    # The new replicas lead, whatever the goal has chosen.
    jq '.partitions |= map(if .replicas[0] == .from[1] then (.replicas, .log_dirs) |= reverse else . end)' \
        "$scratch/drain.json" >"$scratch/plan.json"
    drive --reassignment-json-file "$scratch/plan.json" --expect-partitions 3 --throttle 10KiB
    ok 'the empty partitions move, and the throttle holds the full one' \
        poll partitions_differ "${drained_clicks[@]}" 'orders-0 1 3,2,1 1,2'
    run=$(open_run)
    poll prints 2 items "select(.run == \"$run\").done" reassign --runs
}

orders_move() { tool_prints '^orders-0: replicas: 3,2,1\. adding: 3\. removing: 1\.' reassign-partitions --list; }

# ---- scenarios ----

truth_topics()
{
    local first_id
    must sandbox kafka topics --create --topic audit --replica-assignment 2:3
    ok 'the console shows a new topic' wait_text -E '^. audit +1 +2 +ok '
    must sandbox sync
    must sandbox kafka topics --alter --topic audit --partitions 2 --replica-assignment 2:3,3:1
    ok '... and its new partition' wait_text -E '^. audit +2 +2 +ok '
    ok '... as kafops describe and kafka-topics do' poll partitions_differ 'audit-0 2 2,3' 'audit-1 3 3,1'
    ok '... with the same topic id' poll agree kafops_topic_id kafka_topic_id audit
    first_id=$(kafops_topic_id audit)
    must sandbox fill audit 100000

    must sandbox kafka topics --delete --topic audit
    ok 'the console shows the deletion by kafka-topics' wait_text '4 topics, 5 partitions'
    must sandbox kafka topics --create --topic audit --replica-assignment 3
    ok 'the console shows the recreated topic without the old size' wait_text -E '^. audit +1 +1 +ok .* 0 B'
    must sandbox sync
    ok '... which has the id that kafka-topics shows' poll agree kafops_topic_id kafka_topic_id audit
    ok '... and not the old id' test "$(kafops_topic_id audit)" != "$first_id"
    ok '... and the size that kafka-log-dirs shows' poll replicas_agree

    ok 'kafops deletes the topic' exits_with 0 delete --topic audit "${change[@]}" --expect-count 1 \
        --expect-cluster="$(kraft_cluster_name)" --wait --for 60s
    ok '... and no other topic' poll partitions_are "$at_start"
    ok '... and no disk has its replicas' poll prints '' on_disk '[123]' audit
}

truth_configs()
{
    enter ':topic clicks'
    set_config topics clicks min.insync.replicas=2,retention.ms=7200000
    ok 'the console shows a new config' wait_text 'min.insync.replicas 2'
    ok 'the overrides are those of kafka-configs' poll agree kafops_overrides kafka_overrides clicks
    ok 'the partitions at min ISR are those of kafka-topics' poll partitions_agree --at-min-isr-partitions
    must sandbox kafka configs --alter --entity-type topics --entity-name clicks --delete-config min.insync.replicas
    ok 'the console follows the removal of a config' wait_gone 'min.insync.replicas 2'
    ok '... and kafops topics keeps the other config' poll prints retention.ms=7200000 kafops_overrides clicks
}

truth_killed_broker()
{
    # The throttle will keep the returned broker out of one ISR.
    set_config brokers 3 "$follower_rate=2000"
    set_config topics payments 'follower.replication.throttled.replicas=0:3'
    ok 'the throttles are those of kafka-configs' poll throttles_agree

    must sandbox kill-broker 3
    ok 'the console shows the killed broker' wait_text ' 2/3 brokers '
    ok '... and its partition without a leader' wait_text -E '^. solo +1 +1 +offline'
    ok 'kafops brokers calls the broker down' poll prints 'up up down' broker_states
    ok 'leaders and ISRs are those of kafka-topics' poll partitions_agree
    ok '... and so are the unavailable partitions' poll partitions_agree --unavailable-partitions

    must sandbox fill payments 8000000
    # A starting broker fetches before it has applied the throttle. With these settings, each fetch takes 0.1 s.
    must sandbox start-broker 3 --set 3:replica.fetch.min.bytes=9000000 --set 3:replica.fetch.wait.max.ms=100
    ok 'the broker returns to all ISRs but the throttled one' poll partitions_differ 'payments-0 2 3,2 2'
    ok '... as the console shows' wait_text '1 partition under-replicated'
    ok '... and kafops calls the broker up' poll prints 'up up up' broker_states
    ok 'kafops throttles names the replica that is held back' poll prints 'payments-0 3' \
        items 'select(.scope == "topic").holds_back[] | "\(.topic)-\(.partition) \(.broker)"' throttles
    ok '... and does not call its throttle leftover' prints '' items 'select(.leftover != false).name' throttles
    set_config brokers 3 "$follower_rate=1000000000"
    ok 'the ISR grows' poll partitions_differ 'payments-0 2 3,2'
    must sandbox sync
    ok 'kafops then waits for leftover-minutes' exits_with 3 throttles --clear-leftover "${change[@]}"
    install -m 600 <(printf '[profile now]\nleftover-minutes = 0\n') "$scratch/config"
    ok '... and without that limit, it removes the throttle' \
        exits_with 0 throttles --config "$scratch/config" --cluster now --clear-leftover "${change[@]}"
    ok 'the console shows the full ISR' wait_text 'all in sync'
    must sandbox sync
    must sandbox kafka leader-election --election-type preferred --all-topic-partitions
    ok "kafops follows the election by Kafka's tool" poll is_as_at_start
}

# reorder REPLICAS: of orders, with Kafka's tool. The leader stays.
reorder()
{
    echo "{\"version\":1,\"partitions\":[{\"topic\":\"orders\",\"partition\":0,\"replicas\":[$1]}]}" >"$scratch/order.json"
    must sandbox kafka reassign-partitions --execute --reassignment-json-file "$scratch/order.json"
    must sandbox sync
}

elect_all() { items 'select(.action != "not-needed") | "\(.topic) \(.action)"' elect --topic '.*' "$@"; }

truth_election()
{
    reorder 2,1
    is 'a dry run finds the leader that is not preferred' "$(elect_all)" 'orders would-elect'
    ok '... and leaves it' poll partitions_differ 'orders-0 1 2,1'
    is 'kafops elects the preferred leader' "$(elect_all "${change[@]}")" 'orders elected'
    ok '... as kafka-topics shows' poll partitions_differ 'orders-0 2 2,1'
    reorder 1,2
    is 'kafops elects the first leader again' "$(elect_all "${change[@]}")" 'orders elected'
    ok '... as kafka-topics shows' poll partitions_are "$at_start"
}

truth_resumed_drain()
{
    local run before
    before=$(places)
    start_drain
    ok 'kafka-reassign-partitions lists the move' poll orders_move
    is '... as kafops moves does' "$(items '"\(.topic) \(.adding_replicas) \(.removing_replicas)"' moves)" 'orders [3] [1]'
    ok 'the throttles are those of kafka-configs' poll throttles_agree

    kill -KILL "$(console_pid)"
    ok 'SIGKILL interrupts the run' poll prints interrupted state_of "$run"
    ok '... and Kafka continues the move' orders_move
    ok '... with the throttle' has_throttle "broker 3 $follower_rate=10237"

    drive --resume "$run"
    ok 'another process resumes the run' poll prints running state_of "$run"
    ok '... and takes a higher throttle' exits_with 0 reassign --control "$run" --throttle 1GB "${change[@]}"
    ok '... and finishes' ended_with 0
    ok 'the replicas are as planned' poll partitions_differ "${drained_clicks[@]}" 'orders-0 3 3,2'
    ok '... and no throttle remains' poll prints '' kafka_throttles
    ok "... and the drained broker's disks have no replica" poll prints '' on_disk 1 '*'

    ok 'the undo runs to its end' exits_with 0 reassign --undo "$run" --throttle 1GB "${change[@]}"
    ok '... and restores replicas, leaders and throttles' poll is_as_at_start
    ok '... and log dirs' poll prints "$before" places
    ok '... as kafka-log-dirs shows' poll replicas_agree
}

truth_cancelled_drain()
{
    local run
    start_drain
    ok 'kafops cancels the move' exits_with 0 reassign --cancel --expect-partitions 1 "${change[@]}"
    ok '... which ends the run' ended_with 5
    ok '... as kafka-reassign-partitions shows' tool_prints 'No partition reassignments found' reassign-partitions --list
    ok 'the partition has its replicas in their old order' poll partitions_differ "${drained_clicks[@]}"
    ok '... and no throttle remains' poll prints '' kafka_throttles
    ok 'the undo runs to its end' exits_with 0 reassign --undo "$run" --throttle none "${change[@]}"
    ok '... and returns the partitions that had moved' poll partitions_are "$at_start"
}

truth_dir_move()
{
    local from to before
    before=$(places)
    from=$(dir_of orders-0 2)
    to=${from%?}$((3 - ${from: -1}))
    must batch plan --drain-dir "2:$from" --topic orders --output-file "$scratch/plan.json"
    drive --reassignment-json-file "$scratch/plan.json" --expect-partitions 1 --replica-alter-log-dirs-throttle 10KiB
    ok 'the throttle holds a move between log dirs' poll prints "orders-0 2 $to" kafops_futures
    ok '... as kafka-log-dirs shows' poll agree kafops_futures kafka_futures
    ok '... and kafka-configs' has_throttle 'broker 2 replica.alter.log.dirs.io.max.bytes.per.second=10237'
    is 'kafops moves shows the move' "$(items '"\(.kind) \(.from_dir) \(.to_dir)"' moves)" "log-dir $from $to"
    ok 'the run takes a higher throttle' \
        exits_with 0 reassign --control "$(open_run)" --replica-alter-log-dirs-throttle 1GB "${change[@]}"
    ok '... and finishes' ended_with 0
    ok 'only that replica has moved' poll prints "${before/"orders-0 2 $from"/"orders-0 2 $to"}" places
    ok '... as kafka-log-dirs shows' poll replicas_agree
    ok '... and the disk' poll prints '' replicas_in "$from" orders
    ok 'no throttle remains' poll is_as_at_start
}

truth_failed_dir()
{
    local dir
    dir=$(dir_of orders-0 2)
    must sandbox fail-dir 2 "${dir: -1}"
    ok 'kafops dirs reports the failed log dir' poll prints "$dir" items 'select(.state == "offline").log_dir' dirs
    ok '... as kafka-log-dirs does' poll agree kafops_dirs kafka_dirs
    ok 'kafops describe blames the log dir' poll prints dir-offline \
        items '.replica_states[] | select(.broker == 2).state' describe --replicas --topic orders
    is '... and the broker is up' "$(broker_states)" 'up up up'
    ok 'the console shows that the ISR shrank' wait_text -E '^. orders +1 +2 +under '
    ok '... as kafka-topics does' poll partitions_agree --under-replicated-partitions
    keys 6
    ok 'the console shows the failed log dir' wait_text -E "^. +2 .*d${dir: -1} +offline"

    must sandbox stop-broker 2
    must sandbox heal-dir 2 "${dir: -1}"
    must sandbox start-broker 2
    ok 'the ISRs grow after the repair and a restart' poll partitions_are "$at_start"
    ok '... and the replicas are those of kafka-log-dirs' poll replicas_agree
    ok '... and the console shows no failed log dir' wait_gone -E 'd[12] +offline'
}

# run_scenario NAME: prints a line for the result file.
run_scenario()
{
    local begun=$SECONDS checks=$harness_checks failed=$harness_failed verdict=ok
    diag "$version $1"
    must sandbox sync
    "truth_${1//-/_}"
    console_select 0
    keys 2
    ok 'the console ends up with a healthy cluster' wait_text '4 topics, 5 partitions: all in sync'
    [ "$harness_failed" = "$failed" ] || verdict=FAILED
    printf '%-6s %-16s %-6s %2d checks %3d s\n' "$version" "$1" "$verdict" $((harness_checks - checks)) $((SECONDS - begun))
}

start_cluster
for scenario in ${LONG_PART:-${scenarios[*]}}; do
    run_scenario "$scenario"
done
done_testing
