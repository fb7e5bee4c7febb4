#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The long suite truth: every scenario of truth.sh on every version, and the table of them. Five to ten minutes a version.
#
# --part takes scenarios of truth-scenarios.sh.
# From outside: TRUTH_LOGS (a folder that keeps what was said), TRUTH_AT_ONCE=1 (all versions at the same time).

set -u
top=${top_srcdir:-$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)}
read -r -a versions <<<"${LONG_KAFKA:-2.5.1 2.8.2 3.9.1}"
# shellcheck source=truth-scenarios.sh
. "$top/tests/long/deletions/truth-scenarios.sh"
read -r -a scenarios <<<"${LONG_PART:-${truth_scenarios[*]}}"
logs=${TRUTH_LOGS:-$(mktemp -d "${TMPDIR:-/tmp}/kafops-truth.XXXXXX")}
mkdir -p "$logs"
export LONG_PART="${scenarios[*]}" TRUTH_TABLE=$logs/table
: >"$TRUTH_TABLE"
status=0

# run VERSION
run()
{
    printf '%s ...\n' "$1" >&2
    TRUTH_KEEP=$logs/$1 bash "$top/tests/long/deletions/truth.sh" "$1" >"$logs/$1.log"
}

for version in "${versions[@]}"; do
    if [ -n "${TRUTH_AT_ONCE:-}" ]; then run "$version" & else run "$version"; fi
done
wait
for version in "${versions[@]}"; do
    # As many results as were planned, none of them bad.
    awk '/^1\.\./ { n = substr($0, 4) + 0 } /^ok / { good++ } END { exit !(n && good == n) }' "$logs/$version.log" || status=1
done

printf '%-20s' scenario
printf ' %-8s' "${versions[@]}"
printf '\n'
for scenario in "${scenarios[@]}"; do
    printf '%-20s' "$scenario"
    for version in "${versions[@]}"; do
        printf ' %-8s' "$(awk -F '\t' -v s="$scenario" -v v="$version" '$1 == s && $2 == v { print $3 == "ok" ? "ok" : "FAILED"; found = 1 } END { if (!found) print "not run" }' "$TRUTH_TABLE")"
    done
    printf '\n'
done
printf '\n'
for version in "${versions[@]}"; do grep -hE '^# .*(certain claims compared|ends reported)' "$logs/$version.log" | sed 's/^# //'; done
awk -F '\t' '$3 != "ok" { print $1 ", " $2 ": " $3 }' "$TRUTH_TABLE"
printf 'logs: %s\n' "$logs" >&2
exit "$status"
