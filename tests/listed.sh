#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# A test that Makefile.am doesn't list never runs.

# shellcheck source=lib/harness.sh
. "$(dirname "$0")/lib/harness.sh"

unlisted()
{
    local file
    cd "$top_srcdir" || return
    for file in tests/{e2e,tui}/[0-9]*.sh tests/model/*.t tests/unit/*/test_*.c; do
        grep -qwF "${file%.c}" Makefile.am || echo "$file"
    done
}

is 'Makefile.am lists every test' "$(unlisted)" ''
done_testing
