#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# A test that Makefile.am doesn't list never runs.

# shellcheck source=e2e/lib.sh
. "$(dirname "$0")/e2e/lib.sh"

unlisted()
{
    local file
    cd "$e2e_top" || return
    for file in tests/{e2e,tui}/[0-9]*.sh tests/model/*.t tests/unit/*/test_*.c; do
        grep -qwF "${file%.c}" Makefile.am || echo "$file"
    done
}

plan 1
is 'Makefile.am lists every test' "$(unlisted)" ''
