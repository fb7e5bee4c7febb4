#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The parts of bench.sh that measure kafops on real KRaft clusters. bench.sh sources this file.
# shellcheck disable=SC2154

changer=$top_srcdir/tests/bench/kraft.py
window=${IDLE_SECONDS:-30} # the interval of the rarest poll
# A console has read the configs of 500 topics after so many seconds.
lead=12

# kraft_cluster BROKERS OPTION...: the controller is separate, so that its work doesn't count as a
# broker's. The brokers get the JVM's second compiler and Kafka's default checkpoint interval.
kraft_cluster()
{
    cluster_down
    kraft_up 4.4.0 "$1" --controllers 1 --separate-controllers "${@:2}" \
        --broker-jvm -XX:TieredStopAtLevel=4 --broker-jvm -Xms512m --broker-jvm -Xmx512m \
        --set '*:replica.high.watermark.checkpoint.interval.ms=5000'
    bootstrap=127.0.0.1:$BROKER1_PORT
    sandbox make aaa 1 @1,2,3 || bail_out "can't create the topic that changes"
}

# has_partitions COUNT OPTION...: describe lists at least so many.
has_partitions()
{
    [ "$("$KAFOPS" describe --bootstrap-server "$bootstrap" --output tsv "${@:2}" 2>/dev/null |
        wc -l)" -gt "$1" ]
}

# warm_up PORT...: a broker in use has compiled the code that answers a console.
warm_up()
{
    local port
    for port; do "$changer" warm "$port" || bail_out "can't warm up the broker"; done
}

# processor_times PID...: prints the nanoseconds of each JVM, without those of its compilers.
processor_times()
{
    local pid
    for pid; do
        grep -L CompilerThre /proc/"$pid"/task/*/comm | sed 's/comm$/schedstat/' | xargs cat |
            awk '{ sum += $1 } END { printf "%.0f\n", sum }'
    done
}

# loads NAME SECONDS PID...: writes each JVM's percentage of a core to the file NAME.
loads()
{
    processor_times "${@:3}" >"$scratch/begun"
    sleep "$2"
    processor_times "${@:3}" | paste "$scratch/begun" - |
        awk -v s="$2" '{ printf "%.2f\n", ($2 - $1) / s / 1e7 }' >"$scratch/$1"
}

# broker_cost NAME LIMIT LEAD PID...: the most that a console on the topics adds to a broker's load,
# from LEAD seconds on. The baseline is the lower load before or after. Sets `own` to the console's.
broker_cost()
{
    local name=$1 limit=$2 lead=$3
    shift 3
    loads before $((window / 2)) "$@"
    console idle $((lead + window)) "$KAFOPS" --bootstrap-server "$bootstrap" >"$scratch/idle" &
    sleep $((lead + 2))
    loads with "$window" "$@"
    wait $! || bail_out "the console didn't stay live"
    read -r own _ <"$scratch/idle"
    loads after $((window / 2)) "$@"
    figure "$name" "$(paste "$scratch"/{before,with,after} | awk '
        { cost = $2 - ($1 < $3 ? $1 : $3); if (NR == 1 || cost > most) most = cost }
        END { printf "%.2f", (most > 0 ? most : 0) }')" '%core' '<' "$limit"
    note "before, with kafops for $window s, and after: $(paste -d/ "$scratch"/{before,with,after} | xargs) %"
}

change_latency()
{
    local median p99 times pid
    exec {times}< <(exec "$changer" timed "$BROKER1_PORT,$BROKER2_PORT,$BROKER3_PORT" aaa)
    pid=$!
    read -r _ <&"$times"
    read -r median p99 _ < <(console shown "$pid" aaa 101 "$KAFOPS" --bootstrap-server "$bootstrap" <&"$times")
    kill "$pid"
    figure '... from a change in Metadata to the terminal, median of 101' "$median" ms '<' 300
    figure '... 99 %' "$p99" ms '<' 1000
}

kraft_small()
{
    local first own
    kraft_cluster 3
    for first in 1 21 41 61; do
        seq -f 'bench-%g 25 3' "$first" $((first + 19)) | sandbox make || bail_out "can't create the topics"
        sandbox sync || bail_out "the brokers haven't applied the topics"
    done
    warm_up "$BROKER1_PORT" "$BROKER2_PORT" "$BROKER3_PORT"
    note 'KRaft, 80 topics x 25 x 3 on three warm brokers of Kafka 4.4.0; medians of 21, the tool of 3'
    took_warm kraft-describe 2000 describe --output tsv
    for _ in 1 2 3; do
        timed kraft-topics 2000 sandbox kafka --stock topics --bootstrap-server "$bootstrap" --describe
    done
    note "kafka-topics --describe: $(of kraft-topics) ms," \
        "$(ratio "$(of kraft-topics)" "$(of kraft-describe)") x kafops describe"
    first_screen 'KRaft, 2,000 partitions' 100
    change_latency
    broker_cost '... idle, a broker above its baseline' 1.5 2 "$BROKER1_PID" "$BROKER2_PID" "$BROKER3_PID"
    figure '... idle, kafops' "$own" '%core' '<' 0.3
    cluster_down
}

# Kafka refuses partitions whose brokers are all fenced, so they are created just after the kill.
kraft_large()
{
    local broker own churn
    kraft_cluster 4 --set '*:broker.session.timeout.ms=20000'
    for broker in 2 3 4; do sandbox kill-broker "$broker"; done
    "$changer" create "$BROKER1_PORT" 500 || bail_out "can't create the topics"
    warm_up "$BROKER1_PORT"
    poll has_partitions 50000 --unavailable-partitions || bail_out 'some partitions are missing or have a leader'
    note 'KRaft, 500 topics x 100 x 3 on stopped brokers; one warm broker of Kafka 4.4.0 answers'
    first_screen 'KRaft, 50,000 partitions' 500
    broker_cost '... idle, the broker above its baseline' 5 "$lead" "$BROKER1_PID"
    note "kafops takes $own % of a core"
    "$changer" churn "$BROKER1_PORT" aaa &
    churn=$!
    sleep 10 # the broker compiles the code that applies changes
    broker_cost '... ten changes a second, the same' 5 "$lead" "$BROKER1_PID"
    note "kafops takes $own % of a core"
    kill "$churn" || bail_out 'the changes have stopped'
    cluster_down
}
