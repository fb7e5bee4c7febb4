#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The verdict of `make bench AGAINST=COMMIT`.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

# status OLD NEW: the exit status for these runs of one figure.
status()
{
    local value
    {
        for value in $1; do printf 'load\told\t%s\n' "$value"; done
        for value in $2; do printf 'load\tnew\t%s\n' "$value"; done
    } | bash "$(dirname "$0")/compare.sh" >/dev/null
    echo $?
}

is 'a faster program passes' "$(status '100 100 100' '50 50 50')" 0
is '4 % worse passes' "$(status '100 100 100' '104 104 104')" 0
is '6 % worse fails' "$(status '100 100 100' '106 106 106')" 1
is 'worse by less than the spread passes' "$(status '110 90 100' '115 115 115')" 0
is 'worse by more than the spread fails' "$(status '110 90 100' '125 125 125')" 1
is 'one disturbed old run hides nothing' "$(status '100 900 99 101 100' '110 110 110')" 1
is 'one disturbed new run fails nothing' "$(status '100 100 100' '100 900 100')" 0
is 'a figure of only one program fails' "$(status '100' '')" 1
is 'no figures at all fail' "$(status '' '')" 1
done_testing
