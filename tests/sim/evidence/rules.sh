#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# make truth-rules: builds a copy of the source, and removes one rule of evidence at a time from it.
#
# From outside: RULES_ONLY (rules, such as 'S4 F2'). RULES_SEARCH=N looks among the first N histories
# for one that fails, if the rule's own test passes.

# shellcheck source=../../lib/harness.sh
. "$(dirname "$0")/../../lib/harness.sh"

copy=$scratch/source
mkdir "$copy"
tar -C "$top_srcdir" --exclude ./build --exclude ./.git -c . | tar -C "$copy" -x
unset KAFOPS MAKEFLAGS top_builddir
(cd "$copy" && bash -c '. scripts/lib.sh && build demo --enable-werror CFLAGS=-O2' &&
    make -s -C build/demo -j2 tests/lib/libfixtures.a && make -s -C build/demo -j2 unit-programs CFLAGS=-O0 &&
    make -s -C build/demo -j2 test-programs) >&2 || exit 1
read -ra rules <<<"${RULES_ONLY:-}"
env -u top_srcdir python3 -B "$copy/tests/sim/evidence/rules.py" "$copy" "${rules[@]}"
