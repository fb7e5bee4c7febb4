#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# The console survives a resize down to 1x1 and back, and two hundred random sizes.
. "$(dirname "$0")/lib.sh"
console_env+=(KAFOPS_NO_PANES=)
GENERATE= # Compares with goldens that others make.

alive() { console_is_up && ! console_has_ended; }

console_start replay "$TRACES/cluster.trace" --at 13
ok "it is up" wait_text "broker 3 down"
keys / o r d e r
ok "a prompt is open" wait_text "/order"
ok "the picture at 80x24" golden filter-80x24
for size in "20 5" "2 2" "1 1" "300 100" "80 24"; do
	set -- $size
	resize "$1" "$2"
	ok "alive at $1x$2" alive
done
ok "the same picture again, with what was typed" golden filter-80x24
resize 39 24
ok "too narrow says so" wait_text "too small: 40x10 needed"
resize 80 9
ok "too low says so" wait_text "too small: 40x10 needed"
resize 40 10
ok "at 40x10 it is usable" wait_text "/order"

many() {
	local i seed=${SEED:-1} w h
	RANDOM=$seed
	echo "SEED=$seed"
	for i in $(seq 200); do
		w=$((RANDOM % 200 + 1))
		h=$((RANDOM % 60 + 1))
		tmx resize-window -x $w -y $h # without a wait, so that the signals pile up
		[ $((i % 10)) = 0 ] && keys Down PageUp Right Left G
		alive || { echo "gone at $w x $h"; return 1; }
	done
}
keys Escape
ok "two hundred sizes, with keys between" many
resize 80 24
keys Escape : t o p i c s Enter
ok "back at 80x24, all of it" wait_text "Enter open"
keys g
ok "the same picture as a fresh one" golden topics-unwell-80x24
console_start 1x1 replay "$TRACES/cluster.trace" --at 13
ok "starts at 1x1" alive
resize 80 24
ok "and grows from there" golden topics-unwell-80x24
done_testing
