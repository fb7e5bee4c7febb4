#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# result.sh NAME 'VARIABLE...' COMMAND...: runs a long suite and writes NAME.txt in the current folder.
#
# The file has the command, the commit, the date, the result and the figures. A figure is every line
# of standard output that isn't TAP. Checks are only counted.
#
# If one of the VARIABLEs is set, or the suite skips a check, the run is partial. Its file is
# then NAME-partial.txt. An interrupted run writes no file.
#
# From outside: RESULT_COMMAND (what the user typed; default: make NAME), and RESULT_IS_PARTIAL.

set -u
top=$(cd "$(dirname "$0")/../.." && pwd)
export RESULT_NAME=$1
command=${RESULT_COMMAND:-make $1} is_partial=${RESULT_IS_PARTIAL:-}
for variable in $2; do
    [ -z "${!variable:-}" ] || command+=" $variable=$(printf %q "${!variable}")" is_partial=yes
done
shift 2

commit=$(sh "$top/scripts/commit" "$top")
date=$(date -u +%FT%TZ)

output=$(mktemp) || exit 1
trap 'rm -f "$output"' EXIT
trap 'exit 130' INT TERM HUP
"$@" | tee "$output"
status=${PIPESTATUS[0]}

read -r passed failed skipped missing < <(awk '
    /^(ok |1\.\.0).*# SKIP/ { skipped++ }
    /^ok / { passed++ }
    /^not ok / { failed++ }
    /^(Bail out!|1\.\.0)/ { missing = 1 }
    /^1\.\.[0-9]/ { planned += substr($1, 4) }
    END { print passed + 0, failed + 0, skipped + 0, missing || NR == 0 || planned != passed + failed }' "$output")
[ "$skipped" = 0 ] || is_partial=yes

result=passed
[ "$status$failed$missing" = 000 ] || result=FAILED status=1
[ $((passed + failed)) = 0 ] || result+=", $passed of $((passed + failed)) checks"
file=$PWD/$RESULT_NAME.txt
[ -z "$is_partial" ] || file=$PWD/$RESULT_NAME-partial.txt result="partial, $result"
cpu=$(LC_ALL=C lscpu | sed -n '/^Model name:/{s/[^:]*: *//p;q}')
{
    printf '%-8s %s\n' command: "$command" commit: "${commit:-unknown}" date: "$date" cores: "$(nproc)" \
        cpu: "${cpu:-unknown}" result: "$result"
    echo
    sed -E '/^(ok |not ok |#|1\.\.[0-9]|Bail out!)/d; s/ +$//' "$output"
} >"$file" || exit 1
echo "$result: $file" >&2
exit "$status"
