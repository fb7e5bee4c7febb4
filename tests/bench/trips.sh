#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The part of bench.sh that counts round trips through slow_link.py. bench.sh sources this file.
# shellcheck disable=SC2154

trip_ms=${TRIP_MS:-300}
link=$scratch/link

# link_up ARG...: starts slow_link.py. Sets `link_pid`, and `bootstrap` to its first broker.
link_up()
{
    rm -rf "$link"
    mkdir "$link"
    "$top_srcdir/tests/bench/slow_link.py" "$link" "$@" &
    link_pid=$!
    poll test -s "$link/address"
    bootstrap=$(cat "$link/address")
}

link_down()
{
    [ -z "${link_pid:-}" ] || kill "$link_pid"
    link_pid=
}
at_exit link_down

is_link_idle() { [ "$(cat "$link/open")" = 0 ]; }

# Prints the requests of the last run by round trip. The first request is in round trip $1.
list_trips()
{
    awk -v first="$1" -v trip_ms="$trip_ms" '
        NR == 1 { begun = $1 }
        { print first + int(($1 - begun) / trip_ms + 0.25), $3 }' "$link/requests" |
        sort -n | uniq -c | awk '
        $2 != trip { trip = $2; printf "%s  round trip %d, API keys:", (NR > 1 ? "\n" : ""), trip }
        { printf " %d (%d)", $3, $1 }
        END { print "" }'
}

# count_trips TITLE TARGET FUNCTION ARG...: FUNCTION NAME ARG... adds milliseconds to the file NAME.
# Load only adds time, so the best runs count.
count_trips()
{
    local delay near far trips
    for delay in 0 "$trip_ms"; do
        echo "$delay" >"$link/delay"
        rm -f "$scratch/trips-$delay"
        for _ in 1 2 3 4 5; do
            poll is_link_idle
            : >"$link/requests"
            "$3" "trips-$delay" "${@:4}" --bootstrap-server "$bootstrap"
        done
    done
    near=$(best <"$scratch/trips-0")
    far=$(best <"$scratch/trips-$trip_ms")
    trips=$(awk "BEGIN { printf \"%.0f\", ($far - $near) / $trip_ms }")
    # On a busy machine, the work hides behind the delay, and the count is too low.
    ((${near%.*} < ${far%.*} / 3)) || trips=unknown
    figure "$1" "$trips" trips '<=' "$2"
    note "$far ms with a round trip of $trip_ms ms, and $near ms without"
}

# These fields need the tails, the searches by time, and the configs.
has_all_fields()
{
    jq -e '.complete and (.items | length == 31 and
        all(.lag and .last_commit_at and .seconds_behind) and any(.seconds_until_loss))' "$1" >/dev/null
}

trips_of_commands()
{
    cluster_down
    kraft_up 4.4.0 3
    sandbox topics || bail_out "can't create the topics"
    sandbox commit 30 '[^_].*' || bail_out "can't create the groups"
    link_up "$BROKER1_PORT" "$BROKER2_PORT" "$BROKER3_PORT"
    count_trips 'describe, on three brokers of Kafka 4.4.0' 5 timed 200 "$KAFOPS" describe
    count_trips '... status' 6 timed 1 "$KAFOPS" status
    count_trips '... dirs' 6 timed 6 "$KAFOPS" dirs
    count_trips '... groups, 31 groups' 12 timed 1 "$KAFOPS" groups --json
    has_all_fields "$scratch/trips-$trip_ms.out" || bail_out 'groups has left fields empty'
    list_trips 2
    link_down
    cluster_down
}

time_headline()
{
    KAFOPS_VIEW='' "$bench/ptybench" healthy "$KAFOPS" "${@:2}" >>"$scratch/$1" || bail_out 'no headline'
}

# The scripted broker 2 also answers for the brokers from 10 on.
trips_of_headline()
{
    local peer=$scratch/peer first second count
    "$top_srcdir/tests/peer/certs.sh" "$peer" >/dev/null 2>&1
    cat >"$peer/client.properties" <<END
security.protocol=SASL_SSL
ssl.truststore.type=PEM
ssl.truststore.location=$peer/ca.pem
sasl.mechanism=PLAIN
sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="a" password="b";
END
    chmod 600 "$peer/client.properties"
    : >"$peer/state"
    "$top_srcdir/tests/peer/cluster.py" "$peer" 20 &
    at_exit "kill $!"
    poll test -s "$peer/address"
    read -r first second _ <"$peer/ports"
    link_up "$first" "$second" --tls "$peer/good.pem" "$peer/good.key"
    for count in 6 100; do
        echo kraft kafka-3.7 oauth "$(seq -f "at-%g=127.0.0.1:$second" 10 $((count + 7)))" >"$peer/state"
        count_trips "first headline, TLS 1.3 and PLAIN, $count scripted brokers" 13 \
            time_headline --command-config "$peer/client.properties"
    done
    list_trips 3
    link_down
}
