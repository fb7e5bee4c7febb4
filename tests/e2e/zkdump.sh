# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154,SC2034  # shares variables with harness.sh and the tests
#
# Runs zkdump, the ZooKeeper adapter alone. Source this file after harness.sh.

tools=$top_builddir/tests
zkdump=$tools/e2e/zkdump
# jitter.so is for the program under test. It would make a storm take minutes.
zkseed() { LD_PRELOAD='' "$tools/bench/zkseed" "$@"; }

bad_ends=
declare -A dump_pid dump_fd dump_mark

# dump NAME ARGS...: starts a zkdump.
dump()
{
    local name=$1 fd
    shift
    : >"$scratch/$name.out"
    mkfifo "$scratch/$name.in"
    exec {fd}<>"$scratch/$name.in"
    "$zkdump" "$@" --log "$scratch/$name.log" \
        <"$scratch/$name.in" >"$scratch/$name.out" 2>"$scratch/$name.err" &
    dump_pid[$name]=$!
    at_exit "! jobs -p | grep -qx $! || kill -KILL $! 2>/dev/null"
    dump_fd[$name]=$fd
    dump_mark[$name]=0
}

tell_dump() { printf '%s\n' "$2" >&"${dump_fd[$1]}"; }

# mark NAME: what is printed from here on is new.
mark() { dump_mark[$1]=$(wc -l <"$scratch/$1.out"); }

new_lines() { tail -n "+$((dump_mark[$1] + 1))" "$scratch/$1.out"; }

printed() { new_lines "$1" | grep -Eq -- "$2"; }

# seen NAME PATTERN: a new line like this comes.
seen()
{
    poll printed "$1" "$2" && return
    diag "not seen: $2"
    new_lines "$1" | tail -n 15 | diag
    return 1
}

# quit NAME: ends it; its lines are then in NAME.out. Fails if it failed (a sanitizer's report, say).
quit()
{
    local rc=0 fd=${dump_fd[$1]}
    tell_dump "$1" quit
    wait "${dump_pid[$1]}" || rc=$?
    exec {fd}>&-
    rm -f "$scratch/$1.in"
    [ "$rc" = 0 ] || { diag <"$scratch/$1.err"; bad_ends="$bad_ends $1"; }
    return "$rc"
}

facts()
{
    mark "$1"
    tell_dump "$1" facts
    seen "$1" '^end$' || return
    new_lines "$1" | grep '^fact '
}

session_of() { sed -n 's/.*state=up .* session=\(0x[0-9a-f]*\).*/\1/p' "$scratch/$1.out" | tail -n 1; }
servers() { printf '%s' "${KAFOPS_ZK%%/*}"; }
session_ended() { sandbox txnlog --session "$1" 2>/dev/null | grep -q ' close-session$'; }
