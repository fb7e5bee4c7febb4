#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The clusters of bench.sh and against.sh: trees in a real ZooKeeper, with brokers on 127.0.0.1.

# shellcheck source=../lib/harness.sh
. "$(dirname "${BASH_SOURCE[0]}")/../lib/harness.sh"
# shellcheck source=../lib/commit.sh
. "$top_srcdir/tests/lib/commit.sh"

bench=${top_builddir:?}/tests/bench
# Your own profiles and journals stay out of the measurement.
export XDG_CONFIG_HOME=${scratch:?}/config XDG_STATE_HOME=$scratch/state

# bench_zookeeper: sets `servers`. The heap is for several trees of 200,000 partitions.
# It starts at its full size, because each step of growth pauses ZooKeeper.
bench_zookeeper()
{
    zk_up --kafka 2.5.1 --zk-jvm -Xms3g --zk-jvm -Xmx3g
    servers=$KAFOPS_ZK
}

# start_brokers MODE OPTIONS...: starts mdserve, which ends with the script.
# Sets `served` to its process and `bootstrap` to its first broker.
start_brokers()
{
    rm -rf "$scratch/served" "$XDG_STATE_HOME/kafops/events" # all trees have one cluster id
    "$bench/mdserve" "$@" >"$scratch/served" &
    served=$!
    poll test -s "$scratch/served" || bail_out "mdserve (process $served) didn't start"
    # shellcheck disable=SC2034
    bootstrap=127.0.0.1:$(head -n 1 "$scratch/served")
}

# serve CHROOT MODE OPTIONS...: starts brokers and seeds their tree.
serve()
{
    start_brokers "${@:2}"
    seed "$1" "${@:3}"
}

# seed CHROOT OPTIONS...: adds topics on the brokers that were started last.
seed()
{
    "$bench/zkseed" "$servers/$1" seed --port "$(head -n 1 "$scratch/served")" "${@:2}" \
        >/dev/null || bail_out "can't seed /$1"
}

# seed_timed_topic CHROOT: adds aaa-00000, which is the first by name and so always on the screen.
seed_timed_topic() { seed "$1" --topics 1 --partitions 1 --prefix aaa-; }
