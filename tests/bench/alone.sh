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

# needless_requests NAME KEY=MOST...: counts the requests of NAME above the most for their API key.
needless_requests()
{
    awk -v limits="${*:2}" '
        BEGIN { for (i = split(limits, v, /[ =]/); i > 0; i -= 2) most[v[i - 1]] = v[i] }
        { needless += ++sent[$2] > most[$2] }
        END { print needless }' "$scratch/$1-replay.out"
}

# against_replay NAME ARGUMENTS...: the command and a replay of its requests take turns.
against_replay()
{
    local name=$1 command=("$KAFOPS" "${@:2}" --bootstrap-server "$KAFOPS_BOOTSTRAP") n
    RECORD_FILE=$scratch/$name.requests LD_PRELOAD=$bench/record.so "${command[@]}" \
        >/dev/null 2>&1 || bail_out "kafops ${*:2} fails"
    for n in $(seq 121); do
        ((n != 101)) || rm "$scratch/$name" "$scratch/$name-replay" # the brokers are warm now
        took "$name" "${replay_lines:-2000}" "${command[@]}"
        took "$name-replay" 2 "$bench/replay" "$scratch/$name.requests"
    done
    note "kafops ${*:2}: $(of "$name") ms; replay of its $(wc -l <"$scratch/$name-replay.out")" \
        "requests: $(of "$name-replay") ms"
    figure "kafops $2 / bare replay" "$(ratio "$(of "$name")" "$(of "$name-replay")")" x '<=' 1.3
}

# Needs the real cluster of bench.sh, with a fourth broker.
alone_real()
{
    local kafka=(--bootstrap-server "$KAFOPS_BOOTSTRAP")
    # ApiVersions (18) on each connection, Metadata (3) once, ListPartitionReassignments (46) once.
    # DescribeConfigs (32) of each broker and of the topics, for min.insync.replicas and throttles.
    local needed=('18=6' '3=1' '46=1' '32=5')
    note 'brokers alone, 2,000 partitions x 3 on real brokers, warm; medians of 21, tools of 5'
    against_replay alone-describe describe --output tsv
    figure '... needless requests' "$(needless_requests alone-describe "${needed[@]}")" '' '<=' 0
    against_replay alone-drain plan --drain 3 --output plan
    figure '... needless requests' \
        "$(needless_requests alone-drain "${needed[@]}" 35=4)" '' '<=' 0 # and DescribeLogDirs
    for _ in $(seq 5); do
        timed alone-topics 2000 sandbox kafka --stock topics "${kafka[@]}" --describe
        timed alone-generate 5 sandbox kafka --stock reassign-partitions "${kafka[@]}" --generate \
            --topics-to-move-json-file "$scratch/topics.json" --broker-list 1,2,4
    done
    note "kafka-topics --describe: $(of alone-topics) ms," \
        "$(ratio "$(of alone-topics)" "$(of alone-describe)") x kafops describe; the aim is 15"
    note "kafka-reassign-partitions --generate: $(of alone-generate) ms," \
        "$(ratio "$(of alone-generate)" "$(of alone-drain)") x kafops plan; the aim is 15"
    for _ in $(seq 21); do
        command -v kcat >/dev/null || { note 'kcat is not installed'; return; }
        took alone-kcat 2000 "$(command -v kcat)" -L -b "$KAFOPS_BOOTSTRAP"
    done
    note "kcat -L: $(of alone-kcat) ms; kafops describe takes" \
        "$(ratio "$(of alone-describe)" "$(of alone-kcat)") x that"
}
