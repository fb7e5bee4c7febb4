# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2034,SC2154  # the parts of the sandbox share their variables
#
# Migrates a ZooKeeper cluster to KRaft and back, in the steps of Kafka's manual.
#
#   NODE/zookeeper.properties   a broker's settings before the migration
#   NODE/migrating.properties   its settings in ZooKeeper mode during the migration

readonly migration_controller=101

is_migrating() { [ -d "$dir/controller-$migration_controller" ]; }
has_node() { (verb_zk_get "$1") >/dev/null 2>&1; }
is_kraft_broker() { grep -q '^process\.roles=' "$dir/broker-$1/server.properties"; }
has_copied() { grep -qs 'Finished initial migration of ZK metadata to KRaft\|Completed migration of metadata' "$1"; }

# restart_with NODE FILE: restarts the node with the settings of that file in its folder.
restart_with()
{
    is_gone "$1" || end_process "$1" TERM
    cp "$dir/$1/$2" "$dir/$1/server.properties"
    node_start "${1##*-}"
}

is_in_sync() { [ -z "$(verb_kafka topics --describe --under-replicated-partitions 2>&1)" ]; }

# restart_broker N FILE: also waits until the broker has caught up, as a rolling restart does.
restart_broker()
{
    restart_with "broker-$1" "$2"
    poll "$start_deadline" is_in_sync || die "broker $1 hasn't caught up after $start_deadline s"
}

migrate_begin()
{
    ! is_migrating || die "the migration has begun already"
    kafka_at_least 3 9 || die "a migration needs Kafka 3.9"
    cluster_id=$(verb_zk_get /cluster/id | sed 's/.*"id":"\([^"]*\)".*/\1/')
    kraft_prepare 1 yes
    set_properties "$dir/controller-$migration_controller/server.properties" \
        zookeeper.metadata.migration.enable=true "zookeeper.connect=$(zk_connect)" inter.broker.listener.name=PLAINTEXT
    kraft_format "$migration_controller"
    node_start "$migration_controller"
    poll "$start_deadline" has_node /migration || die "the controller hasn't created /migration"
}

migrate_copy()
{
    local n home
    for n in $(numbers_of broker); do
        home=$dir/broker-$n
        cp "$home/server.properties" "$home/zookeeper.properties"
        cp "$home/server.properties" "$home/migrating.properties"
        set_properties "$home/migrating.properties" zookeeper.metadata.migration.enable=true \
            "controller.quorum.voters=$migration_controller@127.0.0.1:$(controller_port "$migration_controller")" \
            controller.listener.names=CONTROLLER listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
        restart_broker "$n" migrating.properties
    done
    poll "$start_deadline" has_copied "$dir/controller-$migration_controller/server.log" ||
        die "the controller hasn't copied the metadata after $start_deadline s"
}

migrate_broker()
{
    need_broker "${1:-}"
    local home=$dir/broker-$1
    [ -f "$home/migrating.properties" ] || die "the metadata isn't copied yet (see: migrate copy)"
    sed '/^zookeeper\./d; s/^broker\.id=/node.id=/; $a process.roles=broker' "$home/migrating.properties" >"$home/kraft.properties"
    restart_broker "$1" kraft.properties
}

migrate_finish()
{
    local n home=$dir/controller-$migration_controller
    for n in $(numbers_of broker); do
        is_kraft_broker "$n" || die "broker $n is still in ZooKeeper mode (see: migrate broker)"
    done
    sed '/^zookeeper\./d' "$home/server.properties" >"$home/kraft.properties"
    restart_with "controller-$migration_controller" kraft.properties
}

# brokers_know_controller: a broker is the controller, and each broker has accepted metadata from it.
brokers_know_controller()
{
    local id epoch n
    id=$(controller_id) || return 1
    epoch=$(verb_zk_get /controller_epoch) || return 1
    for n in $(numbers_of broker); do
        grep -q "id=$id epoch=$epoch] Received response UpdateMetadataResponseData(errorCode=0) .*(id: $n " \
            "$dir/broker-$id/controller.log" || return 1
    done
}

# Leaves /migration, as an operator may.
migrate_back()
{
    local n
    for n in $(numbers_of broker); do
        ! is_kraft_broker "$n" || restart_broker "$n" migrating.properties
    done
    end_process "controller-$migration_controller" TERM
    rm -r "$dir/controller-$migration_controller"
    printf 'delete\t/controller\n' | (verb_zk_batch)
    # A broker that still knows the KRaft controller asks it for the controlled shutdown, and waits 5 minutes.
    poll "$start_deadline" brokers_know_controller ||
        die "not every broker knows the new controller after $start_deadline s"
    for n in $(numbers_of broker); do
        [ ! -f "$dir/broker-$n/zookeeper.properties" ] || restart_broker "$n" zookeeper.properties
    done
}

verb_migrate()
{
    case ${1:-} in
    begin) ;;
    copy | broker | finish | back) is_migrating || die "the migration hasn't begun (see: migrate begin)" ;;
    *) die "migrate wants begin, copy, broker N, finish or back" ;;
    esac
    "migrate_$1" "${@:2}"
}
