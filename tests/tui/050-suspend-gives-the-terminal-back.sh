#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# A suspended console restores the terminal, and draws the whole screen again after fg.
. "$(dirname "$0")/lib.sh"
console_env+=(KAFOPS_NO_PANES=)

stopped() {
	wait_text "Stopped" || return 1
	poll terminal_has alternate_on 0 && poll terminal_has cursor_flag 1 || { echo "screen or cursor not given back"; return 1; }
	send 'stty -a | tr " " "\n" | grep -xE "echo|icanon|-echo|-icanon" | tr "\n" ,' Enter
	wait_text -E "icanon,echo,|echo,icanon,"
}
usable() { # the shell answers
	send "echo fresh-\$((40 + $1))" Enter
	wait_text "fresh-$((40 + $1))"
}
foreground() { send "clear; fg" Enter && poll console_is_up; }
shell_has_it() { terminal_has alternate_on 0; }
job() { pgrep -f -- "replay $TRACES/cluster.trace --at 13 --log-file $scratch/log" | head -1; }

shell_start
send "\$KAFOPS replay \$TRACES/cluster.trace --at 13 --log-file $scratch/log" Enter
ok "it is up" wait_text "broker 3 down"
keys C-z
ok "Ctrl-Z: normal screen, cursor, echo" stopped
resize 100 30
foreground
ok "fg: the whole screen at the new size" golden suspended-100x30
keys Down
ok "keys work without Enter" wait_cursor mail.outbound
keys C-z
ok "once more" wait_text "Stopped"
ok "and the shell is back" poll shell_has_it
send "clear; kill -CONT %1" Enter
ok "kill -CONT in the background: the shell still reads" usable 1
ok "and keeps its screen" shell_has_it
foreground
ok "fg then takes the terminal" wait_text "broker 3 down"
keys q
ok "q ends" poll shell_has_it

send "clear" Enter
send "\$KAFOPS replay \$TRACES/cluster.trace --at 13 --log-file $scratch/log" Enter
ok "up again" wait_text "broker 3 down"
poll eval '! console_fits 80x24' # the console has reported its first size
kill -STOP "$(job)"
ok "kill -STOP: the shell says so" wait_text "Stopped"
tmx resize-window -x 80 -y 24
send "stty sane; clear; fg" Enter
# A console that was stopped within a frame finishes that frame, before it handles SIGCONT and draws again.
poll console_fits 80x24
ok "fg after it: the whole screen at the new size" poll golden topics-unwell-80x24
keys Down
ok "keys work without Enter then, too" wait_cursor mail.outbound
kill -STOP "$(job)"
ok "kill -STOP once more" wait_text "Stopped"
send "stty sane; printf '\\033[?1049l'; clear" Enter
poll shell_has_it
kill -CONT "$(job)"
ok "going on in the background after it: the shell still reads" usable 2
ok "and keeps its screen" shell_has_it
foreground
ok "and fg" wait_text "broker 3 down"
keys q
ok "the end" poll shell_has_it

# A stop is the kernel's to take back: SIGCONT comes while a frozen terminal holds up the way out.
state_is() { [ "$(sed 's/.*) //' "/proc/$1/stat" | cut -c 1)" = "$2" ]; }
send "clear" Enter
send "\$KAFOPS replay \$TRACES/cluster.trace --at 13 --log-file $scratch/log" Enter
ok "up, and to be stopped and continued at once" wait_text "broker 3 down"
p=$(job)
terminal_freeze
kill -TSTP "$p"
ok "it is on its way to a stop" poll is_held_up "$p"
kill -CONT "$p"
terminal_thaw
keys Down
ok "continued before the stop, it does not stop" wait_cursor mail.outbound
ok "and runs" poll state_is "$p" S
keys q
ok "to its end" poll shell_has_it

# Under a script, all of one process group. Ctrl-Z reaches both from the terminal; :suspend has to.
cat >"$scratch/script" <<'SCRIPT'
trap : INT
"$KAFOPS" replay "$TRACES/cluster.trace" --at 13 --log-file "$1"
echo "after it, status $?"
SCRIPT
wrapper() { pgrep -f -- "bash $scratch/script" | head -1; }
both_stopped() { state_is "$s" T && state_is "$p" T; }
handed_back() { # N
	poll both_stopped && poll shell_has_it && usable "$1"
}
send "clear; bash $scratch/script $scratch/log" Enter
ok "under a script: it is up" wait_text "broker 3 down"
p=$(job) s=$(wrapper)
for i in 3 4 5 6; do
	keys C-z
	ok "under a script: Ctrl-Z stops both, and the shell has the terminal ($i)" handed_back $i
	foreground
	ok "under a script: fg brings it back ($i)" wait_text "broker 3 down"
	keys : ; typed suspend; keys Enter
	ok "under a script: so does :suspend ($i)" handed_back "1$i"
	foreground
	ok "under a script: and fg again ($i)" wait_text "broker 3 down"
done
for i in $(seq 30); do
	keys C-z
	poll shell_has_it
	send "fg" Enter
	poll terminal_has alternate_on 1
done
keys Home Down
ok "under a script: Ctrl-Z and fg thirty times, as fast as one is there for the other" wait_cursor mail.outbound
keys q
ok "under a script: the script goes on after it" wait_text "after it, status 0"
done_testing
