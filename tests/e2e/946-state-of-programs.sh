#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# A real Streams application and a real Connect worker. Each change that would break them names them.
#
# shellcheck disable=SC2317  # run_chapters calls the functions

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=production-lib.sh
. "$(dirname "$0")/production-lib.sh"

readonly version=${1:-4.4.0} streams='Kafka Streams application shop' connect='Kafka Connect'
readonly changelog=shop-counts-changelog worker=(connect workers my_connect_{configs,offsets,statuses})
readonly neighbours=(shop-archive wiki-changelog vpn_connect_status)

has_members() { [[ $(items .members groups --group "$1") =~ ^[1-9] ]]; }
previewed() { jq -r --arg topic "$1" ".items[] | select(.topic == \$topic) | $2" preview.json; }
deletion_names() { previewed "$1" '.findings[] | select(.severity == "warning").text' | grep -q "$2"; }
deletion_is_quiet() { [ "$(previewed "$1" 'any(.findings[]; .text | test("state"))')" = false ]; }
# names OWNER ARG...: the command succeeds with a warning about this owner.
names() { batch "${@:2}" >said.log 2>&1 && grep -q "warning: .*$1" said.log; }
is_quiet() { batch "$@" >said.log 2>&1 && ! said 'Streams|Connect|state'; }

start_programs()
{
    production_up "$version" 2 --set '*:offsets.topic.num.partitions=1' --set '*:default.replication.factor=1'
    printf '%s\n' '__consumer_offsets 1 @1' 'orders 4 @1' "${neighbours[@]/%/ 1 @2}" | must sandbox make
    write orders 10
    must sandbox consume shop orders counting
    must sandbox "${worker[@]}"
    poll eval "batch topics | grep -q $changelog"
    poll has_members workers
    must sandbox sync
}

a_worker_group()
{
    is 'the lag of Connect workers is unknown' "$(items '"\(.type) \(.lag)"' groups --group workers)" 'connect null'
    ok '... so they never count as caught up' exits_with 5 wait --until caught-up --group workers
}

a_deletion()
{
    local topic age
    age=$(($(date +%s%3N) - $(client orders -C -e -o -1 -f %T)))
    batch delete --topic '[^_].*' --json >preview.json 2>batch.log
    is 'the preview of a deletion succeeds' $? 0
    for topic in $changelog shop-counts-repartition; do
        ok "... and names the application of $topic" deletion_names "$topic" "$streams"
    done
    for topic in "${worker[@]:2}"; do
        ok "... and the worker of $topic" deletion_names "$topic" "$connect"
    done
    for topic in "${neighbours[@]}"; do
        ok "... and no owner of $topic" deletion_is_quiet "$topic"
    done
    is '... and has the age that a consumer sees' "$(previewed orders ".newest_record_age_ms - $age | . >= 5000 and . < 30000")" true
}

other_changes()
{
    local topic
    ok 'the end of compaction names Streams' names "$streams" configs --topic $changelog --add-config cleanup.policy=delete
    ok '... and Connect' names "$connect" configs --topic my_connect_offsets --add-config cleanup.policy=delete
    ok 'a retention names Streams' names "$streams" configs --topic shop-counts-repartition --add-config retention.ms=1s
    for topic in orders $changelog; do
        ok "new partitions of $topic name Streams" names 'can stop shop' add-partitions --topic "$topic" --total 5
    done
    for topic in "${neighbours[@]}"; do
        ok "a retention of $topic names no owner" is_quiet configs --topic "$topic" --add-config retention.ms=1s
        ok '... nor do new partitions' is_quiet add-partitions --topic "$topic" --total 2
    done
}

an_ignored_warning()
{
    ok 'a second partition for its configs names Connect' names "$connect .* fails at its next start" \
        add-partitions --topic my_connect_configs --total 2 --operate --execute
    must sandbox connect stop
    must sandbox "${worker[@]}"
    ok '... which then fails at its start' poll grep -q 'required to have a single partition' "$KAFOPS_SANDBOX_DIR/connect/out"
}

a_dead_broker()
{
    must sandbox consume shop stop
    must sandbox stop-broker 2
    ok 'a rescue names Streams' names "$streams" rescue --topic $changelog --recreate-empty
    ok '... and Connect' names "$connect" rescue --topic my_connect_offsets --recreate-empty
    ok '... and no owner of a neighbour' is_quiet rescue --topic wiki-changelog --recreate-empty
    ok 'a script that deletes the changelog gets the warning' names "$streams" \
        delete --topic $changelog --operate --execute --expect-count 1 --expect-cluster "$(kraft_cluster_name)"
}

run_chapters start_programs a_worker_group a_deletion other_changes an_ignored_warning a_dead_broker
done_testing
