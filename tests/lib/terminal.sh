# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154  # harness.sh sets the variables
#
# The console in a terminal. Each terminal is a tmux server of its own. The folder $pane of the
# current terminal has the files raw (all output), stderr, status, cpu, stty.before and stty.after.
#
# With KAFOPS_REPORT_KEYS set, the console sets the terminal's title to "kafops KEYS COLUMNSxLINES"
# after it has drawn the effect of that many keys. The title follows the frame in the same stream,
# so the screen is complete when tmux has the title.

COLUMNS=80 LINES=24
pane=$scratch/no-terminal
terminal_panes=()
# The variables of each console. A script may add to them.
console_env=(KAFOPS_REPORT_KEYS=1 KAFOPS_VIEW=topics KAFOPS_LOG_FILE="$scratch/console.log")
# A claim about one view must not be met by another pane. KAFOPS_NO_PANES= shows the panes.
console_env+=(KAFOPS_NO_PANES=1)

tmx() { tmux -S "$pane/socket" -f /dev/null "$@"; }

# ---- starting and ending ----

# terminal_open [COLUMNSxLINES] COMMAND...: runs COMMAND in a new terminal, which becomes the current one.
terminal_open()
{
    local size=${COLUMNS}x$LINES
    [[ $1 != [0-9]*x[0-9]* ]] || { size=$1; shift; }
    [ -d "$pane" ] || pane=$(mktemp -d "$scratch/pane.XXXXXX")
    terminal_panes+=("$pane")
    : >"$pane/raw"
    # One call, so that the copy of the output starts with the first byte.
    isolated tmux -S "$pane/socket" -f /dev/null start-server \; set -g status off \; set -s escape-time 0 \; \
        set -g remain-on-exit on \; set -g history-limit 0 \; set -g default-size "$size" \; \
        new-session -d -x "${size%x*}" -y "${size#*x}" -- "$@" \; pipe-pane -O "cat >>'$pane/raw'" ||
        bail_out "can't start tmux"
}

# terminal_run [COLUMNSxLINES] [NAME=VALUE...] COMMAND...: like terminal_open, with the variables of
# a console, and records how COMMAND ends. Waits until a console has drawn its screen or COMMAND has ended.
terminal_run()
{
    local size=()
    [[ $1 != [0-9]*x[0-9]* ]] || { size=("$1"); shift; }
    local variables=("${console_env[@]}")
    while [[ $1 == [A-Z]*=* ]]; do
        variables+=("$1")
        shift
    done
    pane=$(mktemp -d "$scratch/pane.XXXXXX")
    terminal_open "${size[@]}" env "${variables[@]}" bash "$top_srcdir/tests/lib/in-terminal.sh" "$pane" "$@"
    poll test -s "$pane/pid" || return
    [[ " ${variables[*]} " == *' KAFOPS_REPORT_KEYS= '* ]] || poll eval 'console_is_up || console_has_ended'
}

# console_also [COLUMNSxLINES] [NAME=VALUE...] ARG...: starts kafops next to the consoles that run already.
console_also()
{
    local options=()
    while [[ ${1:-} == [A-Z]*=* || ${1:-} =~ ^[0-9]+x[0-9]+$ ]]; do
        options+=("$1")
        shift
    done
    terminal_run "${options[@]}" "$KAFOPS" "$@"
}

# console_start [COLUMNSxLINES] [NAME=VALUE...] ARG...: closes all terminals and starts kafops.
console_start() { terminals_stop && console_also "$@"; }

# console_select N: makes the first (0) or a later terminal the current one.
console_select() { pane=${terminal_panes[$1]}; }

# shell_start: closes all terminals and starts an interactive bash that knows $KAFOPS.
shell_start()
{
    terminals_stop
    terminal_open env "${console_env[@]}" KAFOPS="$KAFOPS" PS1='$ ' HISTFILE= bash --norc --noprofile -i
    wait_text -E '^\$'
}

# terminals_stop: closes all terminals, as a lost connection does. Their consoles must end.
terminals_stop()
{
    for pane in "${terminal_panes[@]}"; do
        if [ ! -e "$pane/status-was-expected" ] && grep -qsxE '13[24569]' "$pane/status"; then
            script_fails "a console crashed: $(cat "$pane/stderr")"
        fi
        tmx kill-server 2>/dev/null
        [ -s "$pane/pid" ] || continue
        holds_within 20 process_has_ended "$(console_pid)" && continue
        kill -KILL "$(console_pid)"
        [ -s "$scratch/faults" ] || script_fails "a console outlived its terminal"
    done
    terminal_panes=() pane=$scratch/no-terminal
    check_sanitizers
}

check_sanitizers()
{
    local report
    for report in "$scratch"/*.san.*; do
        [ ! -f "$report" ] || script_fails "a sanitizer reported: $(head -n 60 "$report" && rm "$report")"
    done
    return 0
}

# process_has_ended PID: true for a zombie too, and for another program that got the same pid.
process_has_ended() { ! grep -qs -- "$scratch" "/proc/$1/environ"; }

# run_processes: prints the processes of this test that drive a run without a terminal.
run_processes()
{
    local pid
    for pid in $(pgrep -x kafops-run); do process_has_ended "$pid" || echo "$pid"; done
}

has_no_run_process() { [ -z "$(run_processes)" ]; }

# interrupt_runs: ends those processes, and leaves their runs unfinished.
interrupt_runs()
{
    run_processes | xargs -r kill -INT 2>/dev/null
    holds_within 10 has_no_run_process || run_processes | xargs -r kill -KILL
    check_sanitizers
}

# terminal_freeze, terminal_thaw: the terminal takes no output, as behind a link with full buffers.
terminal_freeze() { terminal_flow TCOOFF; }
terminal_thaw() { terminal_flow TCOON; }
terminal_flow() { python3 -c "import termios; termios.tcflow(0, termios.$1)" <"$(tmx display-message -p '#{pane_tty}')"; }

console_pid() { cat "$pane/pid"; }

console_has_ended() { [ -s "$pane/status" ]; }

# console_status: waits for the console's end and prints its exit status.
console_status() { poll console_has_ended && cat "$pane/status"; }

# ended_with STATUS: waits for the console's end. Another status fails the script, also outside of `ok`.
ended_with()
{
    local status
    status=$(console_status) || return
    if [ "$status" != "$1" ]; then
        show_state >&2
        script_fails "the console ended with exit status $status instead of $1"
        return
    fi
    : >"$pane/status-was-expected"
}

stderr_has() { grep -qF -- "$1" "$pane/stderr" || { diag <"$pane/stderr"; return 1; }; }

# journal FILTER: applies jq's FILTER to the journal that the consoles write.
journal() { isolated "$KAFOPS" journal --json | jq -r "$1"; }

# ---- keys ----

# console_is_up: a console has the terminal. Sets console_keys and console_size from its report.
console_is_up() { terminal_read_title && [ -n "$console_size" ]; }

terminal_read_title()
{
    local title
    console_keys=0 console_size=
    title=$(tmx display-message -p '#{pane_title}') || return
    [[ $title != 'kafops '* ]] || read -r _ console_keys console_size <<<"$title"
}

# console_has_drawn KEYS: also true after the console has ended or was suspended.
console_has_drawn()
{
    terminal_read_title && { [ -z "$console_size" ] || [ "$console_keys" -ge "$1" ] || console_has_ended; }
}

# console_input KEYS TMUX-COMMAND...: sends that many keys, and waits until the console has drawn their effect.
console_input()
{
    poll eval 'console_has_ended || console_is_up' || return
    if console_has_ended; then
        show_state >&2
        script_fails "can't send keys, because the console has ended: ${*:2}"
        return
    fi
    local wanted=$((console_keys + $1))
    tmx "${@:2}" && poll console_has_drawn "$wanted"
}

# keys KEY...: presses keys in one go and waits for their effect. A KEY is one of tmux's names, or text.
keys()
{
    local key count=0
    for key; do
        case ${key,,} in
        enter | escape | tab | space | bspace | dc | up | down | left | right | home | end | \
            [np]page | pageup | pagedown | pgup | pgdn | f[1-9] | f1[0-2] | c-?) count=$((count + 1)) ;;
        *) count=$((count + ${#key})) ;;
        esac
    done
    console_input "$count" send-keys -- "${@/%;/\\;}"
}

# typed TEXT: like keys, but TEXT is never the name of a key.
typed() { console_input "${#1}" send-keys -l -- "${1/%;/\\;}"; }

# pasted TEXT: pastes with the terminal's brackets, which makes TEXT one key.
pasted() { printf %s "$1" | tmx load-buffer - && console_input 1 paste-buffer -p; }

# answer TEXT: confirms a change. The console treats an Enter that directly follows another key as pasted.
answer() { typed "$1" && keys Enter; }

# choose TEXT: runs the first action that the menu lists for TEXT. The last line shows how to open the menu.
choose()
{
    if screen | tail -n 1 | grep -q :actions; then keys :actions Enter; else keys a; fi && answer "$1"
}

# go_down_to PATTERN: moves the cursor down to the row that begins with this regular expression.
go_down_to()
{
    local step
    for ((step = 0; step < 40; step++)); do
        screen_has -E "^> +$1" && return
        keys Down || return
    done
    script_fails "the cursor reaches no row that begins with $1"
}

# choose_goal TEXT: on the page Goal, chooses the first goal that has TEXT.
choose_goal() { keys "/$1" Enter Enter; }

# plan_drain BROKER: opens the page Goal, and from there the plan that empties the broker.
plan_drain() { keys 7 && choose_goal drain && go_down_to "$1\\b" && keys Space Enter && wait_text '[Plan]'; }

# confirm_run: on the page Start, confirms the run with the number of partitions that the page shows.
confirm_run()
{
    wait_text '[Start]' && { cursor_is Confirm || keys Enter; } && wait_cursor Confirm &&
        answer "$(screen | sed -nE 's/^ +([0-9,]+) partitions? change.*/\1/p')"
}

# keys_pressed: prints how many keys the console has read since its start.
keys_pressed() { terminal_read_title && echo "$console_keys"; }

# send ARG...: tmux's send-keys without a wait. For a shell, a frozen terminal, and for parts of a sequence.
send() { tmx send-keys "$@"; }

# resize COLUMNS LINES: waits until the console has drawn at the new size.
resize()
{
    tmx resize-window -x "$1" -y "$2" && poll console_fits "$1x$2"
}

console_fits() { terminal_read_title && [ "${console_size:-$1}" = "$1" ]; }

# press_every_key VIEW...: in each view, presses each key except q and returns to the view.
press_every_key()
{
    local view key
    for view; do
        keys "$view"
        for key in {a..p} {r..z} {A..Z} {0..9} Space '!' '"' '#' '$' '%' '&' "'" '(' ')' '*' + ',' - . / : \
            '<' '=' '>' '?' @ '[' ']' '^' _ '`' '{' '|' '}' '~'; do
            if [ "$key" = P ]; then keys P Escape P Escape "$view"; else keys "$key" Escape "$view"; fi || return
        done
        keys Up Down PgUp PgDn Home End Left Right Tab BSpace F1 F2 F3 F6 Enter Escape C-l Escape
    done
}

# ---- the screen ----

screen() { tmx capture-pane -p; }

# draw_screen FILE: writes the screen as an SVG picture.
draw_screen() { tmx capture-pane -p -e -N | "$top_srcdir/scripts/screenshot" >"$1"; }

# terminal_grep [-E] TEXT: searches standard input for TEXT, with -E for a regular expression.
terminal_grep()
{
    if [ $# = 2 ]; then grep -q "$1" -- "$2"; else grep -qF -- "$1"; fi
}

# screen_has [-E] TEXT
screen_has() { screen | terminal_grep "$@"; }

# lines_lack FILTER [-E] TEXT: the lines that FILTER prints don't have TEXT. Fails without a console.
lines_lack()
{
    local text
    text=$(tmx display-message -p '#{pane_title}' \; capture-pane -p) && ! console_has_ended &&
        [[ $text == 'kafops '* ]] && ! "$1" <<<"${text#*$'\n'}" | terminal_grep "${@:2}"
}

# screen_lacks [-E] TEXT
screen_lacks() { lines_lack cat "$@"; }

wait_text() { poll screen_has "$@"; }

wait_gone() { poll screen_lacks "$@"; }

# wait_appraised: at the question of a deletion, waits until the answer would be sent at once.
wait_appraised() { wait_gone -E 'Checking consumer groups|Enter waits for the result'; }

# message_lines: prints the two lines above the key hints.
message_lines() { tail -n 3 | head -n 2; }

message_has() { screen | message_lines | terminal_grep "$@"; }

message_lacks() { lines_lack message_lines "$@"; }

wait_message() { poll message_has "$@"; }

# cursor_is WORD: the row under the cursor starts with WORD.
cursor_is() { [ "$(screen | sed -n '/^> /{s/^> \([^ ]*\).*/\1/p;q}')" = "$1" ]; }

wait_cursor() { poll cursor_is "$1"; }

# shows_controller ID: view 3 names this controller. ID is a regular expression. Returns to the open view.
shows_controller()
{
    local status=0
    keys 3 || return
    screen_has -E "; controller $1\\b" || status=1
    keys q && return "$status"
}

# terminal_has FORMAT VALUE: compares one of tmux's formats, such as alternate_on.
terminal_has() { [ "$(tmx display-message -p "#{$1}")" = "$2" ]; }

# raw_has TEXT: searches all output so far. The copy lags behind the screen, so poll for it.
raw_has() { LC_ALL=C grep -qaF -- "$1" "$pane/raw"; }
