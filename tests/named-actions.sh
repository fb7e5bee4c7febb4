#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Each action that advice names in braces is in the key table, also if no test shows that advice.

# shellcheck source=lib/harness.sh
. "$(dirname "$0")/lib/harness.sh"

cd "$top_srcdir" || exit
actions() { sed -nE 's/^(ACTION|CHANGE|TAB|VIEW)\([A-Z_]+, *"([a-z-]+)".*/\2/p' ui/terminal/actions.def | sort; }

# The texts of deletions and problems have other words in braces, too. Their actions have a form for batch.
mentions()
{
    {
        grep -rhE '^[^*]*"' --include='*.c' src/view src/core/{change,throttles,duties} ui |
            grep -oE '\{[A-Za-z][a-z-]+[ =|}]'
        grep -rhoE '\{[a-z-]+\|' --include='*.c' src/core/{deletion,problems}
    } | tr -d '{}=| ' | tr '[:upper:]' '[:lower:]' | sort -u
}

ok 'advice names actions' test "$(mentions | wc -l)" -gt 20
is '... and all of them exist' "$(comm -23 <(mentions) <(actions) | xargs)" ''
done_testing
