#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The parts of bench.sh that measure kafops without ZooKeeper. bench.sh sources this file.
# shellcheck disable=SC2154

# first_screen CLUSTER LIMIT
first_screen()
{
    for _ in $(seq 15); do
        console first "$KAFOPS" --bootstrap-server "$bootstrap"
    done >"$scratch/first"
    figure "$1: first screen (median of 15)" "$(of first)" ms '<' "$2"
}

alone_small()
{
    local median slowest cpu view
    start_brokers answering --topics 80 --partitions 25
    first_screen 'brokers alone, 2,000 partitions' 100
    read -r median _ slowest < <(console polled "$served" bench-00000 20 \
        "$KAFOPS" --bootstrap-server "$bootstrap")
    note "20 changes of an ISR: median $median ms"
    figure '... from a change in Metadata to the terminal, slowest' "$slowest" ms '<' 1500
    for view in overview topics; do
        read -r cpu _ < <(KAFOPS_VIEW=$view "$bench/ptybench" idle 20 \
            "$KAFOPS" --bootstrap-server "$bootstrap")
        figure "... idle, $view" "$cpu" '%core' '<' 0.2
    done
    kill "$served"
}

# large_command LINES ARGUMENTS...: the command must print at least so many lines.
large_command()
{
    local lines=$1
    shift
    for _ in 1 2 3; do
        "$bench/ptybench" batch "$scratch/out" "$KAFOPS" "$@" --bootstrap-server "$bootstrap"
    done >"$scratch/used"
    [ "$(wc -l <"$scratch/out")" -ge "$lines" ] || bail_out "kafops $* printed too little"
    figure "... $*: processor time" "$(cut -d' ' -f2 "$scratch/used" | median)" ms '<' 2000
    figure '    peak memory' "$(cut -d' ' -f3 "$scratch/used" | median | megabytes)" MB '<' 200
}

megabytes() { awk '{ printf "%.0f", $1 * 1024 / 1e6 }'; }

alone_large()
{
    local cpu resident
    start_brokers answering --topics 4000 --partitions 50 --brokers 12 --slow 200
    note 'brokers alone, 200,000 partitions x 3 on 12 brokers; Metadata takes 200 ms; medians of 3'
    read -r cpu resident _ < <(KAFOPS_VIEW='' "$bench/ptybench" idle "${IDLE_SECONDS:-60}" \
        "$KAFOPS" --bootstrap-server "$bootstrap")
    figure '... the idle console' "$cpu" '%core' '<' 1
    figure "... the console's memory" "$(megabytes <<<"$resident")" MB '<' 200
    figure "... least time between two full Metadata / the answer's" "$(awk '
        $1 != "metadata" { next }
        took && (!least || ($2 - begun) / took < least) { least = ($2 - begun) / took }
        { begun = $2; took = $3 - $2 }
        END { if (least) printf "%.1f", least }' "$scratch/served")" x '>=' 20
    kill -USR2 "$served"
    large_command 41 topics --under-replicated-partitions
    large_command 50000 plan --drain 3
    large_command 200000 describe
    kill "$served"
}

# took NAME LINES COMMAND...: like `timed`, but exact enough for a few milliseconds.
took()
{
    local name=$1 lines=$2
    shift 2
    "$bench/ptybench" batch "$scratch/$name.out" "$@" >"$scratch/used" 2>"$scratch/$name.err" ||
        bail_out "$* fails: $(cat "$scratch/$name.err")"
    cut -d' ' -f1 "$scratch/used" >>"$scratch/$name"
    [ "$(wc -l <"$scratch/$name.out")" -ge "$lines" ] || bail_out "$* printed too little"
}

# needless_requests 'KEY=MOST...' ARGUMENTS...: counts the command's requests above the most for their API key.
needless_requests()
{
    : >"$scratch/requests"
    RECORD_FILE=$scratch/requests LD_PRELOAD=$bench/record.so "$KAFOPS" "${@:2}" \
        --bootstrap-server "$KAFOPS_BOOTSTRAP" >/dev/null 2>&1 || return
    awk -v limits="$1" '
        BEGIN { for (i = split(limits, v, /[ =]/); i > 0; i -= 2) most[v[i - 1]] = v[i] }
        { needless += ++sent[$1] > most[$1] }
        END { print needless }' "$scratch/requests"
}

# took_warm NAME LINES ARGUMENTS...: keeps 21 times of the command, after 100 runs that warm the brokers.
took_warm()
{
    local n
    for n in $(seq 121); do
        ((n != 101)) || rm "$scratch/$1"
        took "$1" "$2" "$KAFOPS" "${@:3}" --bootstrap-server "$KAFOPS_BOOTSTRAP"
    done
    note "kafops $3, median of 21: $(of "$1") ms"
}

# Needs the real cluster of bench.sh, with a fourth broker.
alone_real()
{
    local kafka=(--bootstrap-server "$KAFOPS_BOOTSTRAP")
    # ApiVersions (18) on each connection, Metadata (3) once, ListPartitionReassignments (46) once.
    # DescribeConfigs (32) of each broker and of the topics, for min.insync.replicas and throttles.
    local needed='18=6 3=1 46=1 32=5'
    note 'brokers alone, 2,000 partitions x 3 on real brokers, warm; medians of 21, tools of 5'
    took_warm alone-describe 2000 describe --output tsv
    figure '... needless requests' "$(needless_requests "$needed" describe)" '' '<=' 0
    took_warm alone-drain 2000 plan --drain 3 --output plan
    figure '... needless requests' \
        "$(needless_requests "$needed 35=4" plan --drain 3)" '' '<=' 0 # and DescribeLogDirs
    for _ in $(seq 5); do
        timed alone-topics 2000 sandbox kafka --stock topics "${kafka[@]}" --describe
        timed alone-generate 5 sandbox kafka --stock reassign-partitions "${kafka[@]}" --generate \
            --topics-to-move-json-file "$scratch/topics.json" --broker-list 1,2,4
    done
    note "kafka-topics --describe: $(of alone-topics) ms," \
        "$(ratio "$(of alone-topics)" "$(of alone-describe)") x kafops describe; the aim is 15"
    note "kafka-reassign-partitions --generate: $(of alone-generate) ms," \
        "$(ratio "$(of alone-generate)" "$(of alone-drain)") x kafops plan; the aim is 15"
}

panes_first_screen()
{
    start_brokers answering --topics 80 --partitions 25
    for _ in $(seq 31); do
        KAFOPS_VIEW=overview "$bench/ptybench-wall" live "$KAFOPS" --bootstrap-server "$bootstrap" >>"$scratch/panes"
        KAFOPS_VIEW=overview "$bench/ptybench-wall" live "$KAFOPS" --bootstrap-server "$bootstrap" --no-panes >>"$scratch/no-panes"
    done
    note "first screen at 160x50, 2,000 partitions, medians of 31: $(of panes) ms, with --no-panes $(of no-panes) ms"
    figure 'the first screen with panes / without' "$(ratio "$(of panes)" "$(of no-panes)")" x '<=' 1.1
    kill "$served"
}

panes_keys()
{
    local view median p99 cpu
    start_brokers answering --topics 4000 --partitions 50 --brokers 12
    for view in overview topics brokers dirs; do
        { read -r median p99 _ && read -r _ cpu _; } < <(KAFOPS_VIEW=$view "$bench/ptybench-wall" keys \
            $'jjjjjjjj\tj\tkkkkkkkk' 300 "$KAFOPS" --bootstrap-server "$bootstrap")
        figure "a key with panes, 200,000 partitions, $view, 99 %" "$p99" ms '<' 50
        note "median $median ms; processor time, 99 %: $cpu ms"
    done
    kill "$served"
}
