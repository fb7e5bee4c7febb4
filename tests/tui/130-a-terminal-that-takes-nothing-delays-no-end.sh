#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# Ctrl-S stands for a line that takes nothing more: every write blocks.
. "$(dirname "$0")/lib.sh"

held() {
	console_start replay "$TRACES/cluster.trace" --at 13 && wait_text "broker 3 down" || return 1
	p=$(console_pid)
	send C-s C-l
	poll is_held_up "$p"
}
ends_in() { # MS CLAIM
	poll process_has_ended "$p"
	ok "$2" in_time "the end" $(($(now_ms) - began)) "$1"
}
modes_back() { poll console_has_ended && cmp "$pane/stty.before" "$pane/stty.after"; }

for sig in TERM:143 INT:130 HUP:129; do
	ok "it waits for its terminal" held
	began=$(now_ms)
	kill -"${sig%:*}" "$p"
	ends_in 7000 "SIG${sig%:*} ends it within a few seconds"
	send C-q
	ok "with status ${sig#*:}" ended_with "${sig#*:}"
	ok "and the terminal's modes as before" modes_back
done
ok "it waits for its terminal" held
kill -TERM "$p"
poll grep -qE '^ShdPnd:\s+0+$' "/proc/$p/status"
kill -INT "$p"
poll process_has_ended "$p"
send C-q
# Without the second signal, the status would be that of SIGTERM.
ok "a second signal ends it at once" ended_with 130
ok "and the terminal's modes are as before" modes_back
ok "it waits for its terminal" held
send C-q
ok "when the terminal takes again what is written, it goes on" poll cursor_is tmp.load-test
keys Down
ok "as if nothing had been" wait_cursor __consumer_offsets
keys q
ok "q ends it with status 0" ended_with 0
done_testing
