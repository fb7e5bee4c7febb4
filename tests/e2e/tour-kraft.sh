#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# tour-kraft.sh [VERSION]: the main job of kafops on three combined KRaft nodes, by keys and in batch.
#
# As in tour.sh, each state that the tour looks at lasts until the tour ends that state.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"

# The roles of the nodes: $stopped leads the quorum, stops and returns, $drained is drained, $kept stays.
start_cluster()
{
    # Sessions, ISRs and the quorum's leader outlast a starved JVM. Small fetches keep a throttled copy slow.
    kraft_up "$1" 3 --set '*:broker.session.timeout.ms=60000' --set '*:controller.quorum.fetch.timeout.ms=10000' \
        --set '*:replica.lag.time.max.ms=180000' --set '*:auto.leader.rebalance.enable=false' \
        --set '*:replica.fetch.max.bytes=131072'
    stopped=$(poll sandbox controller) || bail_out "the cluster has no controller"
    kept=$((stopped % 3 + 1))
    drained=$((kept % 3 + 1))
    must sandbox make <<END
clicks 2 @$drained,$stopped
orders 1 @$drained,$kept
payments 2 @$stopped,$kept
refunds 1 @$stopped,$kept
tmp.a 2 @$kept,$stopped
END
    must sandbox fill orders 8000000
}

# A loaded machine can cause an election at any time, so these ask the sandbox again.
console_names_leader() { local id; id=$(sandbox controller) && shows_controller "$id" && screen_has " live "; }
info_names_leader() { local id; id=$(sandbox controller) && prints "$id" items 'select(.name == "controller").value' info; }

roles() { batch brokers --json | jq -r '[.controllers[].role] | sort | join(" ")'; }

upgrade_findings() { items '.findings[].kind | select(test("version|upgrade"))' status; }

follow_changes_by_others()
{
    console_start --bootstrap-server "$KAFOPS_BOOTSTRAP" --operate
    ok 'the console counts the topics' wait_text '5 topics, 8 partitions: all in sync'
    ok "... and names the quorum's leader as the controller" poll console_names_leader
    ok 'kafops info names the same controller' poll info_names_leader
    is '... and the mode' "$(items 'select(.name == "mode").value' info)" kraft
    ok 'kafops brokers lists all controllers' poll prints 'follower follower leader' roles
    is '... and the version of each broker' "$(items .version brokers | xargs)" "$release $release $release"
    is 'a new cluster has no finding about an upgrade' "$(upgrade_findings)" ''

    must sandbox make tmp.b 1 "@$kept,$drained"
    ok 'the console shows a new topic' wait_text -E '^. tmp\.b +1 +2 +ok '
    enter ':topic orders'
    set_config topics orders retention.ms=7200000
    ok '... and a config change' wait_text 'retention.ms 7200000'
    ok 'kafops topics has the same override' poll prints 7200000 items '.overrides."retention.ms"' topics --topic orders
}

delete_by_keys()
{
    select_topics 'tmp\.b' 1
    keys D
    wait_text 'Delete 1 topic'
    confirm_deletion tmp.b
    wait_text "Type the cluster's"
    answer "$(kraft_cluster_name)"
    ok 'D deletes a topic' wait_text -E '^. tmp\.b +done '
    ok '... and no disk has its replicas' poll prints '' on_disk '[123]' tmp.b
}

lose_broker_and_controller()
{
    must sandbox stop-broker "$stopped"
    keys 1
    ok 'the overview names the dead broker' wait_text -E "^. Broker $stopped .*is down"
    ok '... and the ISRs that shrank' wait_text -E "Under-replicated +7 +! in 4 topics"
    ok '... and the new controller' poll console_names_leader
    ok 'kafops brokers reports the lost controller' poll prints 'follower leader lost' roles
    ok 'kafops describe agrees with kafka-topics' poll partitions_agree

    ok 'kafops delete does not wait for the dead broker' exits_with 0 delete --topic 'tmp\.a' \
        --operate --execute --expect-count 1 --expect-cluster="$(kraft_cluster_name)" --wait --for 60s
    ok '... and the live broker removes its replicas' poll prints '' on_disk "$kept" tmp.a

    must sandbox start-broker "$stopped"
    keys 2
    ok 'the console shows that the ISRs have grown' wait_text '4 topics, 6 partitions: all in sync'
    ok '... and that the broker is back' wait_text ' 3/3 brokers '
    ok '... as a controller too' poll prints 'follower follower leader' roles
}

drain_broker()
{
    keys 3
    wait_text -E "^. +$stopped +[0-9.:]+ +up .* 0 B .* 2( |\$)" # the plan needs this broker's log dirs
    planned=$(planned_partitions --drain "$drained")
    plan_drain "$drained"
    ok 'the console plans a drain' wait_text -E '3 partitions change, 7\.[0-9] MiB to copy; 0 errors'
    start_shown_plan 10KiB/s 3
    ok 'the run moves the empty partitions, and the throttle holds the full one' \
        wait_text -E "RUNNING +drain-$drained: 2 of 3 done, 1 moving"
    ok 'kafops moves shows the move' poll prints "orders [$stopped]" items '"\(.topic) \(.adding_replicas)"' moves
    ok 'kafka-configs shows the throttle' poll has_throttle "broker $stopped follower.replication.throttled.rate=10237"
    keys t
    enter 1GB/s
    ok 'the run finishes with a higher throttle' wait_text -E "DONE +drain-$drained: 3 of 3 done"
    ok '... and reports that the broker is empty' wait_text -E "GOAL +Broker $drained is empty"
    ok "... as the broker's disks are" poll prints '' on_disk "$drained" '*'
}

elect_leaders()
{
    is 'kafops elect elects the leader of one topic' "$(items .action elect --topic refunds --operate --execute)" elected
    keys 1 /
    enter 'Not preferred'
    ok '... and leaves the others' wait_text -E "^> Not preferred +2 .* all prefer broker $stopped"
    keys E
    wait_text 'Elect 2 preferred leaders'
    keys Enter
    ok 'E elects the rest' wait_text '2 leaders are elected'
    enter :quit
    ok 'the console ends' ended_with 0
}

check_the_records()
{
    ok 'kafka-topics shows the planned replicas with their preferred leaders' poll partitions_are "$(
        printf '%s\n' "$planned" {payments-{0,1},refunds-0}" $stopped $stopped,$kept"
    )"
    ok 'kafka-log-dirs agrees with kafops dirs' poll replicas_agree
    ok 'kafka-configs shows no throttle' poll prints '' kafka_throttles
    ok "... and still the topic's own setting" grep -q ' retention.ms=7200000 ' "$scratch/configs"
    is 'the journal has intent and outcome of each kind of change' "$(finished_commands)" \
        'delete-topics elect-leaders move-log-dirs reassign-partitions set-throttles'
}

version=${1:-4.4.0}
release=${version%.*}
start_cluster "$version"
run_chapters follow_changes_by_others delete_by_keys lose_broker_and_controller drain_broker elect_leaders \
    check_the_records
done_testing
