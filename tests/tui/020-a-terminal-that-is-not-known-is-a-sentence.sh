#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# An unusable TERM gets one sentence, and an unknown TERM falls back to xterm-256color.
. "$(dirname "$0")/lib.sh"

refuses() { # SAYS
	local status
	status=$(console_status) || return 1
	[ "$status" -ge 1 ] && [ "$status" -le 125 ] || { echo "status $status"; return 1; }
	stderr_has "$1" && [ "$(wc -l <"$pane/stderr")" = 1 ] || { cat "$pane/stderr"; return 1; }
	cmp "$pane/stty.before" "$pane/stty.after" || return 1
	# Nothing but what in-terminal.sh wrote.
	poll raw_has "after the console"$'\r' || return 1
	printf 'before the console\r\n%s\r\nafter the console\r\n' "$(cat "$pane/stderr")" | cmp - "$pane/raw"
}

trace="$TRACES/cluster.trace"
terminal_run env -u TERM "$KAFOPS" replay "$trace"
ok "TERM unset" refuses "TERM is not set"
console_start TERM= replay "$trace"
ok "TERM empty" refuses "TERM is empty"
console_start TERM=dumb replay "$trace"
ok "TERM=dumb" refuses "TERM=dumb"
ok "TERM=dumb: the way out" stderr_has "TERM=xterm-256color"
for name in unknown xterm-ghostty-of-nowhere; do
	console_start TERM=$name replay "$trace" --at 13
	ok "TERM=$name falls back" wait_text "tmp.load-test"
	ok "... and says so" screen_has "TERM=$name is unknown on this host"
	keys Down
	ok "... once" screen_lacks "TERM="
done
console_start TERM=rxvt TERMINFO=/nonexistent TERMINFO_DIRS=/nonexistent HOME=/nonexistent replay "$trace"
ok "TERMINFO points to nowhere" wait_text "so kafops uses xterm-256color"

# ---- a host without a terminfo database, as containers are: the common terminals are known all the same ----
cat >"$scratch/bare" <<'BARE'
#!/bin/bash
for dir in /etc/terminfo /lib/terminfo /usr/lib/terminfo /usr/share/terminfo; do
	[ ! -d $dir ] || mount -t tmpfs none $dir || exit 99
done
exec "$PROGRAM" "$@"
BARE
chmod +x "$scratch/bare"
printf '#!/bin/bash\nexec unshare -rm "%s" "$@"\n' "$scratch/bare" >"$scratch/kafops"
chmod +x "$scratch/kafops"
mkdir -p "$scratch/empty"
if PROGRAM=true "$scratch/kafops" 2>/dev/null; then
	program=$KAFOPS
	KAFOPS=$scratch/kafops
	for name in xterm-256color xterm screen-256color screen tmux-256color tmux linux vt100; do
		console_start TERM=$name TERMINFO_DIRS="$scratch/empty" HOME="$scratch/empty" PROGRAM="$program" replay "$trace" --at 13
		ok "TERM=$name without a terminfo database" wait_text "tmp.load-test"
		keys q
		ok "TERM=$name: it ends, and restores the terminal" ended_with 0
	done
	console_start TERM=rxvt TERMINFO_DIRS="$scratch/empty" HOME="$scratch/empty" PROGRAM="$program" replay "$trace"
	ok "another terminal falls back" wait_text "so kafops uses xterm-256color"
	KAFOPS=$program
else
	echo "# no mount namespaces here: hosts without a terminfo database are not tried"
fi

no_terminal() {
	isolated "$KAFOPS" replay "$trace" <"$1" >"$2" 2>"$scratch/stderr" && return 1
	grep -q "the console needs a terminal" "$scratch/stderr" && [ ! -s "$2" ]
}
ok "standard output is no terminal" no_terminal /dev/null "$scratch/out"
done_testing
