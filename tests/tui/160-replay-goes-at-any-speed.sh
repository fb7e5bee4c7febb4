#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
. "$(dirname "$0")/lib.sh"

trace=$TRACES/steady.trace
played() { # SPEED: to its end, and how that looks
	console_start replay "$trace" --speed "$1" && wait_text "end of replay" && wait_text "1 partition under"
	# "end of replay" can come before the last events are applied. The clock comes after them.
	wait_text 03:04:00 && redraw || return 1
	screen >"$scratch/end.$1"
}

ok "ten thousand times as fast, four minutes come to their end" played 10000
keys '['
ok "[ goes back from there" wait_gone "end of replay"
keys .
ok "and . plays the rest once more" wait_text "end of replay"
keys q
ok "q ends it" ended_with 0
ok "it did no work but that" was_idle
ok "speed 0 ends up at the same picture" played 0
ok "the very same" cmp "$scratch/end.0" "$scratch/end.10000"
keys q
poll console_has_ended

console_start replay "$trace" --speed 0.01
ok "a hundredth as fast: the start is there" wait_text "55 partitions: all in sync"
keys Down
ok "and it answers keys" wait_cursor audit.log
keys ']'
ok "] steps on as ever" wait_text "REPLAY 10s"
second_hand() { screen | head -1 | grep -q "03:00:$1"; }
keys .
ok ". stops it" wait_text "paused"
keys . '['
ok "and [ goes back" wait_text "REPLAY 0s"
ok "the clock shows that moment" poll second_hand 00
keys q
ok "q ends it" ended_with 0
ok "it did no work but that" was_idle
done_testing
