#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# For each pair of faults, follows the steps that status prints, and then the other order. The outage
# of an order is the most partitions that are offline at one time.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

readonly faults=(dead-broker failed-dir full-disk lost-controller)

# Brokers 4 and 5 share five partitions. Broker 4 has two of them, and one more, in /bad.
# shellcheck disable=SC2016  # jq's variables
brokers_with 'def on($dir; $other): {replicas: [4, $other], logs: {"4": {dir: $dir}}};
    {kraft: true, apis: {dirs: [0, 4]},
    brokers: {"1": {}, "2": {}, "3": {volume_bytes: 1000000000}, "4": {log_dirs: {"/bad": "share", "/good": "share"}}, "5": {}},
    topics: {
        good: {partitions: {"0": on("/good"; 5), "1": on("/good"; 5), "2": on("/good"; 5), "3": {replicas: [3, 1, 2]}}},
        bad: {partitions: {"0": on("/bad"; 5), "1": on("/bad"; 5), "2": on("/bad"; 1)}}}}'

begin()
{
    case $1 in
    dead-broker) given '{brokers: {"5": {up: false}}}' ;;
    failed-dir) given '{brokers: {"4": {failed_dirs: ["/bad"]}},
        topics: {bad: {partitions: {"*": {offline: [4], isr: [5]}, "2": {isr: [1]}}}}}' ;;
    full-disk) given '{brokers: {"3": {other_bytes: 970000000}}}' ;;
    lost-controller) given '{quorum: {voters: {"103": {lag: 5000, silent_ms: 600000}}}}' ;;
    esac
}

note_outage()
{
    local n
    n=$(alone describe --unavailable-partitions --json 2>/dev/null | jq -e '.items | length') ||
        script_fails 'describe has no answer'
    outage=$((n > outage ? n : outage))
}

# follow STEP: does what the text says.
follow()
{
    case $1 in
    'Start broker 5'*) given '{brokers: {"5": {up: true}}}' ;;
    'Make room in /d of broker 3'*) given '{brokers: {"3": {other_bytes: 0}}}' ;;
    'Start node 103'*) given '{quorum: {voters: {"103": {lag: 0, silent_ms: 0}}}}' ;;
    'Repair the disk of broker 4'*'restart broker 4'*)
        given '{brokers: {"4": {up: false}}}'
        note_outage
        given '{brokers: {"4": {up: true, failed_dirs: []}}, topics: {bad: {partitions: {"*": {offline: [], isr: null}}}}}'
        ;;
    *) script_fails "no step is known for: $1" ;;
    esac
}

# play FAULT FAULT STEP STEP: sets `outage`.
play()
{
    outage=0
    begin "$1" && begin "$2"
    note_outage
    follow "$3" && follow "$4"
}

printed_steps()
{
    alone status >"$scratch/answer.log" 2>&1
    awk '/^ *[0-9]+\. / { if (step) print step; sub(/^ *[0-9]+\. /, ""); step = $0; next }
        step && /^  / { sub(/^ +/, " "); step = step $0; next }
        step { exit } END { if (step) print step }' "$scratch/answer.log"
}

for ((i = 0; i < ${#faults[@]}; i++)); do
    for second in "${faults[@]:i + 1}"; do
        pair=("${faults[i]}" "$second")
        begin "${pair[0]}" && begin "${pair[1]}"
        mapfile -t steps < <(printed_steps)
        is "${pair[*]}: status prints two steps" ${#steps[@]} 2 || continue
        play "${pair[@]}" "${steps[@]}"
        printed=$outage
        is '... which make the cluster healthy' "$(answer_of .items[0].level status | cut -c1)" 0
        play "${pair[@]}" "${steps[1]}" "${steps[0]}"
        ok "... with $printed partitions offline, against $outage in the other order" test "$printed" -le "$outage"
        [ "${pair[*]}" != 'dead-broker failed-dir' ] || is '... which is the worse order' "$printed $outage" '2 5'
    done
done

begin dead-broker && begin failed-dir
ok 'the restart says what the order saves' grep -q 'restart broker 4: no partition offline, instead of 5 now' <(printed_steps)
alone safe-to-stop 4 >"$scratch/answer.log" 2>&1
ok 'safe-to-stop has the same order' warns 'Start or repair broker 5 first'
given '{topics: {solo: {partitions: {"0": {replicas: [4], logs: {"4": {dir: "/good"}}}}}}}'
alone safe-to-stop 4 >"$scratch/answer.log" 2>&1
ok '... also if the stop is never safe' warns 'First start broker 5.* leaves 1 partition offline, instead of 6'
console_start KAFOPS_VIEW= --bootstrap-server "$address"
ok 'line 1 of the console has the total' wait_text -E 'UNHEALTHY.* 2 offline'
ok '... and the overview has the steps' wait_text '1. Start broker 5'
done_testing
