#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The part of bench.sh that measures many small topics on real brokers. bench.sh sources this file.
# A replay of kafops's requests can't show a needless one, so other programs set the targets.
# shellcheck disable=SC2154

# Its commands read no topic config from the brokers.
before_configs=78d5035

# take_turns OLD: one run of each command. OLD is the program of $before_configs, or empty.
take_turns()
{
    local server=(--bootstrap-server "$bootstrap")
    local layout=(--broker-list '1,2,3' --topics-to-move-json-file "$scratch/many.json" --output plan)
    took many-describe 2000 "$KAFOPS" describe --output tsv "${server[@]}"
    [ -z "$1" ] || took many-old-describe 2000 "$1" describe --output tsv "${server[@]}"
    ! command -v kcat >/dev/null || took many-kcat 2000 "$(command -v kcat)" -L -b "$bootstrap"
    took many-plan 1 "$KAFOPS" plan "${layout[@]}" "${server[@]}"
    [ -z "$1" ] || took many-old-plan 1 "$1" plan "${layout[@]}" "${server[@]}"
}

# against NAME OURS THEIRS TARGET: the figure, if the other program has run.
against()
{
    [ -s "$scratch/$3" ] || { note "$1: not measured, because that program is missing"; return; }
    note "$1, ms: $(of "$2") / $(of "$3")"
    figure "... $1" "$(ratio "$(of "$2")" "$(of "$3")")" x '<=' "$4"
}

# many_topics NAME VERSION OPTION...: starts the cluster, and measures describe and plan.
many_topics()
{
    local old='' first n port
    ! git -C "$top_srcdir" cat-file -e "$before_configs" 2>/dev/null || old=$(program_of "$before_configs")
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
    for n in $(seq 81); do
        ((n != 61)) || rm "$scratch"/many-* # the brokers are warm now
        take_turns "$old"
    done
    [ "$(grep -o bench- "$scratch/many-plan.out" | wc -l)" -eq 2000 ] || bail_out 'the plan is too short'
    for _ in $(seq 5); do
        timed many-generate 5 sandbox kafka --stock reassign-partitions --bootstrap-server "$bootstrap" \
            --generate --topics-to-move-json-file "$scratch/many.json" --broker-list 1,2,3
    done
    note "$1, 200 topics x 10 x 3 on three warm brokers; medians of 21, the tool of 5"
    against "describe / describe of $before_configs" many-describe many-old-describe 1
    against 'describe / kcat -L' many-describe many-kcat 2
    note "plan --broker-list, ms: $(of many-plan); --generate $(of many-generate)${old:+; $before_configs $(of many-old-plan)}"
    figure '... --generate / plan --broker-list' "$(ratio "$(of many-generate)" "$(of many-plan)")" x '>=' 15
    cluster_down
}
