#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Something listens that is no ZooKeeper: a command ends within its time with a sentence that names the server and what
# it does, and the console says the same and goes on trying.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

fakeserver=${top_builddir:?}/tests/tools/fakeserver
[ -x "$fakeserver" ] || bail_out "no $fakeserver: make check builds it"
jitter=$top_builddir/tests/tools/jitter.so
[ -f "$jitter" ] || bail_out "no $jitter: make check builds it"

# fake KIND: starts it; $server is where.
fake()
{
    "$fakeserver" "$1" >"$scratch/port" &
    fake_pid=$!
    poll test -s "$scratch/port" || bail_out "no fake server"
    server=127.0.0.1:$(cat "$scratch/port")
}
fake_ends() { kill "$fake_pid"; wait "$fake_pid" 2>/dev/null; : >"$scratch/port"; }

# says KIND WORDS
says()
{
    local begun took status limit
    fake "$1"
    # On a machine that others load two seconds may be over before anything is heard of a server.
    for limit in 2 6 18; do
        begun=$(now_ms)
        timeout 60 "$KAFOPS" topics --from zookeeper --zookeeper "$server" --timeout "${limit}s" >"$scratch/out" 2>"$scratch/err"
        status=$?
        took=$(($(now_ms) - begun))
        grep -Eq "$2" "$scratch/err" && break
        grep -Eq 'no server answered|does not answer' "$scratch/err" || break
    done
    is "$1: a command ends with status 5" "$status" 5
    # The client library waits up to 1.5 s for an answer to its good-bye.
    ok '... within its time' in_time "$1" "$took" $((limit * 1000 + 1500))
    ok "... and says what the server does" grep -Eqx "kafops: $server: no ZooKeeper session within ${limit}s: $server $2( \([0-9]+ tr(y|ies)\))?. Is that ZooKeeper's client port, without TLS\?${3:-}" "$scratch/err" ||
        diag <"$scratch/err"
    console_start --zookeeper "$server"
    ok '... so does the console' wait_text -E "last error  $2" && ok '... it goes on trying' wait_text -E 'attempts +([2-9]|[1-9][0-9])'
    keys q
    ok '... and ends' ended_with 0
    fake_ends
}

says http 'is not a ZooKeeper server'
says garbage 'is not a ZooKeeper server'
says zeros 'is not a ZooKeeper server'
# An answer of zeros is a session that times out at once. That failure must not hide the answer.
fake zeros
JITTER_ONLY=pthread_cond_wait JITTER_MS=200 LD_PRELOAD=$jitter ASAN_OPTIONS=$ASAN_OPTIONS:verify_asan_link_order=0 \
    "$KAFOPS" topics --from zookeeper --zookeeper "$server" --timeout 6s 2>"$scratch/err"
ok 'zeros are no ZooKeeper, even if the session watcher runs late' grep -q 'is not a ZooKeeper server' "$scratch/err" ||
    diag <"$scratch/err"
fake_ends
says half 'accepts the connection, but does not answer'
says silent 'accepts the connection, but does not answer'
says close '(reset|closed) by the server' ' Is maxClientCnxns reached\?'
says reset 'reset by the server' ' Is maxClientCnxns reached\?'
done_testing
