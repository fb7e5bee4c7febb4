#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# A healthy cluster at work (528-healthy.sh), ten minutes for each version, and a summary for the result file.
#
# --count is the number of seconds. From outside: KEEP_TRACE (a file for the recording of one that fails).

set -u
here=$(dirname "$0")
failed=0
for version in ${LONG_KAFKA:-2.5.1 2.8.2 3.9.1}; do
    if out=$(bash "$here/../e2e/528-healthy.sh" "$version" "${LONG_COUNT:-600}") && [[ $out != *'# SKIP'* ]]; then
        printf '%s\n' "$out" | sed -n 's/^# \([0-9.]*: events\)/\1/p'
    else
        failed=1
        printf '%s\n' "$out"
    fi
done
exit "$failed"
