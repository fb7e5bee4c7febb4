#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Compares speed and memory of this program with those of another commit (see compare.sh).
#
#   against.sh COMMIT
#
# AGAINST_PROGRAM: that commit's program, if it is already built with the same options.
# ROUNDS: turns of each program (default: 9). IDLE_SECONDS: how long consoles idle (default: 60).

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

rounds=${ROUNDS:-9}
commit=$(git -C "$top_srcdir" rev-parse --quiet --verify --short "${1:?}^{commit}") ||
    bail_out "$1 is not a commit"
declare -A programs=([new]=$KAFOPS)

# measure WHO LABEL FIGURES ARGUMENTS...: runs ptybench once and keeps the numbers that it prints.
# FIGURES names these numbers in their order, separated by commas.
measure()
{
    local who=$1 label=$2 figures values i
    IFS=, read -ra figures <<<"$3"
    shift 3
    read -ra values <<<"$("$bench/ptybench" "$@")"
    [ "${#values[@]}" -ge "${#figures[@]}" ] || bail_out "the $who program failed in: $label"
    for i in "${!figures[@]}"; do
        printf '%s: %s\t%s\t%s\n' "$label" "${figures[i]}" "$who" "${values[i]}"
    done >>"$scratch/samples"
}

# console LABEL FIGURES VIEW CHROOT ARGUMENTS...: one turn of each program in a mode of ptybench.
console()
{
    local who
    for who in $order; do
        KAFOPS_VIEW=$3 measure "$who" "$1" "$2" "${@:5}" "${programs[$who]}" \
            --zookeeper "$servers/$4"
    done
}

# batch_command ROWS ARGUMENTS...: one turn of each program, which must name a topic ROWS times.
batch_command()
{
    local who rows=$1
    shift
    for who in $order; do
        measure "$who" "$*" 'ms,processor ms,peak KiB' batch "$scratch/out" \
            "${programs[$who]}" "$@" --zookeeper "$servers/large"
        [ "$(grep -o 'bench-' "$scratch/out" | wc -l)" -ge "$rows" ] ||
            bail_out "the $who program printed too little in: $*"
    done
}

round()
{
    # Sorts and filters topics, then opens a topic, a broker and a log dir.
    local keys=$'2:sort size\r/01\r\r3\r6\r1'
    console '6,000 partitions' 'first topics ms' topics small first
    console '6,000 partitions' 'first overview ms,live ms' overview small overview
    console '6,000 partitions' 'write to terminal ms' topics small \
        latency "$servers/small" aaa-00000 10
    console '6,000 partitions' 'key to terminal ms' topics small key 15
    console '50,000 partitions' 'first topics ms,first sizes ms' topics large sized
    console '50,000 partitions' 'live ms,processor ms to load,processor ms for keys,peak KiB' \
        overview large tour "$keys"
    batch_command 2000 topics
    batch_command 2000 describe --from brokers --output json
    batch_command 150000 dirs --replicas --output tsv
}

# Processor time is measured, so the consoles can run together. One that starts later uses more, so
# the programs take turns in that too. A minute has each poll of the brokers.
idle()
{
    local i who pid consoles=()
    for ((i = 0; i < rounds && i < 4; i++)); do
        if ((i % 2)); then order='new old'; else order='old new'; fi
        for who in $order; do
            KAFOPS_VIEW=overview measure "$who" '50,000 partitions' 'idle %core,idle KiB' \
                idle "${IDLE_SECONDS:-60}" "${programs[$who]}" --zookeeper "$servers/large" &
            consoles+=($!)
        done
    done
    for pid in "${consoles[@]}"; do
        wait "$pid" || exit 1
    done
}

printf 'against %s, medians of %s\n\n' "$commit" "$rounds"
programs[old]=${AGAINST_PROGRAM:-$(program_of "$commit")} || bail_out "can't build $commit"
bench_zookeeper
serve small refusing --topics 1000 --partitions 6
seed_timed_topic small
serve large answering --topics 2000 --partitions 25

idle # first, because it also warms ZooKeeper up
for ((n = 0; n < rounds; n++)); do
    if ((n % 2)); then order='new old'; else order='old new'; fi
    round
done
bash "$(dirname "$0")/compare.sh" <"$scratch/samples"
