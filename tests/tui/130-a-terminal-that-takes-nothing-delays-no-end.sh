#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# A terminal whose output is suspended stands for a link that takes nothing more.
. "$(dirname "$0")/lib.sh"

held() {
	console_start replay "$TRACES/cluster.trace" --at 13 && wait_text "broker 3 down" || return 1
	p=$(console_pid)
	terminal_freeze
	send C-l
}
ends_in() { # MS CLAIM
	poll process_has_ended "$p"
	ok "$2" in_time "the end" $(($(now_ms) - began)) "$1"
}
modes_back() { poll console_has_ended && cmp "$pane/stty.before" "$pane/stty.after"; }

for sig in TERM:143 INT:130 HUP:129; do
	ok "the terminal is frozen" held
	began=$(now_ms)
	kill -"${sig%:*}" "$p"
	ends_in 7000 "SIG${sig%:*} ends it within a few seconds"
	terminal_thaw
	ok "with status ${sig#*:}" ended_with "${sig#*:}"
	ok "and the terminal's modes as before" modes_back
done
held || bail_out "can't freeze the terminal"
kill -TERM "$p"
poll is_held_up "$p"
kill -INT "$p"
poll process_has_ended "$p"
terminal_thaw
# Without the second signal, the status would be that of SIGTERM.
ok "a second signal ends it at once" ended_with 130
ok "and the terminal's modes are as before" modes_back

held || bail_out "can't freeze the terminal"
before=$(stat -c %s "$pane/raw")
send 3 1 6 5 2 w C-u "$scratch/topics" Enter
ok "a frozen terminal stops only the painting" poll grep -qs tmp.load-test "$scratch/topics"
terminal_thaw
ok "... and then gets the newest screen" wait_text 'rows written to'
ok "... and none of the screens before it" eval '! tail -c "+$before" "$pane/raw" | grep -qa "log dirs"'
keys C-s Down
ok "Ctrl-S freezes nothing" cursor_is mail.outbound
send C-c
ok "Ctrl-C ends it" ended_with 130
ok "and the terminal's modes are as before" modes_back
done_testing
