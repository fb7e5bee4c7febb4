#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Runs the simulators at length, and repeats their totals as figures.
#
# The parts are runs, polled (runs without ZooKeeper), deletions and evidence. --seed is the first seed.
# --count is the number of simulations of each part. The default is 20,000, but 5,000 for polled and
# 10,000 for evidence. From outside: SIM_STEPS (the steps with faults in a deletion; default: 200).

set -euo pipefail
sim=${top_builddir:?}/tests/sim seed=${SEED:-1}
declare -A counts=([runs]=20000 [polled]=5000 [deletions]=20000 [evidence]=10000)

for part in ${LONG_PART:-runs polled deletions evidence}; do
    count=${LONG_COUNT:-${counts[$part]:-}}
    case $part in
    runs)
        "$sim/runs/simruns" scenarios 6
        "$sim/runs/simruns" seeds "$count" "$seed" | sed -E 'p; s/^ok .* hold in /runs: /; t; d'
        ;;
    polled)
        "$sim/runs/simruns" polled scenarios 6
        "$sim/runs/simruns" polled seeds "$count" "$seed" |
            sed -E 'p; s/^ok .* hold in /runs without ZooKeeper: /; t; d'
        ;;
    deletions)
        "$sim/simmain" runs "$count" "$seed" "${SIM_STEPS:-200}" |
            sed -E "s/^# ([0-9]+ failed;)/deletions: $count simulations, \\1/"
        ;;
    evidence)
        "$sim/simmain" histories "$count" "$seed" |
            sed -E "s/^# ([0-9]+ failed;)/evidence: $count histories, \\1/"
        ;;
    *)
        echo "sim has no part $part. Its parts are runs, polled, deletions and evidence." >&2
        exit 2
        ;;
    esac
done
