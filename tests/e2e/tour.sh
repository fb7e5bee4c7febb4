#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# tour.sh [VERSION]: the main job of kafops on three real brokers, by keys and in batch.
#
# The tour must never fail by chance. So each state that it looks at lasts until the tour ends that
# state, and each comparison with a broker waits, because brokers learn of a change later than ZooKeeper.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"

follower_rate=follower.replication.throttled.rate
follower_list=follower.replication.throttled.replicas

# The roles of the brokers: $controller stays, $stopped stops and returns, $drained is drained.
start_cluster()
{
    # Sessions and ISRs outlast a starved JVM. Small fetches keep a throttled copy slow: a follower
    # fetches once in 11 s, however low the rate.
    kafka_up "$1" 3 --zk-set maxSessionTimeout=180000 --set '*:zookeeper.session.timeout.ms=180000' \
        --set '*:replica.lag.time.max.ms=180000' --set '*:auto.leader.rebalance.enable=false' \
        --set '*:replica.fetch.max.bytes=131072'
    controller=$(sandbox controller) || bail_out "the cluster has no controller"
    stopped=$((controller % 3 + 1))
    drained=$((stopped % 3 + 1))
    cluster_name=$(sandbox zk-get /cluster/id | jq -r '.id[:6]')
    must sandbox make <<END
clicks 2 @$drained,$stopped
orders 1 @$drained,$controller
payments 2 @$stopped,$controller
refunds 1 @$stopped,$controller
tmp.a 2 @$controller,$stopped
tmp.b 1 @$controller,$drained
END
    must sandbox fill orders 8000000
}

follow_changes_by_others()
{
    console_start KAFOPS_LOG_FILE="$scratch/read-only.log" --zookeeper "$KAFOPS_ZK"
    ok 'the console opens read-only on the cluster' \
        wait_text -E "^ [A-Z]+ +$cluster_name .* 3/3 brokers .* live .* READ-ONLY"
    ok '... names its controller' poll shows_controller "$controller"
    ok '... and counts its topics' wait_text '6 topics, 9 partitions: all in sync'

    must sandbox kafka topics --create --topic old.tmp.a --replica-assignment "$controller"
    ok 'the console shows a new topic' wait_text -E '^. old\.tmp\.a +1 +1 +ok '
    # The tool fails until the broker that it asks knows the topic.
    poll sandbox kafka topics --alter --topic old.tmp.a --partitions 2 \
        --replica-assignment "$controller,$controller" >"$scratch/tool.log"
    ok '... and its new partition' wait_text -E '^. old\.tmp\.a +2 +1 +ok '

    enter ':topic orders'
    set_config topics orders retention.ms=7200000
    ok 'the console shows a config change' wait_text 'retention.ms 7200000'
    # A busy broker applies a new throttle late, and a copy would be done by then. These two settings
    # are in force from the broker's next start, so the drain only changes one low rate to another.
    set_config topics orders "$follower_list=*"
    ok '... and a second change of the same znode' wait_text "$follower_list *"
    set_config brokers "$stopped" "$follower_rate=2000"
    own_throttles="broker $stopped $follower_rate=2000"$'\n'"topic orders $follower_list=*"
    keys 1
    ok '... and the first config of a broker' wait_text -E '^. Throttles +2 '
    ok 'kafops dirs agrees with kafka-log-dirs' poll replicas_agree
}

show_dead_broker()
{
    must sandbox stop-broker "$stopped"
    ok 'the overview names the dead broker' wait_text -E "^. Broker $stopped .*is down"
    ok '... and the ISRs that shrank' wait_text -E "Under-replicated +7 +! in 4 topics"
    ok '... and the leaders that moved' wait_text -E "Not preferred +3 .* of the partitions"
    ok 'kafops describe agrees with kafka-topics' poll partitions_agree
    is 'kafops topics lists the under-replicated topics' \
        "$(items .topic topics --under-replicated-partitions | xargs)" 'clicks payments refunds tmp.a'
}

delete_by_pattern()
{
    local pattern='tmp\..*'
    select_topics "$pattern" 2
    keys D
    ok 'a read-only console refuses to delete' wait_message 'read-only: start with --operate'
    keys Escape U

    console_also --zookeeper "$KAFOPS_ZK" --operate
    select_topics "$pattern" 2
    keys D
    ok 'the check says which deletion will wait' \
        wait_text "Broker $stopped is down. The deletion will wait for the 2 replicas there"
    ok '... and its row shows that' screen_has -E 'tmp\.a .*will wait'
    is 'a dry run selects whole names only' "$(items '.topic, .action' delete --topic "$pattern" | xargs)" \
        'tmp.a would-delete tmp.b would-delete'
    local delete=(delete --topic "$pattern" --execute --expect-cluster "$cluster_name")
    ok 'kafops delete refuses without --operate' exits_with 3 "${delete[@]}" --expect-count 2
    ok '... and with a wrong count' exits_with 3 "${delete[@]}" --operate --expect-count 1

    # A warning that arrives later would discard the typed answer.
    wait_gone -E 'Checking (consumer groups|for writes)'
    keys Enter
    answer 3
    ok 'the console refuses a wrong count' wait_text "3 isn't the number of topics. Nothing was sent"
    is 'no refused deletion has reached ZooKeeper' "$(deletion_markers)" ''
    keys C-u
    answer 2
    wait_text "Type the cluster's"
    answer "$cluster_name"
    ok 'the topic on live brokers is deleted' wait_text -E '^. tmp\.b +done '
    ok "... as the controller's log says" poll controller_logged 'Deletion of topic tmp.b successfully completed'
}

explain_the_wait()
{
    ok 'the other deletion waits for the dead broker' wait_text -E "^. tmp\.a +waiting .* broker $stopped down"
    keys Home Enter
    ok '... and its page says what helps' wait_text -E "DO +Start broker $stopped\."
    ok 'kafops deletions names the same blocker' poll prints "waiting broker-down $stopped" \
        items 'select(.topic == "tmp.a") | "\(.state) \(.blockers[0] | "\(.kind) \(.broker)")"' deletions
    ok "the controller's log has the same reason" poll controller_logged 'Halted deletion of topics .*tmp.a.* offline replicas'
    is 'the dead broker still has its replicas' "$(on_disk "$stopped" tmp.a)" 'tmp.a-0 tmp.a-1'
    ok 'kafops delete --wait reports that the topic remains' \
        exits_with 4 delete --topic 'tmp\.a' --operate --execute --expect-count 1 --wait --for 1s
}

finish_when_broker_returns()
{
    must sandbox start-broker "$stopped"
    ok 'the deletion finishes when the broker returns' wait_text -E '^ tmp\.a +done '
    ok "... as the controller's log says" poll controller_logged 'Deletion of topic tmp.a successfully completed'
    ok '... and no disk has a replica of the two topics' poll prints '' on_disk '[123]' 'tmp.[ab]'
    console_select 0
    keys 2
    ok 'the read-only console shows that the topics are deleted and the ISRs have grown' \
        wait_text '5 topics, 8 partitions: all in sync'
    ok '... and that the broker is back' wait_text ' 3/3 brokers '
    ok 'the other topics are intact, and the returned broker leads none' poll partitions_are "$(initial_partitions "$controller")"
}

drain_broker()
{
    poll replicas_agree
    places_before=$(places)
    local bytes others
    bytes=$(stat -c %s "$KAFOPS_SANDBOX_DIR/broker-$drained"/d?/orders-0/*.log)
    others=$(printf '%s\n' "$controller" "$stopped" | sort | paste -sd,)
    is 'kafops plan replaces the drained broker, and copies the bytes that are on its disk' \
        "$(items '"\(.topic)-\(.partition) \(.target_replicas | sort | join(",")) \(.bytes_to_copy)"' plan --drain "$drained")" \
        "$(printf '%s\n' clicks-{0,1}" $others 0" "orders-0 $others $bytes")"
    planned=$(planned_partitions --drain "$drained")

    console_select 1
    keys 3
    wait_text -E "^. +$stopped +[0-9.:]+ +up .* 0 B .* 2( |\$)" # the plan needs this broker's log dirs
    plan_drain "$drained"
    ok 'the console makes the same plan' wait_text -E '3 partitions change, 7\.[0-9] MiB to copy; 0 errors'
    start_shown_plan 10KiB/s 3
    ok 'the run moves the empty partitions, and the throttle holds the full one' \
        wait_text -E "RUNNING +drain-$drained: 2 of 3 done, 1 moving"
    ok 'kafka-configs shows the throttle' poll has_throttle "broker $stopped $follower_rate=10240"
    ok 'kafka-topics shows the same move as kafops describe' poll partitions_agree
    console_select 0
    keys 5
    ok 'the read-only console follows the move' wait_text -E "orders +0 +$drained > $stopped .* drain-$drained"
    ok '... and shows its throttle' wait_text 'throttle 10 KiB/s'
}

lose_terminal_and_resume()
{
    terminals_stop
    is 'the run continues when the terminal is lost' "$(items .state reassign --runs)" running
    interrupt_runs
    is 'it is interrupted when its process ends' "$(items .state reassign --runs)" interrupted
    is '... and Kafka continues the move' "$(items '"\(.topic) \(.adding_replicas)"' moves)" "orders [$stopped]"
    ok '... with the throttle' has_throttle "broker $stopped $follower_rate=10240"

    console_start KAFOPS_VIEW= --zookeeper "$KAFOPS_ZK" --operate
    ok 'the next console offers the run' wait_text "Run drain-$drained is unfinished"
    keys 7
    wait_text 'No process drives this run'
    keys c
    ok '... and resumes it' wait_text -E "RUNNING +drain-$drained: 2 of 3 done, 1 moving"
    keys t
    enter 1GB/s
    ok 'the run finishes with a higher throttle' wait_text -E "DONE +drain-$drained: 3 of 3 done"
    ok '... and reports that the broker is empty' wait_text -E "GOAL +Broker $drained is empty"
    ok "the controller's log has the end of the move" controller_logged 'caught up .* partition orders-0'
    ok 'the replicas are as planned, and the new preferred leaders lead' poll partitions_are "$(
        echo "$planned"
        initial_partitions "$controller" | grep -vE '^(clicks|orders)'
    )"
    ok "the drained broker's disks have no replica" poll prints '' on_disk "$drained" '*'
    ok 'the run has restored the throttles' poll prints "$own_throttles" kafka_throttles
}

undo_drain()
{
    ok 'kafops reassign --undo runs to its end' exits_with 0 reassign --undo "$(items .name reassign --runs)" \
        --throttle 1GB --operate --execute --expect-partitions 3
    ok '... and restores replicas and leaders' poll partitions_are "$(initial_partitions "$controller")"
    ok '... and log dirs' poll prints "$places_before" places
}

drain_log_dir()
{
    local from to count
    from=$(awk -v broker="$controller" '$1 == "orders-0" && $2 == broker { print $3 }' <<<"$places_before")
    to=${from%?}$((3 - ${from: -1}))
    count=$(grep -cF "$from" <<<"$places_before")
    ok 'kafops plan saves the drain of a log dir' \
        exits_with 0 plan --drain-dir "$controller:$from" --output-file "$scratch/plan.json"
    local run=(reassign --reassignment-json-file "$scratch/plan.json")
    ok '... which --verify finds not done' exits_with 5 "${run[@]}" --verify
    ok 'kafops reassign runs the saved plan' exits_with 0 "${run[@]}" \
        --replica-alter-log-dirs-throttle 1GB --operate --execute --expect-partitions "$count"
    ok '... and moves the replicas of that log dir only' poll prints "${places_before//"$from"/"$to"}" places
    ok '... as kafka-log-dirs shows' poll replicas_agree
    ok '... and the disk' poll prints '' replicas_in "$from" '*'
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
    ok 'every partition is as at the start' poll partitions_are "$(initial_partitions "$stopped")"
    enter :quit
    ok 'the console ends' ended_with 0
}

check_the_records()
{
    is 'only the selected topics were ever queued for deletion' "$(deletion_markers)" 'tmp.a tmp.b'
    # shellcheck disable=SC2046  # session ids
    is 'the read-only console wrote nothing to ZooKeeper' "$(writes_of $(sessions_in "$scratch/read-only.log"))" ''
    ok 'the drain throttled the full partition before it reassigned it' in_txnlog_order \
        "set /config/brokers/$stopped .*$follower_rate\":\"10240\"" \
        'set /brokers/topics/orders .*"adding_replicas":\{"'
    ok 'the drain of the log dir was throttled' in_txnlog_order \
        "set /config/brokers/$controller .*log.dirs.io.max.bytes.per.second\":\"999999997\""
    ok 'no throttle of a run is left' poll prints "$own_throttles" kafka_throttles
    ok "the runs kept the topic's other setting" grep -q ' retention.ms=7200000 ' "$scratch/configs"

    is 'all three runs are done' "$(items .state reassign --runs | xargs)" 'done done done'
    # shellcheck disable=SC2016  # a variable of jq
    is 'the journal has intent and outcome of the deletion' \
        "$(journal 'map(select(.command == "delete-topics" and (.phase | IN("intent", "outcome"))))[]
            | .phase as $phase | .items[] | "\($phase) \(.topic) \(.outcome)"' | xargs)" \
        'intent tmp.a null intent tmp.b null outcome tmp.a taken outcome tmp.b taken'
    is '... and of every other kind of change' "$(finished_commands)" \
        'delete-topics elect-leaders move-log-dirs reassign-partitions set-throttles'
    is '... and no intent from read-only mode' "$(journal 'map(select(.phase == "intent").mode) | unique[]')" operate
}

# initial_partitions LEADER: the partitions where they were created. LEADER leads those that prefer $stopped.
initial_partitions()
{
    printf '%s\n' clicks-{0,1}" $drained $drained,$stopped" old.tmp.a-{0,1}" $controller $controller" \
        "orders-0 $drained $drained,$controller" {payments-{0,1},refunds-0}" $1 $stopped,$controller"
}

start_cluster "${1:-2.8.2}"
run_chapters follow_changes_by_others show_dead_broker delete_by_pattern explain_the_wait \
    finish_when_broker_returns drain_broker lose_terminal_and_resume undo_drain drain_log_dir \
    elect_leaders check_the_records
done_testing
