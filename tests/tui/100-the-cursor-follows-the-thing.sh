#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# At each step another topic becomes the worst and moves to the top.
. "$(dirname "$0")/lib.sh"

# A hundred times slower, the trace has one change in each step of ten seconds.
sed -E 's/^\{"t":([1-9][0-9]*)/&00/' "$TRACES/steady.trace" >"$scratch/slow.trace"
line_of_cursor() { screen | grep -n '^>' | cut -d: -f1; }

console_start replay "$scratch/slow.trace" --at 95
ok "it starts at the top" cursor_is __consumer_offsets
keys Down Down Down
ok "the cursor stands on mail.outbound" cursor_is mail.outbound
stays() {
	for _ in $(seq 14); do
		keys ']' && cursor_is mail.outbound || { show_state; return 1; }
		line_of_cursor >>"$scratch/lines"
	done
	# It was first once, and others were: the rows did move.
	[ "$(sort -nu "$scratch/lines" | xargs)" = '5 8 9' ]
}
ok "and stays there while the rows are sorted under it" stays
keys Enter
ok "what is opened is what stood under the cursor" screen_has "mail.outbound   2 partitions"

console_start replay "$scratch/slow.trace" --at 95
top() { # the worst, whichever it is, stands first, under the cursor
	for _ in 1 2 3 4 5; do
		keys ']' && screen | sed -n '5s/^> \([^ ]*\) .* under.*/\1/p' >>"$scratch/tops"
	done
	[ "$(sort -u "$scratch/tops" | wc -l)" = 5 ] || { show_state; return 1; }
}
ok "before anything is moved the top stays the top" top
done_testing
