#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The part of bench.sh that measures consumer groups, rates, forecasts and a rescue.
# bench.sh sources this file.
# shellcheck disable=SC2154

resident_kib() { KAFOPS_VIEW=$1 "$bench/ptybench" idle 25 "$KAFOPS" --bootstrap-server "$bootstrap" | cut -d' ' -f2; }

ten_thousand_partitions()
{
    local first
    kraft_cluster 3 --broker-jvm -Xmx1g
    for first in $(seq 1 10 100); do
        seq -f 'bench-%g 100 1' "$first" $((first + 9)) | sandbox make || bail_out "can't create the topics"
        sandbox sync || bail_out "the brokers haven't applied the topics"
    done
}

many_rates()
{
    local own first
    start_brokers answering --topics 4000 --partitions 50 --brokers 12
    read -r own _ < <(console_view=dirs console idle 110 "$KAFOPS" --bootstrap-server "$bootstrap")
    figure 'rates in view 6, 200,000 partitions x 3 on scripted brokers: kafops' "$own" '%core' '<' 3
    kill "$served"
    ten_thousand_partitions
    for first in $(seq 100); do sandbox fill "bench-$first" 400000; done
    note 'KRaft, 10,000 partitions with records, three brokers of Kafka 4.4.0'
    for first in $(seq 11); do
        took forecast 100 "$KAFOPS" configs --topic 'bench-.*' --add-config retention.ms=1h --output tsv \
            --bootstrap-server "$bootstrap"
    done
    figure '... the forecast of a shorter retention' "$(of forecast)" ms '<' 1000
    sandbox produce 500 'bench-.*'
    # Until their code is compiled, the brokers' load falls by more than a console costs.
    console_view=dirs console idle 150 "$KAFOPS" --bootstrap-server "$bootstrap" >/dev/null
    console_view=dirs broker_cost '... view 6 under writes, a broker above its baseline' 1 22 \
        "$BROKER1_PID" "$BROKER2_PID" "$BROKER3_PID"
    figure '... view 6, kafops' "$own" '%core' '<' 1
    cluster_down
}

many_groups()
{
    local own
    ten_thousand_partitions
    sandbox commit 100 'bench-.*' || bail_out "can't create the groups"
    took_warm groups-few 100 groups --output tsv
    sandbox commit 1000 'bench-.*' || bail_out "can't create the groups"
    note 'KRaft, 1,000 groups x 100 offsets on 10,000 partitions, three warm brokers of Kafka 4.4.0'
    took_warm groups-many 1000 groups --output tsv
    for _ in 1 2 3; do
        timed groups-tool 100000 sandbox kafka --stock consumer-groups --describe --all-groups
    done
    note "ms: kafka-consumer-groups $(of groups-tool); kafops with 100 groups $(of groups-few)"
    figure '... kafka-consumer-groups / kafops groups' "$(ratio "$(of groups-tool)" "$(of groups-many)")" x '>=' 20
    figure '... 1,000 groups / 100 groups' "$(ratio "$(of groups-many)" "$(of groups-few)")" x '<=' 10
    console_view=groups broker_cost '... view 0, a broker above its baseline' 2 "$lead" \
        "$BROKER1_PID" "$BROKER2_PID" "$BROKER3_PID"
    figure '... view 0, kafops' "$own" '%core' '<' 2
    figure '... view 0, memory above a console that has read no group' \
        $((($(resident_kib groups) - $(console rss "$KAFOPS" --bootstrap-server "$bootstrap")) / 1024)) MB '<' 50
    broker_cost '... another view, a broker above its baseline' 1.5 "$lead" "$BROKER1_PID" "$BROKER2_PID" "$BROKER3_PID"
    note "kafops takes $own % of a core"
    cluster_down
}

busy_overview()
{
    local own bytes
    ten_thousand_partitions
    sandbox commit 100 'bench-.*' || bail_out "can't create the groups"
    sandbox produce 500 'bench-.*'
    note 'the overview at 160x50: 10,000 partitions and 100 groups under writes, three brokers of Kafka 4.4.0'
    # shellcheck disable=SC2034  # console() reads them
    local console_view=overview console_size=-wall window=$((window > 60 ? window : 60))
    # Until their code is compiled, the brokers' load falls by more than a console costs.
    console idle "${WARM_UP:-150}" "$KAFOPS" --bootstrap-server "$bootstrap" >/dev/null
    broker_cost '... the overview, a broker above its baseline' 2 22 "$BROKER1_PID" "$BROKER2_PID" "$BROKER3_PID"
    read -r _ _ bytes <"$scratch/idle"
    figure '... the overview, kafops' "$own" '%core' '<' 1
    figure '... the overview, to the terminal' $((bytes / (22 + window))) B/s '<' 1000
    cluster_down
}

# Each topic has records of 2 days ago, 1 day ago and now. Its group has read the first record.
many_forecasts()
{
    local n options
    cluster_down
    kraft_up 4.4.0 1 --broker-jvm -XX:TieredStopAtLevel=4 --broker-jvm -Xmx2g \
        --set '*:log.index.size.max.bytes=4096' --set '*:group.coordinator.append.linger.ms=0'
    "$changer" readers "$BROKER1_PORT" 10000 || bail_out "can't create the topics and their groups"
    options=(--output tsv --timeout 120 --bootstrap-server "$KAFOPS_BOOTSTRAP")
    for n in $(seq 8); do
        ((n != 4)) || rm "$scratch"/all-{groups,forecasts} # the broker is warm now
        took all-groups 10000 "$KAFOPS" groups "${options[@]}"
        took all-forecasts 10000 "$KAFOPS" configs --topic 'bench-.*' --add-config retention.ms=6h "${options[@]}"
    done
    [ "$(grep -c reader- "$scratch/all-forecasts.out")" -eq 10000 ] || bail_out 'the forecast omits groups'
    note "10,000 topics and as many groups on one broker of Kafka 4.4.0, medians of 5, ms:" \
        "forecast $(of all-forecasts), groups $(of all-groups)"
    figure 'the forecast of a shorter retention / groups' "$(ratio "$(of all-forecasts)" "$(of all-groups)")" x '<=' 2
    cluster_down
}

has_isr()
{
    [ "$("$KAFOPS" describe --topic 'bench-.*' --json --bootstrap-server "$KAFOPS_BOOTSTRAP" |
        jq -c '[.items[].isr | length] | unique')" = "[$1]" ]
}

# Broker 1 is gone. Brokers 2 and 3 have a batch of each partition, and are out of sync.
many_offline()
{
    local first verb
    kraft_cluster 3 --broker-jvm -Xmx1g --set '*:log.index.size.max.bytes=4096'
    for first in $(seq 1 5 50); do
        seq -f 'bench-%g 100 @1,2,3' "$first" $((first + 4)) | sandbox make || bail_out "can't create the topics"
    done
    WAIT=300 poll has_isr 3
    for first in $(seq 50); do sandbox fill "bench-$first" 400000; done
    for verb in 'stop-broker 2' 'stop-broker 3' 'kill-broker 1' 'start-broker 2' 'start-broker 3'; do
        # shellcheck disable=SC2086  # a verb and a broker
        WAIT=300 sandbox $verb || bail_out "can't $verb"
    done
    bootstrap=127.0.0.1:$BROKER2_PORT
    WAIT=300 poll "$KAFOPS" rescue --output tsv --bootstrap-server "$bootstrap" >/dev/null 2>&1
    for _ in $(seq 11); do took rescue 5000 "$KAFOPS" rescue --output tsv --bootstrap-server "$bootstrap"; done
    figure 'rescue, 5,000 offline partitions with 2 live replicas' "$(of rescue)" ms '<' 2000
    cluster_down
}
