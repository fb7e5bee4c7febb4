#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# The terminal is usable after a signal or a crash has ended the console.
. "$(dirname "$0")/lib.sh"

up() { console_start replay "$TRACES/cluster.trace" --at 13 && wait_text "broker 3 down"; }

for sig in INT:130 TERM:143 QUIT:131 HUP:129; do
	ok "it is up" up
	began=$(now_ms)
	kill -"${sig%:*}" "$(console_pid)"
	ok "SIG${sig%:*} ends it with status ${sig#*:}" ended_with "${sig#*:}"
	ok "SIG${sig%:*}: within a second" in_time "the end" $(($(now_ms) - began)) 1500
	ok "SIG${sig%:*}: the terminal is as before" terminal_is_restored
done
ok "it is up" up
keys C-c
ok "Ctrl-C ends it with status 130" ended_with 130
ok "Ctrl-C: the terminal is as before" terminal_is_restored
ok "it is up" up
keys q
ok "q ends it with status 0" ended_with 0
ok "q: the terminal is as before" terminal_is_restored
for sig in SEGV:139 ABRT:134 BUS:135; do
	ok "it is up" up
	kill -"${sig%:*}" "$(console_pid)"
	ok "a crash by SIG${sig%:*} shows in the status" ended_with "${sig#*:}"
	ok "SIG${sig%:*}: the terminal is as before" terminal_is_restored
	ok "SIG${sig%:*}: it has last words" stderr_has "kafops: "
done
for name in linux vt100; do
	console_start TERM=$name replay "$TRACES/cluster.trace" --at 13
	keys q
	wait_text 'after the console'
	is "TERM=$name has no second screen: the console leaves nothing behind" "$(screen | xargs)" 'after the console'
done
done_testing
