#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Replays the deletion scenarios of tests/long/deletions/truth-scenarios.sh as they were recorded on real
# brokers, on the recording's own clock. Each folder in deletions/ is one run of truth.sh:
#
#   trace.gz        what ZooKeeper and the brokers sent to a console
#   states.log.gz   the replica states in the controllers' logs, for truth-compare.awk
#   expected.tsv    what the scenarios waited for: time in ms, scenario, fault, topic, jq condition
#
# To record again, in about three minutes for each version (default: all):
#
#   tests/model/deletion-recordings.sh --record [VERSION]

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=../long/deletions/truth-scenarios.sh
. "$top_srcdir/tests/long/deletions/truth-scenarios.sh"

command -v jq >/dev/null || skip_all 'jq is not installed'
recordings=$top_srcdir/tests/model/deletions
definitions=$(<"$top_srcdir/tests/long/deletions/truth.jq")
mapfile -t versions < <(printf '%s\n' "${!truth_share[@]}" | sort)

# replay FOLDER: writes today's lines of `kafops deletions --watch`, and the judge's verdicts.
replay()
{
    gzip -dc "$1/trace.gz" >"$scratch/trace" &&
        gzip -dc "$1/states.log.gz" >"$scratch/states" &&
        "$top_builddir/tests/tools/replay" json "$scratch/trace" >"$scratch/lines" &&
        jq -r "$definitions claims" "$scratch/lines" >"$scratch/claims" || return
    # A claim that never ends lasts until the recording does.
    jq -rs '(.[0].started_at[:19] + "Z" | fromdate) + (last.t / 1000 | floor) | todate |
        "\(.[:19]).000Z\t-\t0\tend"' "$scratch/trace" >>"$scratch/claims" &&
        awk -v window="$truth_window" -f "$top_srcdir/tests/long/deletions/truth-compare.awk" \
            "$scratch/states" "$scratch/claims" >"$scratch/compared"
}

# unmet: prints the fault of each line of expected.tsv whose condition doesn't hold at its time.
# The time is when the scenario continued. Today's kafops may report a little earlier, or one poll later.
unmet()
{
    local at fault topic condition program=empty
    while IFS=$'\t' read -r at _ fault topic condition; do
        program+=", (select(any(pictures_between(\"$topic\"; $at - 2000; $at + $truth_window); $condition) | not)"
        program+=" | \"$topic at $at: $fault\")"
    done
    jq -rs "$definitions $program" "$scratch/lines"
}

# agrees FOLDER SCENARIO
agrees()
{
    grep -F $'\t'"$2"$'\t' "$1/expected.tsv" >"$scratch/expected" || { echo "$2 was not recorded"; return 1; }
    # At rest, a topic is ineligible. Three scenarios continue before kafops can be certain.
    grep -F 'at rest' "$scratch/expected" | awk -F '\t' -v OFS='\t' '$2 !~ /never-elected|killed-inside|paused-after/ {
        $3 = "at rest the topic is not ineligible"; $5 = ".ineligible"; print }' >"$scratch/ineligible"
    cat "$scratch/expected" "$scratch/ineligible" | unmet >"$scratch/wrong" || return
    grep -E "^wrong $2[ .]" "$scratch/compared" >>"$scratch/wrong"
    if grep -q 'at rest' "$scratch/expected" && ! grep -qE "^compared $2[ .]" "$scratch/compared"; then
        echo 'nothing was compared' >>"$scratch/wrong"
    fi
    diag <"$scratch/wrong"
    [ ! -s "$scratch/wrong" ]
}

for version in "${versions[@]}"; do
    if [ "${1:-}" = --record ] && [ "${2:-$version}" = "$version" ]; then
        LONG_PART='' TRUTH_RECORD=$recordings bash "$top_srcdir/tests/long/deletions/truth.sh" "$version" | diag
        [ "${PIPESTATUS[0]}" = 0 ] || bail_out "the scenarios failed on Kafka $version"
    fi
    replay "$recordings/$version" || bail_out "can't replay the recording of Kafka $version"
    for name in ${truth_share[$version]}; do
        ok "$name, recorded on $version: kafops reports each step and agrees with the controller's log" \
            agrees "$recordings/$version" "$name"
    done
    diag "$version: $(awk '/^compared/ { n += $3 } END { print n + 0 }' "$scratch/compared") certain claims compared"
done
is 'every scenario has a recording' "$(printf '%s\n' "${truth_share[@]}" | tr ' ' '\n' | sort -u)" \
    "$(printf '%s\n' "${truth_scenarios[@]}" | sort)"
done_testing
