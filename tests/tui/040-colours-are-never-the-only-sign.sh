#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# NO_COLOR, the options for colour, and terminals with 8 colours, no colours or only ASCII.
. "$(dirname "$0")/lib.sh"
console_env+=(KAFOPS_NO_PANES=)

colours() { LC_ALL=C grep -aoE $'\x1b\\[[0-9;:]*m' "$pane/raw" | grep -cE '[[;:](3[0-9]|4[0-9]|9[0-7]|10[0-7])([;:m])'; }
has_colours() { [ "$(colours)" -gt 0 ]; }
no_colours() { [ "$(colours)" -eq 0 ] || { LC_ALL=C grep -aoE $'\x1b\\[[0-9;:]*m' "$pane/raw" | sort | uniq -c | cat -v; return 1; }; }
up() { # [NAME=VALUE...]: runs with what must be told by more than colour on view
	console_start "$@" replay "$TRACES/cluster.trace" --at 13 $more
	screen_has "offline" && poll raw_has "kafops 0 80x24"
}

more=
ok "it runs" up
ok "colours by default" has_colours
ok "it runs with NO_COLOR" up NO_COLOR=1
ok "NO_COLOR=1: none" no_colours
ok "NO_COLOR=1: the same words" golden topics-unwell-80x24
ok "it runs with an empty NO_COLOR" up NO_COLOR=
ok "NO_COLOR set but empty: as if not set" has_colours
more=--color=always
ok "it runs with --color=always" up NO_COLOR=1
ok "an explicit --color=always wins over NO_COLOR" has_colours
more=--no-color
ok "it runs with --no-color" up
ok "--no-color: none" no_colours
more=
ok "a monochrome terminal" up TERM=vt100
ok "a monochrome terminal: no colours" no_colours
ok "a monochrome terminal: the same words" golden topics-unwell-80x24
ok "a terminal of eight colours" up TERM=xterm-color
ok "eight colours: colours" has_colours

ascii_only() { screen | LC_ALL=C grep -q '[^ -~]' && { show_state; return 1; }; return 0; }
more=--ascii
ok "it runs with --ascii" up
ok "--ascii: nothing but ASCII" ascii_only
console_start replay "$TRACES/hostile.trace" --at 5 --ascii
ok "--ascii with names from everywhere" wait_text 'wide\u{65E5}'
ok "--ascii: nothing but ASCII then either" ascii_only
ok "--ascii: aligned" golden hostile-ascii-80x24
console_start LANG=C replay "$TRACES/hostile.trace" --at 5
ok "a locale that is not UTF-8 means --ascii" golden hostile-ascii-80x24

more=
up TERM=xterm-256color
ok "the start keeps the terminal's palette" eval 'has_colours && ! raw_has "]104"'

# styled TEXT: the first line with TEXT, with @ for each change of style.
styled() { tmx capture-pane -pe -S 2 | grep -m1 -F -- "$1" | sed -E $'s/(\x1b\\[[0-9;]*m)+/@/g; s/^@//; s/[@ ]*$//'; }
is "with 256 colours, the cursor row keeps the colour of its state" "$(styled '> ' | grep -o '@offline@')" @offline@
is "the badge of an outage is red" "$(tmx capture-pane -pe | grep -c '48;5;160m UNHEALTHY ')" 1
up TERM=xterm
is "with 8 colours, the cursor row has one style" "$(styled '> ' | tr -cd '>@')" '>'
keys 3 Down
is "only the state of a broker that is down has a colour" "$(styled kafka03 | grep -o '@down@')" @down@
ok "each tab has a name, also next to marks" screen_has -E '^( [0-9] [a-z]{3,}!?){10}$'
keys 1 Down
is "only the verdict of the headline has a colour" "$(styled UNHEALTHY | grep -o 'UNHEALTHY@')" UNHEALTHY@
is "... and only the state of a cause" "$(styled 'Broker 3' | grep -o 'is @down@')" 'is @down@'
done_testing
