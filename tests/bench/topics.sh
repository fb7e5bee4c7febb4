#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The parts of bench.sh that measure describe and plan on real brokers. bench.sh sources this file.
# shellcheck disable=SC2154

# against_kcat CLUSTER LINES: the programs take turns. The first 200 turns warm the brokers.
against_kcat()
{
    local kcat n
    kcat=$(command -v kcat) || bail_out 'kcat is not installed'
    for n in $(seq 251); do
        ((n != 201)) || rm "$scratch"/turns-*
        took turns-describe "$2" "$KAFOPS" describe --bootstrap-server "$bootstrap"
        took turns-kcat "$2" "$kcat" -L -b "$bootstrap"
    done
    note "$(($(wc -l <"$scratch/turns-describe.out") - 1)) partitions, medians of 51, ms:" \
        "describe $(of turns-describe), kcat -L $(of turns-kcat)"
    figure "describe / kcat -L, $1" "$(ratio "$(of turns-describe)" "$(of turns-kcat)")" x '<=' 1.3
}

sandbox_topics()
{
    cluster_down
    kraft_up 4.4.0 3
    bootstrap=127.0.0.1:$BROKER1_PORT
    { sandbox topics && sandbox sync; } >/dev/null || bail_out "can't create the topics"
    against_kcat "KRaft, the sandbox's topics" 250
    cluster_down
}

# many_topics NAME VERSION OPTION...: starts the cluster, and measures describe and plan.
many_topics()
{
    local first port
    cluster_down
    kafka_up "$2" 3 "${@:3}"
    for first in $(seq 1 20 200); do
        seq -f 'bench-%g 10 3' "$first" $((first + 19)) | sandbox make || bail_out "can't create the topics"
        [ "${3:-}" != --kraft ] || sandbox sync || bail_out "the brokers haven't applied the topics"
    done
    for port in "$BROKER3_PORT" "$BROKER2_PORT" "$BROKER1_PORT"; do
        bootstrap=127.0.0.1:$port
        poll has_partitions 2000 || bail_out "a broker doesn't know all topics"
    done
    printf '{"version":1,"topics":[%s]}\n' "$(seq -s, -f '{"topic":"bench-%g"}' 200)" >"$scratch/many.json"
    note "$1, 200 topics x 10 x 3 on three warm brokers"
    against_kcat "$1" 2000
    took_warm many-plan 1 plan --broker-list 1,2,3 --topics-to-move-json-file "$scratch/many.json" --output plan
    [ "$(grep -o bench- "$scratch/many-plan.out" | wc -l)" -eq 2000 ] || bail_out 'the plan is too short'
    rm -f "$scratch/many-generate"
    for _ in $(seq 5); do
        timed many-generate 5 sandbox kafka --stock reassign-partitions --bootstrap-server "$bootstrap" \
            --generate --topics-to-move-json-file "$scratch/many.json" --broker-list 1,2,3
    done
    note "--generate, median of 5: $(of many-generate) ms"
    figure '... --generate / plan --broker-list' "$(ratio "$(of many-generate)" "$(of many-plan)")" x '>=' 15
    cluster_down
}
