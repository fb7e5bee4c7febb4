# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2034,SC2154  # the parts of the sandbox share their variables
#
# Starts, signals and ends the processes of a sandbox, and waits for them.

readonly start_deadline=60 stop_deadline=40

# poll SECONDS COMMAND...: until COMMAND succeeds; fails when the time is over.
poll()
{
    local end=$((SECONDS + $1)) tries=0
    shift
    until "$@"; do
        [ "$SECONDS" -le "$end" ] || return 1
        if ((tries++ < 10)); then sleep 0.05; else sleep 0.15; fi
    done
}

# start_time PID: in clock ticks since boot; fails if there's no such process.
start_time()
{
    local stat
    { read -r stat <"/proc/$1/stat"; } 2>/dev/null || return 1
    stat=${stat##*) }
    # shellcheck disable=SC2086  # to be split into fields
    set -- $stat
    [ "$1" != Z ] || return 1
    printf '%s\n' "${20}"
}

# spawn NAME COMMAND...: in a session of its own, so that the terminal's
# Ctrl-C doesn't reach it; remembered in $dir/NAME/pid.
spawn()
{
    local name=$1 pid
    shift
    setsid "$@" >>"$dir/$name/out" 2>&1 </dev/null &
    pid=$!
    printf '%s %s\n' "$pid" "$(start_time "$pid")" >"$dir/$name/pid"
    disown "$pid"
}

# pid_of NAME: its process id if that process lives and is ours.
pid_of()
{
    local pid started
    { read -r pid started <"$dir/$1/pid"; } 2>/dev/null || return 1
    [ "$(start_time "$pid")" = "$started" ] || return 1
    printf '%s\n' "$pid"
}

is_gone()
{
    ! pid_of "$1" >/dev/null
}

# signal NAME SIGNAL: fails if it isn't running.
signal()
{
    local pid
    pid=$(pid_of "$1") || die "$1 isn't running"
    kill -s "$2" "$pid"
}

# hold NAME: SIGSTOP, and waits until every thread of it stands: some go on for a few milliseconds.
hold()
{
    signal "$1" STOP
    poll 10 stands_still "$(pid_of "$1")" || die "$1 doesn't stop"
}

stands_still() { ! sed -E 's/.*\) //' "/proc/$1"/task/*/stat | grep -qv '^[Tt]'; }

# end_process NAME SIGNAL: sends it and waits for the end.
end_process()
{
    is_gone "$1" && return
    [ "$2" = KILL ] || signal "$1" CONT
    signal "$1" "$2"
    poll "$stop_deadline" is_gone "$1" || die "$1 didn't end within $stop_deadline s after SIG$2"
    rm -f "$dir/$1/pid"
}
