#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The part of bench.sh that compares the two ports of one ZooKeeper. bench.sh sources this file.
# shellcheck disable=SC2154

# shellcheck source=../lib/zk-secure.sh
. "$top_srcdir/tests/lib/zk-secure.sh"

# read_all NAME OPTION...: times the console and a command.
read_all()
{
    console live "$KAFOPS" "${@:2}" >>"$scratch/$1-console"
    timed "$1-command" 50000 "$KAFOPS" describe --from zookeeper --output tsv "${@:2}"
}

cost_of_relay()
{
    local kind
    cluster_down
    # Without the optimizing compiler, Java doesn't use the processor's AES instructions.
    zk_up --kafka 3.9.1 --zk-secure digest --zk-set sessionRequireClientSASLAuth=false \
        --zk-jvm -Xms1g --zk-jvm -Xmx1g --zk-jvm -XX:TieredStopAtLevel=4
    servers=$KAFOPS_ZK KAFOPS_ZK_SECURE+=/big
    use_secure_sandbox
    serve big refusing --topics 2000 --partitions 25
    for _ in 1 2 3 4 5 6 7; do
        read_all plain --zookeeper "$servers/big"
        read_all secure "${secure[@]}"
    done
    for kind in console command; do
        figure "50,000 states with TLS and SASL / plain, $kind" \
            "$(ratio "$(of "secure-$kind")" "$(of "plain-$kind")")" x '<=' 2
        note "medians of 7: $(of "secure-$kind") ms and $(of "plain-$kind") ms"
    done
    kill "$served"
    cluster_down
}
