#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# table.sh all|rates VERSION...: runs these scenarios on all versions at the same time, and prints the table.
#
# --part takes scenarios of scenarios.py, kraft_scenarios.py or rates.py.
# From outside: TRUTH_LOGS (a folder that keeps the logs).

set -u
here=$(dirname "$0")
read -ra versions <<<"${LONG_KAFKA:-${*:2}}"
read -ra scenarios <<<"${LONG_PART:-$1}"
logs=${TRUTH_LOGS:-$(mktemp -d "${TMPDIR:-/tmp}/kafops-truth.XXXXXX")}
mkdir -p "$logs"

pids=() files=() status=0
for version in "${versions[@]}"; do
    files+=("$logs/runs-$1-$version.log")
    bash "$here/run.sh" "$version" "${scenarios[@]}" >"${files[-1]}" 2>&1 &
    pids+=($!)
done
for pid in "${pids[@]}"; do
    wait "$pid" || status=1
done

awk -v versions="${versions[*]}" '
    FNR == 1 { column++ }
    /^(not )?ok / {
        is_skipped = sub(/ # SKIP .*/, "")
        if (!($NF in seen))
            names[seen[$NF] = ++rows] = $NF
        cell[$NF, column] = is_skipped ? "n/a" : $1 == "ok" ? "ok" : "FAILED"
        n_run += !is_skipped
    }
    /^Bail out!/ && !($0 in seen) { seen[$0]; notes = notes $0 "\n" }
    /^# [0-9]+\.[0-9]+\.[0-9]+: / { notes = notes substr($0, 3) "\n" }
    /^[0-9]+\.[0-9]+\.[0-9]+ / { notes = notes $0 "\n" }
    END {
        columns = split(versions, version, " ")
        names[0] = "scenario"
        for (c = 1; c <= columns; c++)
            cell["scenario", c] = version[c]
        for (r = 0; r <= rows; r++) {
            line = sprintf("%-30s", names[r])
            for (c = 1; c <= columns; c++)
                line = line sprintf(" %-8s", (names[r], c) in cell ? cell[names[r], c] : "not run")
            sub(/ +$/, "", line)
            print line
        }
        printf "\n%s", notes
        exit n_run == 0
    }' "${files[@]}" || status=1
printf 'logs: %s\n' "$logs" >&2
exit "$status"
