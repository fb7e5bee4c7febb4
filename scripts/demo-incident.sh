# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154  # scripts/demo sets the variables
#
# The demo's cluster, and what happens in its first minute. Kafka's own tools make every change.
#
# Brokers 4 and 5 are new, and have few replicas. So a plan has something to balance, and no
# partition goes offline while they are down.

# start_cluster OPTION...: takes the options of `sandbox up`.
start_cluster()
{
    "$sandbox" up "$@" --set 1:broker.rack=rack-a --set 2:broker.rack=rack-b --set 3:broker.rack=rack-c
    say "creating topics and consumers"
    "$sandbox" topics
    "$sandbox" produce 100 '(orders|payments|web|email|search|iot)\..*'
    "$sandbox" consume billing payments.ledger,payments.refunds healthy members=2
    "$sandbox" consume orders-indexer orders.events stuck=3
    "$sandbox" consume clickstream web.clicks,web.sessions,web.searches healthy
    say "adding brokers 4 and 5"
    "$sandbox" add-broker --set 4:broker.rack=rack-d
    "$sandbox" add-broker --set 5:broker.rack=rack-e
    "$sandbox" make <<END
audit.archive 1 @1,2,3
legacy.clicks 6 @1,4,5
search.index 4 @1,4,5
warehouse.exports 18 @1,2,3
$(printf 'fraud-detection-prod-%s-KSTREAM-AGGREGATE-STATE-STORE-%s-changelog 1 @1,2,3\n' \
    v1 0000000003 v1 0000000013 v2 0000000003 v2 0000000013)
END
    say "writing records"
    "$sandbox" fill audit.archive 30000000
    "$sandbox" fill warehouse.exports 54000000
    "$sandbox" fill legacy.clicks 3000000
    alter_broker_1 --add-config "$dir_throttle=$copy_rate"
}

dir_throttle=replica.alter.log.dirs.io.max.bytes.per.second
alter_broker_1() { "$sandbox" kafka configs --alter --entity-type brokers --entity-name 1 "$@"; }

# ---- the steps ----

move_log_dir()
{
    local home=$KAFOPS_SANDBOX_DIR/broker-1 target=d1
    [ ! -d "$home/d1/audit.archive-0" ] || target=d2
    "$sandbox" move-dir audit.archive 1 "$home/$target"
}

# With ZooKeeper, the deletion waits for both brokers. In KRaft mode, it doesn't.
block_deletion()
{
    "$sandbox" stop-broker 4
    "$sandbox" stop-broker 5
    "$sandbox" kafka topics --delete --topic 'legacy\.clicks'
}

retry_deletion() { "$sandbox" start-broker 4; }

recover()
{
    "$sandbox" start-broker 5
    alter_broker_1 --delete-config "$dir_throttle"
}

# at_second N STEP: runs STEP, but no sooner than N seconds after the start.
# A step may fail because of what the user did meanwhile. The brokers must still return.
at_second()
{
    [ "$SECONDS" -ge "$1" ] || sleep $(($1 - SECONDS))
    "$2" || say "$2 failed"
}

play_incident()
(
    SECONDS=0
    at_second 2 move_log_dir
    at_second 6 block_deletion
    at_second 24 retry_deletion
    at_second 44 recover
)
