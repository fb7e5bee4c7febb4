#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Checks that comments and documents cite only what a reader can open.
# Cite a heading as doc/kafka-in-zookeeper.md#failover, a manual as kafops-output(5), a rule as R1b,
# and code as src/base/str.c or base/str. Public sources, such as RFCs and Kafka classes, are fine.
set -u
cd "${top_srcdir:-$(dirname "$0")/..}" || exit 99
checker=$PWD/tests/citations.pl
scratch=$(mktemp -d) || exit 99
trap 'rm -rf "$scratch"' EXIT
count=0
failed=0

# is CLAIM GOT EXPECTED
is() {
    count=$((count + 1))
    if [ "$2" = "$3" ]; then
        echo "ok $count - $1"
    else
        failed=1
        echo "not ok $count - $1"
        printf '%s\n' "${2:-no finding}" | sed 's/^/# /'
    fi
}

findings() {
    (cd "$1" && perl "$checker" 2>&1) || echo "the checker failed"
}

# sample FILE TEXT: prints the findings of a small tree in which FILE has TEXT.
sample() {
    printf '%b\n' "$2" >"$scratch/$1"
    findings "$scratch"
    rm "$scratch/$1"
}

# rejects FILE TEXT FINDING
rejects() {
    is "the check reports $1: ${3//#/ }" "$(sample "$1" "$2")" "$1:1: $3"
}

mkdir -p "$scratch"/{doc,include,man,scripts,src/base,src/core/deletion,tests,ui}
touch "$scratch"/{README.md,NEWS,CONTRIBUTING.md,man/kafops.1,src/base/str.c}
printf '## Topic rules\n| T1 | Queued |\n' >"$scratch/src/core/deletion/rules.md"

rejects src/a.c '/* reference 2.13 */' 'outside document: reference 2.13'
rejects src/a.c '/* Reference\n * section 7 */' 'outside document: Reference section 7'
rejects ui/a.def "// the reference's table" "outside document: reference's"
rejects include/a.h '/* in the order of design */' 'outside document: of design'
rejects scripts/a 'true # see issue 11' 'outside document: issue 11'
rejects tests/a.t '# as batch.md says' 'no such file: batch.md'
rejects tests/a.sh '# see old_name.c.' 'no such file: old_name.c'
rejects src/a.c '/* src/base/old.c */' 'no such path: src/base/old.c'
rejects src/a.c '/* base/old */' 'no such path: base/old'
rejects src/a.c '/* kafops-old(5) */' 'no such manual: kafops-old(5)'
rejects doc/a.md '[a](rules.md#old)' 'no such heading: rules.md#old'
rejects src/a.c '/* core/deletion/rules.md, "Old" */' 'no such heading: rules.md#old'
rejects doc/a.md '[a](#old)' 'no such heading: a.md#old'
rejects src/a.c '/* T1, T1b */' 'undefined rule: T1b'
rejects src/a.c 'rule = "R13";' 'undefined rule: R13'
is 'the check accepts citations that exist' "$(sample src/a.c \
    '/* T1, core/deletion/rules.md#topic-rules, base/str, base/s*, str.c, kafops(1). */')" ''
is 'the check ignores strings and public sources' "$(sample src/a.c \
    's = "/* batch.md */"; /* a new reference, by design; RFC 7628, section 3.1 */')" ''

is 'every citation in the repository can be opened' "$(findings .)" ''
echo "1..$count"
exit $failed
