#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Builds a copy of the source, and removes one rule of evidence at a time from it.
#
# --part takes rules, such as 'S4 F2'. If a rule's own test passes without the rule, --count N looks
# among the first N histories for one that fails.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

copy=$scratch/source
mkdir "$copy"
tar -C "$top_srcdir" --exclude ./build --exclude ./.git -c . | tar -C "$copy" -x
unset KAFOPS MAKEFLAGS top_builddir
(cd "$copy" && bash -c '. scripts/lib.sh && build demo --enable-werror CFLAGS=-O2' &&
    make -s -C build/demo -j2 tests/lib/libfixtures.a && make -s -C build/demo -j2 unit-programs CFLAGS=-O0 &&
    make -s -C build/demo -j2 test-programs) >&2 || exit 1
read -ra rules <<<"${LONG_PART:-}"
env -u top_srcdir python3 -B "$copy/tests/sim/evidence/rules.py" "$copy" "${rules[@]}"
