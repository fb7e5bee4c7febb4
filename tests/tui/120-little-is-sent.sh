#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# What goes to the terminal is what changed, and nothing while nothing does.
. "$(dirname "$0")/lib.sh"

size() { stat -c %s "$pane/raw"; }
console_start 160x50 replay "$TRACES/cluster.trace" --at 13
wait_text "broker 3 down"
# For longer than a clock's second; what tmux has yet to write is no second look's.
quiet() { before=$(size); sleep 1.2; [ "$(size)" = "$before" ]; }
ok "a trace that stands still sends nothing" poll quiet
before=$(size)
keys Down
wait_cursor __consumer_offsets
grown() { [ "$(size)" -gt "$before" ]; }
poll grown
settle
ok "moving the cursor sends two rows, not the screen ($(($(size) - before)) bytes)" test $(($(size) - before)) -lt 700
writes() { sed -n 's/^syscw: //p' "/proc/$(console_pid)/io"; }
before=$(writes)
keys 1
wait_text "Under-replicated"
settle
n=$(($(writes) - before))
ok "a new view is sent in one or two writes ($n)" grep -qx '[12]' <<<"$n"

console_start 160x50 replay "$TRACES/steady.trace" --at 20
wait_text "14 topics"
poll quiet
keys .
ticked() { screen | head -1 | grep -q "03:00:2[3-9]"; }
ok "the clock runs" poll ticked
# On a busy machine more ticks go by until it is looked at.
sent=$(($(size) - before))
second=$(screen | head -1 | grep -o '03:00:[0-9][0-9]' | tail -c 3)
ticks=$((10#$second - 20 + 1))
ok "a tick of the clock sends a few bytes ($sent in $ticks ticks)" test $sent -lt $((ticks * 200))
done_testing
