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
    for file in {e2e,tui}/[0-9]*.sh ./*.sh sim/*.sh sim/runs/*.sh install/*.sh bench/*-test.sh unit/*/test_*.c fuzz/fuzz_*.c; do
        [ "$file" != install/fresh.sh ] || continue # run by hand
        [[ $file != install/@(root|container|tutorial).sh ]] || continue # libraries
        file=${file#./} file=${file/fuzz_/replay_}
        grep -qE "^${file%.*}( |$)" "$scratch/listed" || echo "$file"
    done
}

# The decoders and the codecs of changes that src/wire offers, and that no fuzz target uses.
unfuzzed()
{
    local name
    grep -ohP 'wire_\w*decode\w*(?=\()|struct wire_change \Kwire_\w+' ../include/wire/*.h | while read -r name; do
        grep -qw "$name" fuzz/fuzz_wire.c || echo "$name"
    done
}

# The differences between the local.mk of each layer and its sorted files.
misplaced()
(
    cd .. || exit
    for list in src/*/local.mk ui/local.mk; do
        folder=${list%/*}
        diff <(grep -oP '^\t\K\S+' "$list") <(find "$folder" "${folder/src/include}" \
            \( -name '*.[ch]' -o -name '*.def' \) ! -name 'portable*.c' ! -name static.c | LC_ALL=C sort -u) || true
    done
)

./run --list >"$scratch/listed"
is 'tests/suites lists every test' "$(unlisted)" ''
is 'scripts/check runs every suite' "$(grep -o '^[a-z][^ ]*' suites | sort -u | while read -r suite; do
    grep -qw -- "$suite" ../scripts/check || echo "$suite"
done)" ''
is 'each long suite has its script' "$(awk -F ' *[|] *' '!/^#/ { sub(/ .*/, "", $2); print $2 }' long/suites |
    while read -r script; do [ -f "long/$script" ] || echo "$script"; done)" ''
is 'every codec has a fuzz target' "$(unfuzzed)" ''
is 'the local.mk of each layer lists its files, sorted' "$(misplaced)" ''
done_testing
