#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# Case UI-11.
. "$(dirname "$0")/lib.sh"
# The leak sanitizer's tracer can hang in a process whose session is gone; leaks are looked for at every other end.
quiet=ASAN_OPTIONS=detect_leaks=0

idle() { # seconds of processor time, of program and runner together
	awk '{ exit !($1 + $2 < 1) }' "$pane/cpu" || { cat "$pane/cpu"; return 1; }
}

console_start $quiet replay "$TRACES/cluster.trace" --at 13
ok "it is up" wait_text "broker 3 down"
p=$(console_pid)
tmx kill-server
ok "the terminal goes: it ends" poll gone "$p"

console_start IGNORE_HUP=1 $quiet replay "$TRACES/cluster.trace" --at 13
ok "it is up again, with SIGHUP ignored" wait_text "broker 3 down"
p=$(console_pid)
began=$(now_ms)
tmx kill-server
ok "the terminal goes without a signal: it ends" poll gone "$p"
took=$(($(now_ms) - began))
ok "within five seconds ($took ms)" in_time $took 5000
ok "the runner noted it" poll test -s "$pane/status"
ok "the status tells of a hang-up" test "$(cat "$pane/status")" = 129
ok "and without work" idle
done_testing
