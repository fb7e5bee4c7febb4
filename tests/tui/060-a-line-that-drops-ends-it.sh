#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# The console ends when its terminal closes, also if SIGHUP is ignored.
. "$(dirname "$0")/lib.sh"

console_start replay "$TRACES/cluster.trace" --at 13
ok "it is up" wait_text "broker 3 down"
p=$(console_pid)
tmx kill-server
ok "the terminal goes: it ends" poll process_has_ended "$p"

console_start IGNORE_HUP=1 replay "$TRACES/cluster.trace" --at 13
ok "it is up again, with SIGHUP ignored" wait_text "broker 3 down"
p=$(console_pid)
began=$(now_ms)
tmx kill-server
ok "the terminal goes without a signal: it ends" poll process_has_ended "$p"
ok "within five seconds" in_time "the end" $(($(now_ms) - began)) 5000
ok "the runner noted it" poll test -s "$pane/status"
ok "the status tells of a hang-up" test "$(cat "$pane/status")" = 129
ok "and without work" was_idle
done_testing
