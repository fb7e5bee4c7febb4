# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# The library of the screen and end-to-end tests: checks, waits and a scratch folder here, the console in
# terminal.sh, ZooKeeper and Kafka in cluster.sh. tests/README.md has examples.
#
# From outside: top_builddir (default: build/demo), KAFOPS (the program), WAIT (the limit of a wait
# in seconds), STRICT (see in_time), KEEP=1 (keeps the scratch folder).

set -u
shopt -u checkwinsize # or bash would set COLUMNS and LINES itself

: "${top_srcdir:=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)}"
: "${top_builddir:=$top_srcdir/build/demo}"
: "${KAFOPS:=$top_builddir/kafops}"
export top_srcdir top_builddir KAFOPS LC_ALL=C.UTF-8 TZ=UTC
# The leak scan runs in a second process. A terminal's hang-up kills that process, and kafops then
# waits for it forever. The unit tests do the scan.
export ASAN_OPTIONS=${ASAN_OPTIONS:+$ASAN_OPTIONS:}detect_leaks=0:quarantine_size_mb=4

scratch=$(mktemp -d "${TMPDIR:-/tmp}/kafops-test.XXXXX") || exit 1
# A developer's own profiles, journal and KAFOPS_ZOOKEEPER must not reach kafops.
for variable in "${!KAFOPS_@}"; do [ "$variable" = KAFOPS_CACHE ] || unset "$variable"; done
export XDG_CONFIG_HOME=$scratch/xdg/config XDG_STATE_HOME=$scratch/xdg/state

# lasting_state FOLDER: lets this XDG_STATE_HOME count as lasting, so that `status` reads topic configs.
lasting_state() { (umask 077 && mkdir -p "$1/kafops") && touch -d '1 day ago' "$1/kafops/first-use"; }
lasting_state "$XDG_STATE_HOME"
lasting_state "$scratch/.local/state"

harness_checks=0 harness_failed=0 harness_at_exit=()

# ---- the end of a script ----

# at_exit LINE: runs the shell line when the script ends, before the scratch folder is deleted.
at_exit() { harness_at_exit=("$1" "${harness_at_exit[@]}"); }

harness_exit()
{
    local status=$? line
    trap '' INT TERM HUP
    set +e
    terminals_stop
    interrupt_runs
    for line in "${harness_at_exit[@]}"; do eval "$line"; done
    cluster_down
    if [ -s "$scratch/faults" ]; then
        diag <"$scratch/faults"
        status=1
    fi
    if [ -n "${KEEP:-}" ]; then diag "kept: $scratch"; else rm -rf "$scratch"; fi
    exit "$status"
}

trap harness_exit EXIT
trap 'exit 130' INT
trap 'show_state >&2; exit 143' TERM
trap 'exit 129' HUP

# script_fails REASON: the script fails and ends at its next check or wait. Also works in a subshell.
script_fails()
{
    printf '%s\n' "$*" >>"$scratch/faults"
    return 1
}

end_after_fault() { [ ! -s "$scratch/faults" ] || bail_out "$(head -n 1 "$scratch/faults")"; }

# Otherwise `! misspelt` would be true.
command_not_found_handle() { script_fails "command not found: $1"; }

# ---- checks, printed as TAP ----

# diag WORDS...: prints a comment; without words, standard input.
diag()
{
    if [ $# -gt 0 ]; then printf '%s\n' "$*"; else cat; fi | sed 's/^/# /'
}

skip_all()
{
    printf '1..0 # SKIP %s\n' "$*"
    exit 0
}

bail_out()
{
    printf 'Bail out! %s\n' "$*"
    exit 1
}

# must COMMAND...: a step of the setup. The script ends if the step fails.
must() { "$@" >"$scratch/step" 2>&1 || { diag <"$scratch/step"; bail_out "failed: $*"; }; }

# skip CLAIM REASON: a check that can't run on this machine.
skip() { printf 'ok %d - %s # SKIP %s\n' $((++harness_checks)) "$1" "$2"; }

# harness_result STATUS CLAIM DETAIL...
harness_result()
{
    harness_checks=$((harness_checks + 1))
    forget_failed_commands
    if [ "$1" = 0 ]; then
        printf 'ok %d - %s\n' "$harness_checks" "$2"
    else
        harness_failed=$((harness_failed + 1))
        printf 'not ok %d - %s\n' "$harness_checks" "$2"
        printf '%s\n' "${@:3}" | diag
        [ -s "$scratch/faults" ] || show_screen # a wait that timed out has shown it
    fi
    end_after_fault
    [ "$1" = 0 ]
}

# ok CLAIM COMMAND...: the claim holds if the command succeeds. Its output goes to standard error.
ok()
{
    [ $# -ge 2 ] || script_fails "the claim has no command: $1"
    end_after_fault
    "${@:2}" >&2
    harness_result $? "$1" "failed: ${*:2}"
}

# is CLAIM GOT EXPECTED: compares two texts. A command that fails prints nothing either, so an empty
# EXPECTED also needs each `isolated` command in a subshell to have succeeded since the last check or wait.
is()
{
    if [ -z "$2$3" ] && [ -s "$scratch/failed-commands" ]; then
        harness_result 1 "$1" "no output, but $(cat "$scratch/failed-commands")"
        return
    fi
    test "$2" = "$3"
    harness_result $? "$1" "     got: $2" "expected: $3"
}

forget_failed_commands() { [ ! -s "$scratch/failed-commands" ] || : >"$scratch/failed-commands"; }

# done_testing: the last line of every script. A script that doesn't reach it fails.
done_testing()
{
    terminals_stop
    end_after_fault
    printf '1..%d\n' "$harness_checks"
    [ "$harness_failed" = 0 ]
}

# ---- time ----

now_ms() { printf '%s\n' $((${EPOCHREALTIME/[.,]/} / 1000)); }

# in_time WHAT MS PROMISED_MS: for a deadline of kafops. A loaded machine is late by itself, so this
# allows four times the promise on top, but at most 6 s. STRICT=1 allows nothing on top.
in_time()
{
    diag "$1: $2 ms, promised $3 ms"
    local margin=$(($3 < 1500 ? 4 * $3 : 6000))
    [ -z "${STRICT:-}" ] || margin=0
    [ "$2" -le $(($3 + margin)) ]
}

# holds_within SECONDS COMMAND...: repeats the command until it succeeds. Use this only where "no"
# is a valid answer. The pauses grow, to leave the processors to the awaited work. Set PAUSE
# (seconds) for a command that is expensive.
holds_within()
{
    local harness_begun=$SECONDS harness_tries=0
    until "${@:2}"; do
        [ "$SECONDS" -le $((harness_begun + $1)) ] && [ ! -s "$scratch/faults" ] || return 1
        if [ -n "${PAUSE:-}" ]; then sleep "$PAUSE"
        elif ((harness_tries++ < 5)); then sleep 0.01
        elif ((SECONDS < harness_begun + 3)); then sleep 0.05
        elif ((SECONDS < harness_begun + 15)); then sleep 0.15
        else sleep 0.4
        fi
    done
    forget_failed_commands
}

# poll COMMAND...: waits until the command succeeds. After $WAIT (60) seconds, the script fails.
poll()
{
    local harness_from=$SECONDS harness_limit=${WAIT:-60}
    if holds_within "$harness_limit" "$@"; then
        ((2 * (SECONDS - harness_from) <= harness_limit)) ||
            diag "slow wait: $((SECONDS - harness_from)) of $harness_limit s for: $*" >&2
        return 0
    fi
    [ ! -s "$scratch/faults" ] || return 1
    show_state >&2
    script_fails "timed out after $harness_limit s: $*"
}

show_screen() { [ ! -S "$pane/socket" ] || { echo "---- the screen" && screen; } 2>&1 | diag; }

# show_state: prints the screen and the last lines of the logs, as comments.
show_state()
{
    local file
    show_screen
    for file in "$scratch"/*.log "$scratch"/*.san.* "$KAFOPS_SANDBOX_DIR"/*/{server,broker,controller}.log; do
        if [ ! -f "$file" ] || [ ! -s "$file" ]; then continue; fi
        diag "---- ${file#"$scratch"/}"
        tail -n 8 "$file" | cut -c 1-300 | diag
    done
}

# ---- commands without a screen ----

# The whole environment of kafops in a terminal, and of `isolated`.
harness_env=(PATH="$PATH" HOME="$scratch" TMPDIR="$scratch" LANG=C.UTF-8 TZ=UTC TERM=tmux-256color
    ASAN_OPTIONS="$ASAN_OPTIONS:log_path=$scratch/asan.san"
    UBSAN_OPTIONS="log_path=$scratch/ubsan.san:print_stacktrace=1"
    TSAN_OPTIONS="log_path=$scratch/tsan.san" ${LD_PRELOAD:+LD_PRELOAD="$LD_PRELOAD"})

# isolated COMMAND...: runs the command with the scratch folder as its home. A crash fails the script.
# For `is`, the statuses in MAY_EXIT, such as '1 2', count as success.
isolated()
{
    local harness_status=0
    env -i "${harness_env[@]}" "$@" || harness_status=$?
    if [[ $harness_status == 13[24569] ]]; then
        script_fails "a command crashed with status $harness_status: $*"
    elif [ "$BASH_SUBSHELL" -gt 0 ] && [[ " 0 ${MAY_EXIT:-} " != *" $harness_status "* ]]; then
        echo "exit status $harness_status: $*" >>"$scratch/failed-commands"
    fi
    return "$harness_status"
}

# says_once TEXT STATUS COMMAND...: the command exits with STATUS and one line on standard error.
says_once()
{
    local status=0
    isolated timeout 60 "${@:3}" </dev/null 2>"$scratch/stderr" || status=$?
    [ "$status" = "$2" ] && [ "$(wc -l <"$scratch/stderr")" = 1 ] && grep -qF -- "$1" "$scratch/stderr" && return
    { echo "status $status"; cat "$scratch/stderr"; } | diag >&2
    return 1
}

# shellcheck source=terminal.sh
. "$top_srcdir/tests/lib/terminal.sh"
# shellcheck source=cluster.sh
. "$top_srcdir/tests/lib/cluster.sh"
