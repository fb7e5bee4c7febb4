#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
. "$(dirname "$0")/lib.sh"

for size in "80 24" "160 50" "40 20"; do
	set -- $size
	console_start "$1x$2" replay "$TRACES/hostile.trace" --at 5
	ok "it is up at $1x$2" wait_text "plain"
	ok "names as text, columns aligned at $1x$2" golden "hostile-$1x$2"
	ok "the cluster's id as text at $1x$2" first_line_has '^[[31mr '
done
console_start replay "$TRACES/hostile.trace" --at 5
wait_text plain
# The list says partition, too.
opened() { wait_gone TOPIC && wait_text "LEADER"; }
for i in $(seq 16); do
	keys Enter
	ok "opened, number $i" opened
	keys Escape
	wait_text TOPIC
	keys Down
done
keys 3
ok "a host's name, too" wait_text 'evil^[[2J'
title_untouched() { poll raw_has 'evil^[[2J' && ! LC_ALL=C grep -qa $'\x1b]0;title' "$pane/raw" && ! LC_ALL=C grep -qa $'\x07' "$pane/raw"; }
ok "nothing of it reached the terminal" title_untouched
done_testing
