# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# What only the screen tests need: their traces, the golden screens, and the state of the terminal.

# shellcheck source=../lib/harness.sh
. "$(dirname "${BASH_SOURCE[0]}")/../lib/harness.sh"

command -v tmux >/dev/null || skip_all "tmux is not installed"
TRACES=$top_srcdir/tests/tui/traces
# Without a log file, as most users run it.
console_env+=(KAFOPS_LOG_FILE= TRACES="$TRACES")

# same_as_golden NAME: compares standard input with golden/NAME. GENERATE=1 writes that file first.
same_as_golden()
{
    local file=$top_srcdir/tests/tui/golden/$1
    cat >"$scratch/actual"
    [ "${GENERATE:-}" != 1 ] || cp "$scratch/actual" "$file"
    diff -u "$file" "$scratch/actual" >"$scratch/diff" 2>&1 && return
    diag <"$scratch/diff"
    diag "If the change is intended, run the test with GENERATE=1."
    return 1
}

# golden NAME: compares the screen. Leaves out what each new view or key would change: lines 1
# and 2, which golden/frame has, and the length of the help.
golden() { screen | sed -E '1,2d; s/^([^ ]* Help) .* lines [0-9]+ to [0-9]+ of .*/\1/' | same_as_golden "$1"; }

first_line() { head -n 1; }
first_line_has() { screen | first_line | terminal_grep "$@"; }
first_line_lacks() { lines_lack first_line "$@"; }

# redraw: waits until the console has handled all input so far and has drawn its screen again.
redraw() { keys C-l; }

# terminal_is_restored: the console has ended and has left the terminal as it was.
terminal_is_restored()
{
    poll console_has_ended && cmp "$pane/stty.before" "$pane/stty.after" && wait_text 'after the console' &&
        screen_has 'before the console' && terminal_has alternate_on 0 && terminal_has cursor_flag 1
}

# is_held_up PID: the console sleeps in a write to the terminal. Only its loop's wait unblocks SIGTSTP.
is_held_up()
{
    local state blocked
    read -r state blocked < <(awk '/^State:/ { s = $2 } /^SigBlk:/ { print s, $2 }' "/proc/$1/status")
    [ "$state" = S ] && [ $((0x${blocked: -8} & 1 << 19)) != 0 ]
}

# was_idle: the console, which has ended, used less than a second of processor time.
was_idle() { awk '{ exit !($1 + $2 < 1) }' "$pane/cpu" || { diag <"$pane/cpu"; return 1; }; }

# Button 1 pressed and let go, in the old coding that tmux's terminfo entry has: column and line, from 1, plus 32.
click() {
	local x y
	x=$(printf %x $(($1 + 32)))
	y=$(printf %x $(($2 + 32)))
	console_input 1 send-keys -H 1b 5b 4d 20 "$x" "$y" 1b 5b 4d 23 "$x" "$y"
}
