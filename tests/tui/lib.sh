# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# What only the screen tests need: their traces, the golden screens, and the state of the terminal.

# shellcheck source=../lib/harness.sh
. "$(dirname "${BASH_SOURCE[0]}")/../lib/harness.sh"

TRACES=$top_srcdir/tests/tui/traces
# shellcheck disable=SC2034  # for terminal.sh
console_env=(KAFOPS_REPORT_KEYS=1 KAFOPS_VIEW=topics TRACES="$TRACES")

# golden NAME: compares the screen with golden/NAME. GENERATE=1 writes the file first.
# Lines 1 and 2 are the same in every view, so only the files named frame-* have them.
golden()
{
    local file=$top_srcdir/tests/tui/golden/$1 lines='3,$'
    [[ $1 != frame-* ]] || lines=1,2
    [ -z "${GENERATE:-}" ] || screen | sed -n "${lines}p" >"$file"
    screen | sed -n "${lines}p" | diff -u "$file" - | diag
    return "${PIPESTATUS[2]}"
}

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
