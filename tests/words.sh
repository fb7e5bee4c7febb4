#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# What people read has none of the words and phrases that take a second reading: string literals of the program, man pages, README, scripts.
#
#   tests/words.sh [FILE...]   without a FILE, all of them; each finding is printed as FILE: text

set -u
cd "${top_srcdir:-$(dirname "${BASH_SOURCE[0]}")/..}" || exit 1

# find_words FILE: of C and .def files only the string literals count, and what stands in pieces is read as one text.
# shellcheck disable=SC2016  # perl's own variables
find_words()
{
    perl -0777 -ne '
        BEGIN {
            $phrases = qr/\b(?:told|nobody|somebody|whoever|for want of|anew|ails|asked for|turns? round|tak(?:e|es|en|ing) away|took away)\b/i;
        }
        my $name = $ARGV;
        my @texts;
        if ($name =~ /\.(?:c|h|def)$/) {
            s{("(?:[^"\\\n]|\\.)*")|/\*.*?\*/|//[^\n]*}{$1 // " "}gse;
            s/"\s*"//g;
            # One word in small letters is the name of a field or a command: released names stay.
            @texts = grep { !/^[a-z_]+$/ } /"((?:[^"\\\n]|\\.)*)"/g;
        } else {
            s/^\.\\".*\n//mg;
            s/\s+/ /g;
            @texts = ($_);
        }
        for my $text (@texts) {
            next unless $text =~ $phrases;
            while ($text =~ /(.{0,40}$phrases.{0,40})/g) {
                print "$name: $1\n";
            }
        }' "$@"
}

# Searched as the program is built: a finding in a text made for this must be found, or the search itself is broken.
finds_its_own_sample()
{
    local sample
    sample=$(mktemp --suffix=.c) || return 1
    printf 'const char *s = "it was asked "\n\t"for"; /* told */\n' >"$sample"
    [ "$(find_words "$sample" | wc -l)" = 1 ]
    local status=$?
    rm -f "$sample"
    return $status
}

files=("$@")
if [ $# = 0 ]; then
    mapfile -t files < <(find src include ui doc man scripts README.md CONTRIBUTING.md -type f \
        \( -name '*.[ch]' -o -name '*.def' -o -name '*.md' -o -path 'man/*.[0-9]' -o -path 'scripts/*' -o -name README \) | sort)
fi
found=$(find_words "${files[@]}")

echo 1..2
if finds_its_own_sample; then
    echo "ok 1 - a phrase is found across the pieces of a string, and not in a comment"
else
    echo "not ok 1 - a phrase is found across the pieces of a string, and not in a comment"
fi
if [ -z "$found" ]; then
    echo "ok 2 - no text that people read has a word of the old voice"
else
    echo "not ok 2 - no text that people read has a word of the old voice"
    printf '%s\n' "$found" | sed 's/^/# /'
fi
[ -z "$found" ]
