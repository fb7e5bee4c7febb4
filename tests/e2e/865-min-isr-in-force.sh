#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Real clients stop exactly where kafops has said so. Topic rNmM has N replicas, one of them on
# broker 4, and min.insync.replicas=M. Kafka 3.7 and later cap that setting.
#
# shellcheck disable=SC2016,SC2317  # variables of jq; run_chapters calls the functions

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"

command -v kcat >/dev/null || skip_all "kcat is not installed"

version=$1 topics=(r{1,2,3}m{1,2,3}) running=(1 2 3 4) plan=$scratch/plan.json
caps() { [ "$version" != 2.8.2 ]; }
# by_version OLD NEW
by_version() { if caps; then echo "$2"; else echo "$1"; fi; }
client() { LD_PRELOAD='' timeout 60 kcat -q -b "127.0.0.1:$BROKER1_PORT" -p 0 -t "$@" 2>/dev/null; }

# ---- stopped clients, as words such as r1m2:producer ----

write_record() { client "$1" -P -X "acks=$2" -X retries=0 -X message.timeout.ms=4000 <<<"$3"; }

try_clients()
{
    local record is_written=yes
    record=$(now_ms)
    write_record "$1" 1 "$record" || is_written=no
    write_record "$1" all "$record" || echo "$1:producer"
    [ $is_written = yes ] && client "$1" -C -o -2 -e | grep -x "$record" >/dev/null ||
        echo "$1:consumer"
}

words() { xargs -n 1 | sort -u | xargs; }
stopped() { for topic in "${topics[@]}"; do try_clients "$topic" & done | words; }

# in_findings ARG...: the clients that the findings of a dry run call stopped.
in_findings()
{
    batch "$@" --json 2>"$scratch/batch.log" | jq -r '.findings[]
        | select(.kind == "outage" or .kind == "below-min-isr")
        | "\(.topic):producer", (select(.text | test("consumers")) | "\(.topic):consumer")' | words
}

under_min_now() { items 'select(.under_min_isr > 0) | "\(.topic):producer"' topics | words; }

# ---- the count of the brokers ----

brokers_count()
{
    for broker in "${running[@]}"; do
        sandbox jmx --broker "$broker" kafka.server:type=ReplicaManager,name=UnderMinIsrPartitionCount
    done | jq -s add
}

status_count()
{
    batch status --output nagios | grep -oE '\b(offline|under_min_isr)=[0-9]+' |
        awk -F = '{ n[$1] = $2 } END { print n["under_min_isr"] - n["offline"] }'
}

# clients_stop WHEN PREDICTED
clients_stop()
{
    ok "$1, these clients stop: ${2:-none}" poll prints "$2" stopped
    ok "... and status agrees with UnderMinIsrPartitionCount" poll agree brokers_count status_count
}

# ---- moves ----

n_moving() { items .topic reassign --list | wc -l; }

# All partitions copy at once, and too slowly to finish.
start_plan()
{
    must batch reassign --reassignment-json-file "$plan" --throttle 1000 --no-wait --operate --execute \
        --expect-partitions 9 "$@"
    poll prints 9 n_moving
}

printed_pattern() { sed -n 's/.*To accept the harm, .* --accept //p' "$scratch/batch.log" | xargs; }

# move_and_cancel WHEN GOAL...
move_and_cancel()
{
    local predicted accept=()
    predicted=$({ under_min_now; in_findings plan "${@:2}"; } | words)
    ok "$1, an outage is an error of the plan" exits_with "$(by_version 0 3)" plan "${@:2}"
    ! caps || accept=(--accept "$(printed_pattern)")
    must batch plan "${@:2}" "${accept[@]}" --output-file "$plan"
    start_plan "${accept[@]}"
    clients_stop "$1" "$predicted"
    is '... while all partitions still copy' "$(n_moving)" 9
    predicted=$(in_findings reassign --cancel)
    must batch reassign --cancel --operate --execute --expect-partitions 9
    clients_stop 'after the cancel' "$predicted"
}

# ---- chapters ----

start_cluster()
{
    local topic lists=('' 4 '1,4' '1,2,4')
    "$(by_version kafka_up kraft_up)" "$version" 4 --set '*:min.insync.replicas=2'
    for topic in "${topics[@]}"; do
        echo "$topic 1 @${lists[${topic:1:1}]} min.insync.replicas=${topic:3}"
    done | sed 's/ min.insync.replicas=2//' >"$scratch/topics"
    must sandbox make <"$scratch/topics"
    head -c 15000000 /dev/urandom | base64 -w 10000 >"$scratch/records"
    for topic in "${topics[@]}"; do must client "$topic" -P -X acks=1 -l "$scratch/records"; done
}

at_rest()
{
    clients_stop 'at rest' "$(under_min_now)"
    ok 'too few replicas are critical only before Kafka 3.7' exits_with "$(by_version 2 0)" status
    ok '--under-min-isr-partitions agrees with kafka-topics' partitions_agree --under-min-isr-partitions
    ok '--at-min-isr-partitions agrees with kafka-topics' partitions_agree --at-min-isr-partitions
}

drain() { move_and_cancel 'during a drain' --drain 4; }
more_replicas() { move_and_cancel 'while replicas are added' --replication-factor 4; }

run_printed()
{
    local command
    while read -r -a command; do
        must isolated "$KAFOPS" "${command[@]:1}" </dev/null
    done < <(jq -r ".outages[].$1" "$scratch/advice.json")
    must sandbox sync
}

overrides() { items '"\(.topic) \(.overrides)"' topics --topics-with-overrides; }

the_advice()
{
    local before
    caps || return 0
    before=$(overrides)
    batch plan --drain 4 --json >"$scratch/advice.json"
    run_printed lower_command
    ok 'after the printed commands, the drain has no error' exits_with 0 plan --drain 4 --output-file "$plan"
    start_plan
    clients_stop 'during that drain' ''
    must batch reassign --cancel --operate --execute --expect-partitions 9
    run_printed restore_command
    is 'the printed commands restore the overrides' "$(overrides)" "$before"
}

a_stop()
{
    local predicted
    poll exits_with 3 safe-to-stop 4
    predicted=$(batch safe-to-stop 4 --json | jq -r --rawfile text "$scratch/batch.log" '.items[]
        | select(.effect == "offline" or .effect == "under-min-isr") | "\(.topic):producer",
          (select(.effect == "offline" or ($text | test("consumers"))) | "\(.topic):consumer")' | words)
    must sandbox stop-broker 4
    running=(1 2 3)
    clients_stop 'without broker 4' "$predicted"
    must sandbox start-broker 4
    running=(1 2 3 4)
}

an_accepted_drain()
{
    caps || return 0
    ok 'the cluster becomes healthy again' exits_with 0 wait --until healthy --for 2m
    must batch plan --drain 4 --accept 'r.*' --output-file "$plan"
    ok 'a drain with accepted outages finishes, one partition at a time' exits_with 0 reassign \
        --reassignment-json-file "$plan" --accept 'r.*' --parallel 1 --operate --execute --expect-partitions 9
    clients_stop 'after the drain' ''
}

run_chapters start_cluster at_rest drain more_replicas the_advice a_stop an_accepted_drain
done_testing
