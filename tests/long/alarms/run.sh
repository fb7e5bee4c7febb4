#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Judges the alarms of kafops by what a generator has done to a real cluster.
#
#   run.sh SETUP   a short fixed set of episodes
#   run.sh         the long suite truth-alarms
#
# --kafka takes setups. A SETUP is a Kafka version. With -alone after it, kafops doesn't get
# ZooKeeper's address. --part takes the names of episodes.
# From outside: ALARMS_RELEASE (the program of the release, if it is built already).

# shellcheck source=../../lib/harness.sh
. "$(dirname "$0")/../../lib/harness.sh"
# shellcheck source=../../lib/commit.sh
. "$(dirname "$0")/../../lib/commit.sh"

for tool in python3 kcat; do
    command -v "$tool" >/dev/null || skip_all "$tool is not installed"
done
if [ $# -gt 0 ]; then
    setups=("$1") release=
    read -ra episodes <<<"${LONG_PART:-drain replication-factor create grow delete killed-in-drain}"
else
    read -ra setups <<<"${LONG_KAFKA:-2.5.1 3.9.1 3.9.1-alone 4.4.0}"
    read -ra episodes <<<"${LONG_PART:-}"
    release=${ALARMS_RELEASE:-$(program_of $release_commit)} || bail_out "can't build $release_commit"
fi
declare -A pids
tests=$top_srcdir/tests

start_setup()
{
    need_kafka "${1%-alone}"
    mkdir "$scratch/$1"
    env RELEASE="$release" KAFOPS_SANDBOX_DIR="$scratch/$1/sandbox" \
        PYTHONPATH="$tests/long/plans:$tests/lib:$tests/peer:$tests/long/runs" \
        PROGRAM_ENV="$(printf '%s\n' "${harness_env[@]}")" \
        python3 -B "$tests/long/alarms/main.py" "$1" "${SEED:-1}" "${episodes[@]}" >"$scratch/$1.log" &
    pids[$1]=$!
}

finish_setup()
{
    local status=0
    wait "${pids[$1]}" || status=$?
    unset "pids[$1]"
    cat "$scratch/$1.log"
    is "$1: routine work is quiet, and each fault is an alarm with its cause" $status 0
}

# shellcheck disable=SC2016  # at_exit expands it
at_exit 'for pid in "${pids[@]}"; do kill "$pid"; wait "$pid"; done'
# Two clusters at a time: more would starve each other.
for ((first = 0; first < ${#setups[@]}; first += 2)); do
    for setup in "${setups[@]:first:2}"; do start_setup "$setup"; done
    for setup in "${setups[@]:first:2}"; do finish_setup "$setup"; done
done
echo "time: $((SECONDS / 60)) min $((SECONDS % 60)) s"
done_testing
