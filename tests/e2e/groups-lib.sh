# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154  # harness.sh sets the variables
#
# Starts a cluster for consumer groups, and reads their offsets with kafops and with Kafka's tool.

# groups_cluster VERSION BROKERS [OPTION...]: sets `connect`. From 4.0 on, the mode is KRaft.
groups_cluster()
{
    if [[ $1 == 4.* ]]; then
        kraft_up "$@" --controllers 1
        connect=(--bootstrap-server "$KAFOPS_BOOTSTRAP")
    else
        kafka_up "$@"
        connect=(--zookeeper "$KAFOPS_ZK")
    fi
}

batch() { isolated "$KAFOPS" "$@" "${connect[@]}" </dev/null 2>>"$scratch/batch.log"; }

# our_offsets GROUP, kafkas_offsets GROUP: print "TOPIC PARTITION COMMITTED END LAG", sorted.
our_offsets()
{
    batch groups --group "$1" --partitions --json |
        jq -r '.items[] | "\(.topic) \(.partition) \(.committed) \(.end) \(.lag)"' | sort
}

kafkas_offsets()
{
    sandbox kafka consumer-groups --describe --group "$1" 2>>"$scratch/tool.log" | awk '
        /CURRENT-OFFSET/ { first = $1 == "GROUP" ? 2 : 1; next }
        first && NF > 4 { print $first, $(first + 1), $(first + 2), $(first + 3), $(first + 4) }' | sort
}

group_is() { batch groups --group "$1" --json | jq -e ".items[0] | $2" >/dev/null; }

# prints TEXT COMMAND...: the command prints TEXT.
prints() { [ "$("${@:2}")" = "$1" ]; }

# items FILTER ARG...: prints jq's FILTER of each item of a command.
items() { batch "${@:2}" --json | jq -r ".items[] | $1"; }

# first_offset TOPIC, end_offset TOPIC: of partition 0, as Kafka reports them to another client.
offset_at() { kcat -Q -b "$KAFOPS_BOOTSTRAP" -t "$1:0:$2" | awk '{ print $NF }'; }
first_offset() { offset_at "$1" -2; }
end_offset() { offset_at "$1" -1; }

# load TOPIC PER_SECOND [KEYS]: writes records of 1,000 bytes until the test ends. Sets $loader.
load()
{
    python3 -c '
import itertools, sys, time
rate, keys, begun = int(sys.argv[1]), int(sys.argv[2]), time.monotonic()
for n in itertools.count():
    time.sleep(max(0, begun + n / rate - time.monotonic()))
    print(f"{n % keys if keys else n}:".ljust(1000, "x"), flush=True)' "$2" "${3:-0}" 2>/dev/null |
        kcat -P -b "$KAFOPS_BOOTSTRAP" -t "$1" -K: -X linger.ms=100 2>>"$scratch/kcat.log" &
    loader=$!
    at_exit "kill $loader 2>/dev/null"
}
