#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# A test that tests/suites doesn't list never runs.

# shellcheck source=lib/harness.sh
. "$(dirname "$0")/lib/harness.sh"
cd "$top_srcdir/tests" || exit

unlisted()
{
    local file
    for file in {e2e,tui}/[0-9]*.sh ./*.sh unit/*/test_*.c; do
        file=${file#./}
        grep -qE "^${file%.*}( |$)" "$scratch/listed" || echo "$file"
    done
}

./run --list >"$scratch/listed"
is 'tests/suites lists every test' "$(unlisted)" ''
done_testing
