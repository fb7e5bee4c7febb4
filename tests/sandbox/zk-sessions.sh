# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154  # the sandbox sets the variables
#
# Finds, holds and expires ZooKeeper sessions.

# owners: "SESSION PATH" for each ephemeral node.
owners()
{
    local n
    for n in $(numbers_of zk); do
        zk_4lw dump "$n" | awk '
            /^ephemeral nodes dump/ { on = 1; next }
            /dump:?$/ { on = 0 }
            on && /^0x/ { sub(/:.*/, ""); session = $0; next }
            on && /^\t\// { sub(/^\t/, ""); print session, $0 }' | grep . && return
    done
    return 1
}

# session_of WHAT: broker:N, hold:NAME, controller, or a session id.
session_of()
{
    case $1 in
    broker:*) owner_of "$chroot/brokers/ids/${1#broker:}" ;;
    controller) owner_of "$chroot/controller" ;;
    hold:*) cat "$dir/hold-${1#hold:}/session" ;;
    0x*) printf '%s\n' "$1" | sed 's/^0x0*/0x/; y/ABCDEF/abcdef/' ;;
    *) die "not a session: $1" ;;
    esac
}

owner_of()
{
    owners | awk -v path="$1" '$2 == path { print $1; found = 1 } END { exit !found }'
}

# ---- verbs ----

verb_zk_hold()
{
    [[ ${1:-} =~ ^[A-Za-z0-9]+$ ]] || die "a hold needs a name (letters and digits)"
    local name=hold-$1 command
    is_gone "$name" || die "$name is running"
    mkdir -p "$dir/$name"
    rm -f "$dir/$name/session"
    cat "${2:--}" >"$dir/$name/batch"
    helper_command ZkTool hold "$(zk_connect)" "$dir/$name/batch" "$dir/$name/session"
    spawn "$name" "${command[@]}"
    poll "$start_deadline" hold_is_ready "$name" || die "$name isn't ready after $start_deadline s"
    cat "$dir/$name/session"
}

hold_is_ready()
{
    [ -f "$dir/$1/session" ] && return
    ! is_gone "$1" || die "$1: $(cat "$dir/$1/out")"
    return 1
}

verb_zk_release()
{
    local how=TERM
    [ "${2:-}" != --kill ] || how=KILL
    end_process "hold-${1:-}" "$how"
}

verb_session() { session_of "${1:-}" || die "no such session: $1"; }

verb_expire()
{
    local session n key=name3 done=no
    session=$(session_of "${1:-}") || die "no such session: ${1:-}"
    [ "$zk_count" = 1 ] || key=name5
    for n in $(numbers_of zk); do
        is_gone "zk-$n" && continue
        ! (helper Jmx "$(pid_of "zk-$n")" call "org.apache.ZooKeeperService:$key=$session,*" terminateSession) 2>"$dir/expire.err" ||
            done=yes
    done
    [ "$done" = yes ] || die "session $session is connected to no server: $(tail -n 1 "$dir/expire.err")"
}
