#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Something listens that is no ZooKeeper: a command ends within its time with a sentence that names the server and what
# it does, and the console says the same and goes on trying.

# ZooKeeper's library reads "HTTP" as a length and allocates 1.2 GB, which it never touches. The
# address sanitizer would spend seconds on marking that memory.
export ASAN_OPTIONS=poison_heap=0
# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=servers.sh
. "$(dirname "$0")/servers.sh"

kinds=(http garbage zeros half silent close reset)
limit=6
declare -A address command_pid terminal=()

# start_command NAME SERVER [NAME=VALUE...]: writes NAME.err, and the status and the time to NAME.end.
start_command()
{
    {
        local begun
        begun=$(now_ms)
        env "${@:3}" timeout 60 "$KAFOPS" topics --from zookeeper --zookeeper "$2" --timeout "${limit}s" \
            -v --log-file "$scratch/$1.log" >/dev/null 2>"$scratch/$1.err"
        echo "$? $(($(now_ms) - begun))" >"$scratch/$1.end"
    } &
    command_pid[$1]=$!
}

explain() { cat "$scratch/$1.err" "$scratch/$1.log" | diag; }

# says KIND WORDS [ADVICE]
says()
{
    local status took server=${address[$1]}
    wait "${command_pid[$1]}"
    read -r status took <"$scratch/$1.end"
    is "$1: a command ends with status 5" "$status" 5
    # The client library waits up to 1.5 s for an answer to its good-bye.
    ok '... within its time' in_time "$1" "$took" $((limit * 1000 + 1500))
    ok "... and says what the server does" grep -Eqx "kafops: $server: no ZooKeeper session within ${limit}s: $server $2( \([0-9]+ tr(y|ies)\))?. Is that ZooKeeper's client port\? A TLS port needs --zk-tls-config-file\.${3:-}" "$scratch/$1.err" ||
        explain "$1"
    console_select "${terminal[$1]}"
    ok '... so does the console' wait_text -E "last error  $2"
    ok '... it goes on trying' wait_text -E 'attempts +([2-9]|[1-9][0-9])'
    keys q
    ok '... and ends' ended_with 0
}

# The commands and consoles mostly wait, so all of them run at once.
for kind in "${kinds[@]}"; do
    fake_server "$kind"
    address[$kind]=127.0.0.1:$server_port
    start_command "$kind" "${address[$kind]}"
    terminal[$kind]=${#terminal[@]}
    console_also --zookeeper "${address[$kind]}" --zk-session-timeout 4s
done
# An answer of zeros is a session that times out at once. That failure must not hide the answer.
start_command late "${address[zeros]}" JITTER_ONLY=pthread_cond_wait JITTER_MS=200 \
    LD_PRELOAD="$top_builddir/tests/tools/jitter.so" ASAN_OPTIONS="$ASAN_OPTIONS:verify_asan_link_order=0"
# As on a starved machine, each slice of time is over before its work has begun.
start_command starved "${address[silent]}" JITTER_ONLY=clock_gettime JITTER_MS=10 \
    LD_PRELOAD="$top_builddir/tests/tools/jitter.so" ASAN_OPTIONS="$ASAN_OPTIONS:verify_asan_link_order=0"

says http 'is not a ZooKeeper server'
says garbage 'is not a ZooKeeper server'
says zeros 'is not a ZooKeeper server'
wait "${command_pid[late]}"
ok 'zeros are no ZooKeeper, even if the session watcher runs late' grep -q 'is not a ZooKeeper server' "$scratch/late.err" ||
    explain late
says half 'accepts the connection, but does not answer'
says silent 'accepts the connection, but does not answer'
says close '(reset|closed) by the server' ' Is maxClientCnxns reached\?'
says reset 'reset by the server' ' Is maxClientCnxns reached\?'
wait "${command_pid[starved]}"
is 'a command ends by its --timeout, even if reading the clock is slow' "$(cut -d' ' -f1 "$scratch/starved.end")" 5
done_testing
