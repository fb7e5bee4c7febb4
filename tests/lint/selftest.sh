#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Shows in a small repository that scripts/lint finds faults, and only in new files.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

fails_with() { ! scripts/lint >"$scratch/out" 2>&1 && grep -q "$1" "$scratch/out"; }

mkdir -p "$scratch/tree/scripts" "$scratch/tree/tests/lint"
cd "$scratch/tree" || exit
git init -q
cp "$top_srcdir"/.clang-{format,tidy} .
cp "$top_srcdir"/scripts/{lint,lib.sh} scripts
printf '%s\n' scripts/lib.sh old.c old.sh old.py >tests/lint/exempt.txt
install -D /dev/null include/base/banned.h
echo include/base/banned.h >>tests/lint/exempt.txt
echo loose.c >tests/lint/unformatted.txt
echo 'int  f(int a);' >loose.c
printf 'int f(int a)\n{\n\treturn a == a;\n}\n' >old.c
printf '#!/bin/sh\ncd somewhere\nls\n' >old.sh
echo 'print(undefined)' >old.py

ok 'faults in exempt files pass' scripts/lint
cp old.c tests/new.c
ok 'a fault in a new C file fails' fails_with 'new.c.*misc-redundant-expression'
cp loose.c tests/new.c
ok "a new C file that isn't formatted fails" fails_with 'new.c.*clang-format'
clang-format-22 -i tests/new.c
ok '... and passes after clang-format' scripts/lint
rm tests/new.c
install old.sh scripts/new
ok 'a fault in a new script without an extension fails' fails_with SC2164
rm scripts/new
cp old.py tests/new.py
ok 'a fault in a new Python file fails' fails_with 'new.py.*F821'
printf '#!/usr/bin/env python3\ndef same(a):\n    return a\n' >tests/new.py
ok 'a test in Python needs no type annotations' scripts/lint
install tests/new.py scripts/new
ok '... but other Python does, also without an extension' fails_with 'missing a type annotation'
rm scripts/new old.c
ok 'an exempt file that no longer exists fails' fails_with 'lists old.c'
done_testing
