# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154  # the sandbox sets the variables
#
# The verbs that create, manage and fill topics.

# A set as a medium-sized company might have it: NAME PARTITIONS RF CONFIGS.
topic_set()
{
    cat <<'END'
orders.events 12 3 min.insync.replicas=2
orders.commands 6 3 min.insync.replicas=2
orders.snapshots 6 3 cleanup.policy=compact
orders.dead-letter 1 3 retention.ms=1209600000
payments.ledger 12 3 min.insync.replicas=2 retention.ms=-1
payments.authorisations 6 3 min.insync.replicas=2
payments.refunds 3 3
payments.fraud.scores 6 2
web.sessions 24 2 retention.ms=86400000
web.clicks 24 2 retention.ms=259200000 compression.type=lz4
web.searches 12 2
web.errors 3 2
mobile.sessions 12 2 retention.ms=86400000
mobile.push.outbox 6 3
inventory.stock 6 3 cleanup.policy=compact
inventory.reservations 6 3
catalog.products 6 3 cleanup.policy=compact max.message.bytes=2097152
catalog.prices 6 3 cleanup.policy=compact
shipping.labels 3 3
shipping.tracking 6 3
crm.contacts 3 3 cleanup.policy=compact
crm.consents 3 3 cleanup.policy=compact min.insync.replicas=2
email.outbox 3 3
email.bounces 1 2
audit.access 6 3 retention.ms=-1 min.insync.replicas=2
audit.changes 3 3 retention.ms=-1
metrics.hosts 12 1 retention.ms=3600000
metrics.jvm 6 1 retention.ms=3600000
logs.nginx 12 1 retention.ms=21600000 segment.bytes=104857600
logs.kubernetes 12 1 retention.ms=21600000
iot.telemetry 24 2 compression.type=lz4
iot.alerts 3 3
ml.features 6 2 cleanup.policy=compact
ml.predictions 6 2
team12.clicks.v1 3 1
team12.clicks.v2 3 2
team7.scratch 1 1
test-retention 1 1 retention.ms=60000
connect-configs 1 3 cleanup.policy=compact
connect-offsets 5 3 cleanup.policy=compact
connect-status 5 3 cleanup.policy=compact
END
}

verb_topics()
{
    topic_set | (helper KafkaTool topics "$(bootstrap)")
    (helper KafkaTool scatter "$(bootstrap)" "${1:-8000000}")
    (helper KafkaTool group "$(bootstrap)" shipping-service orders.events)
}

verb_make()
{
    if [ $# -gt 0 ]; then
        [ $# -ge 3 ] || die "make wants TOPIC PARTITIONS RF"
        printf '%s ' "$@" | helper KafkaTool topics "$(bootstrap)"
    else
        helper KafkaTool topics "$(bootstrap)"
    fi
}

verb_manage()
{
    local command
    if [ "${1:-}" = stop ]; then
        end_process operator KILL
        return
    fi
    [[ $# -ge 4 && $1 =~ ^[1-9][0-9]*$ ]] || die "manage wants SECONDS TOPIC PARTITIONS RF"
    kafka_at_least 2 4 || die "manage needs Kafka 2.4 or later"
    is_gone operator || die "a topic is managed already (see: manage stop)"
    mkdir -p "$dir/operator"
    helper_command TopicOperator "$(bootstrap)" "$@"
    spawn operator "${command[@]}"
}

verb_fill()
{
    [ $# -eq 2 ] || die "fill wants TOPIC BYTES"
    helper KafkaTool fill "$(bootstrap)" "$@"
}
