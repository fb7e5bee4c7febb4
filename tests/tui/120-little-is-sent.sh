#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# What goes to the terminal is what changed, and nothing while nothing does.
. "$(dirname "$0")/lib.sh"

size() { stat -c %s "$pane/raw"; }
# copied KEYS: the copy of the output has all frames up to that key.
copied() { poll raw_has "kafops $1 "; }
console_start 160x50 replay "$TRACES/cluster.trace" --at 13
copied 0
before=$(size)
grown() { [ "$(size)" -gt "$before" ]; }
ok "a trace that stands still sends nothing" eval '! holds_within 2 grown'
keys Down
copied 1
ok "moving the cursor sends two rows, not the screen" test $(($(size) - before)) -lt 800
writes() { sed -n 's/^syscw: //p' "/proc/$(console_pid)/io"; }
before=$(writes)
keys 1
# The report of the key is one more write. The kernel may count it after tmux has read it.
ok "a new view is sent in one or two writes" grep -x '[123]' <<<$(($(writes) - before))

# At this width no column counts seconds, so only line 1 changes.
console_start 80x24 replay "$TRACES/steady.trace" --at 20
copied 0
before=$(size)
keys .
ok "the clock runs" poll first_line_has -E '03:00:(2[3-9]|[345][0-9])'
# On a busy machine more ticks go by until it is looked at.
keys .
copied 2
second=$(screen | head -1 | grep -o '03:00:[0-9][0-9]' | tail -c 3)
ticks=$((10#$second - 20 + 1))
diag "$(($(size) - before)) bytes in $ticks ticks"
ok "a tick of the clock sends a few bytes" test $(($(size) - before)) -lt $((ticks * 200))

# A storm of changes. The margin is for the frames of the two keys, and the second that frames may be ahead.
python3 -B "$top_srcdir/tests/tui/long_trace.py" storm "$scratch/storm.trace" || bail_out "no trace was made"
console_start 160x50 KAFOPS_NO_PANES= TERM=xterm-256color replay "$scratch/storm.trace" --at 2
copied 0
before=$(size) begun=$(date +%s%3N)
keys .
ok "the screen follows a storm" poll first_line_has -E '03:00:(0[5-9]|[1-5][0-9])'
keys .
copied 2
sent=$(($(size) - before)) ms=$(($(date +%s%3N) - begun))
diag "$sent bytes in $ms ms"
ok "... without filling a line of 8 kB/s" test "$sent" -lt $((ms * 6 + 25000))

# The counts above start at the first report, so no frame may follow it.
console_start 80x24 replay "$scratch/storm.trace" --at 11
copied 0
ok "the first report waits until a replay has reached --at" first_line_has 03:00:11
done_testing
