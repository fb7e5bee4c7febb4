#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# Cases UI-01 and UI-03.
. "$(dirname "$0")/lib.sh"

refuses() { # SAYS
	wait_ended || return 1
	local status
	status=$(cat "$T/status")
	[ "$status" -ge 1 ] && [ "$status" -le 125 ] || { echo "status $status"; return 1; }
	stderr_has "$1" && [ "$(wc -l <"$T/stderr")" = 1 ] || { cat "$T/stderr"; return 1; }
	cmp "$T/stty.before" "$T/stty.after" || return 1
	# Nothing but what the runner and the terminal's echo wrote.
	until_true raw_has "after the console"$'\r' || return 1
	printf '\r\nbefore the console\r\nafter the console\r\n' | cmp - "$T/raw"
}

trace="$TRACES/cluster.trace"
start 80 24 -u TERM -- replay "$trace"
check "TERM unset" refuses "TERM is not set"
start 80 24 TERM= -- replay "$trace"
check "TERM empty" refuses "TERM is empty"
for name in unknown xterm-kitty-of-nowhere dumb; do
	start 80 24 TERM=$name -- replay "$trace"
	check "TERM=$name" refuses "TERM=$name"
	check "TERM=$name: the way out" stderr_has "TERM=xterm-256color"
done
start 80 24 TERM=rxvt TERMINFO=/nonexistent TERMINFO_DIRS=/nonexistent HOME=/nonexistent -- replay "$trace"
check "TERMINFO points to nowhere" refuses "TERM=rxvt is unknown: TERMINFO=/nonexistent doesn't exist"

# ---- a host without a terminfo database, as containers are: the common terminals are known all the same ----
cat >"$T/bare" <<'BARE'
#!/bin/bash
for dir in /etc/terminfo /lib/terminfo /usr/lib/terminfo /usr/share/terminfo; do
	[ ! -d $dir ] || mount -t tmpfs none $dir || exit 99
done
exec "$PROGRAM" "$@"
BARE
chmod +x "$T/bare"
printf '#!/bin/bash\nexec unshare -rm "%s" "$@"\n' "$T/bare" >"$T/kafops"
chmod +x "$T/kafops"
mkdir -p "$T/empty"
if PROGRAM=true "$T/kafops" 2>/dev/null; then
	program=$KAFOPS
	KAFOPS=$T/kafops
	for name in xterm-256color xterm screen-256color screen tmux-256color tmux linux vt100; do
		start 80 24 TERM=$name TERMINFO_DIRS="$T/empty" HOME="$T/empty" PROGRAM="$program" -- replay "$trace" --at 13
		check "TERM=$name without a terminfo database" wait_text "tmp.load-test"
		keys q
		check "TERM=$name: it ends, and restores the terminal" ended_with 0
	done
	start 80 24 TERM=rxvt TERMINFO_DIRS="$T/empty" HOME="$T/empty" PROGRAM="$program" -- replay "$trace"
	check "another terminal is a sentence" refuses "TERM=rxvt is unknown on this host. Try TERM=xterm-256color"
	KAFOPS=$program
else
	echo "# no mount namespaces here: hosts without a terminfo database are not tried"
fi

no_terminal() {
	pinned "$KAFOPS" replay "$trace" <"$1" >"$2" 2>"$T/stderr" && return 1
	stderr_has "the console needs a terminal" && [ ! -s "$2" ]
}
check "standard output is no terminal" no_terminal /dev/null "$T/out"
done_testing
