#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Adds a broker and drains another under a producer. Kafka's own tools then show the layout that each
# plan promised, and it is even. $1 is the version; from 4.0 on, the mode is KRaft.
# shellcheck disable=SC2119,SC2016  # kafka_partitions needs no filter; fields of awk and variables of jq

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"

command -v kcat >/dev/null || skip_all 'kcat is not installed'
cd "$scratch" || exit
version=${1:-2.8.2}

client() { LD_PRELOAD='' timeout 60 kcat -q -b "127.0.0.1:$BROKER1_PORT" -t points "$@"; }

# Writes to all partitions, and adds what Kafka acknowledges to the file written.
produce()
{
    local round=0 records
    until [ -e stop-producing ]; do
        records=$(seq -f "record-$((round++))-%g" 40)
        client -P -X acks=all -X sticky.partitioning.linger.ms=0 <<<"$records" && echo "$records" >>written
        sleep 0.2
    done
}

has_written_more_than() { [ "$(wc -l <written)" -gt "$1" ]; }

# The lines of lists.log, as the plan changes them.
promised_lists()
{
    jq -r '.items[] | .target_replicas as $list
        | "\(.topic)-\(.partition) \($list[0]) \($list | join(",")) \($list | sort | join(","))"' plan.json |
        cat - lists.log | awk '!seen[$1]++' | sort
}

# Both print "TOPIC-PARTITION BROKER LOG-DIR". The plan says "any" for a replica that stays.
kafka_places() { kafka_replicas | cut -d' ' -f1-3; }
promised_places()
{
    jq -r '.items[] | "\(.topic)-\(.partition)" as $name
        | ([.target_replicas, .target_log_dirs] | transpose[] | select(.[1] != "any") | "\($name) \(.[0]) \(.[1])"),
            "\($name) \(.removing[]) removed"' plan.json |
        cat - places.log | awk '!seen[$1, $2]++ && $3 != "removed"' | sort
}

# carry_out GOAL...: plans the goal, runs the plan, and compares the result with the plan.
carry_out()
{
    local n_written lists places
    batch plan "$@" --throttle 4MB --output-file plan --json >plan.json || bail_out "no plan for $*"
    n_written=$(wc -l <written)
    ok "a run of $* ends" exits_with 0 reassign --reassignment-json-file plan --operate --execute \
        --expect-partitions "$(jq '[.items[] | select(.change != "none")] | length' plan.json)"
    ok '... while the producer writes' has_written_more_than "$n_written"
    lists=$(promised_lists) places=$(promised_places)
    ok '... and kafka-topics shows the planned lists and leaders' poll prints "$lists" kafka_partitions
    ok '... and kafka-log-dirs shows each replica in its planned log dir' poll prints "$places" kafka_places
    echo "$lists" >lists.log
    echo "$places" >places.log
}

# leaders_of TOPIC: how many partitions each leader has, in rising order.
leaders_of() { awk -v topic="^$1-" '$1 ~ topic { n[$2]++ } END { for (id in n) print n[id] }' lists.log | sort -n | xargs; }

options=(--set '*:auto.leader.rebalance.enable=false')
if [[ $version = 4.* ]]; then
    kraft_up "$version" 2 --controllers 1 "${options[@]}"
else
    kafka_up "$version" 2 "${options[@]}"
fi
printf '%s\n' 'points 8 2' 'notes 16 2' | must sandbox make
must sandbox fill points 16000000
must sandbox fill notes 160000
must sandbox add-broker >/dev/null
env_again
ok 'the cluster becomes healthy' exits_with 0 wait --until healthy --for 60
kafka_partitions >lists.log
kafka_places >places.log

: >written
produce 2>producer.log &
producer=$!
at_exit "touch '$scratch/stop-producing'; wait $producer 2>/dev/null"

carry_out --add 3
is 'the three brokers share the leaders of the topic with the data' "$(leaders_of points)" '2 3 3'

carry_out --drain 2
is 'the drained broker has no replica' "$(awk '$2 == 2' places.log)" ''
ok 'the other two share those leaders' grep -qxE '4 4|3 5' <(leaders_of points)

touch stop-producing
wait "$producer"
client -C -e | grep -a '^record-' | sort -u >consumed
is 'a consumer gets each acknowledged record' "$(sort -u written | comm -23 - consumed | wc -l)" 0
done_testing
