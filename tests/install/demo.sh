#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# scripts/demo --shot, as a new user runs it: builds the program, starts a real
# cluster and prints the main screens. Takes a few minutes.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

# printed NAME SIZE PATTERN...: the output has that screen in that size, with a
# line for each PATTERN.
printed()
{
    local title="$1, ${2% *} x ${2#* }" pattern
    shift 2
    awk -v title="$title" '
        / x [0-9]+$/ && /^[a-z]+, [0-9]+/ { is_in = $0 == title; next }
        is_in' "$scratch/screens" >"$scratch/screen"
    for pattern; do
        grep -Eq -- "$pattern" "$scratch/screen" && continue
        diag "no line of \"$title\" matches: $pattern"
        diag <"$scratch/screen"
        return 1
    done
}

# check_demo [OPTION]
check_demo()
{
    local status size
    DEMO_MARK=$scratch "$top_srcdir/scripts/demo" --shot "$@" >"$scratch/screens" 2>"$scratch/demo.log"
    status=$?
    is "scripts/demo --shot${1:+ $1} exits with status 0" "$status" 0 || diag <"$scratch/demo.log"
    for size in '80 24' '160 50'; do
        ok "the overview of a cluster with 3 brokers is printed, ${size/ / x }" \
            printed overview "$size" '^ HEALTHY' 'Brokers +3/3 ' 'Topics +[1-9]' 'Log dirs +6( |$)'
        ok "the list of topics is printed, ${size/ / x }" printed topics "$size" 'TOPIC +PARTS' 'audit\.access +6 +3 '
        ok "a topic with its partitions is printed, ${size/ / x }" printed topic "$size" 'orders\.events' ' 11 +[1-3]\*? '
        ok "the list of brokers is printed, ${size/ / x }" \
            printed brokers "$size" ' 1 127\.0\.0\.1:[0-9]+' ' 2 127\.0\.0\.1:[0-9]+' ' 3 127\.0\.0\.1:[0-9]+'
        ok "the groups are printed, ${size/ / x }" printed groups "$size" 'GROUP +STATE' ' shipping-service '
        ok "the help is printed, ${size/ / x }" printed help "$size" 'KEY +MEANS' 'Enter +open'
    done
    is 'all 12 screens are live' "$(grep -c '^ [A-Z]* .* live ' "$scratch/screens")" 12
    # Whatever the demo started has our mark in its environment.
    is 'the cluster of the demo is stopped' "$(grep -las -- "DEMO_MARK=$scratch" /proc/[0-9]*/environ)" ''
}

# One after the other, because both build in the same folder.
check_demo
check_demo --kraft
done_testing
