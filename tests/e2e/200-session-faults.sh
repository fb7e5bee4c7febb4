#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The console and a ZooKeeper that goes wrong: restarted, silent, session
# expired, chroot deleted. It says so in time, keeps what it knew, and comes back by itself with what
# changed meanwhile.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

cases=$top_srcdir/tests/cases

# batch LINE...: writes, fields separated by "|".
batch() { printf '%s\n' "$@" | tr '|' '\t' >"$scratch/batch"; sandbox zk-batch "$scratch/batch" >/dev/null; }

# seed: the standard small cluster. Its ephemeral nodes stand as plain ones here.
seed() { sed 's,^,create-r\t/kafka,' "$cases/fixture-a.zktree" >"$scratch/seed"; sandbox zk-batch "$scratch/seed" >/dev/null; }

topic() { printf 'create-r|/kafka/brokers/topics/%s|{"version":1,"partitions":{"0":[1,2]}}\n' "$1"
          printf 'create-r|/kafka/brokers/topics/%s/partitions/0/state|{"controller_epoch":7,"leader":1,"version":1,"leader_epoch":0,"isr":[1,2]}\n' "$1"; }
make_topic() { local lines; mapfile -t lines < <(topic "$1"); batch "${lines[@]}"; }

# within MS PATTERN: the screen shows it so long after $begun.
within() { wait_text -E "$2" && in_time "$2" $(($(now_ms) - begun)) "$1"; }

# A crash in any thread must reach the handler that restores the terminal: ILL, ABRT, BUS, FPE, SEGV are blocked in none.
crashes_open()
{
    local mask n=0
    for mask in $(sed -n 's/^SigBlk:[[:space:]]*//p' /proc/"$(console_pid)"/task/*/status); do
        [ $((0x$mask & 0x4e8)) -eq 0 ] || { diag "a thread blocks 0x$mask"; return 1; }
        n=$((n + 1))
    done
    [ "$n" -ge 3 ]
}

zk_up
servers=$KAFOPS_ZK
seed
console_start --zookeeper "$servers/kafka" --zk-session-timeout 4s
ok 'the console is live' wait_text -E 'live .*ms'
ok 'and shows the topics' wait_text -E 'payments\.eu +2 +2 +ok'
# glibc blocks all signals in a thread that starts or ends, and each name lookup has its own thread.
ok 'a crash in any thread finds its handler' poll crashes_open

# A reset connection: the server is stopped and started.
sandbox kill-zk
begun=$(now_ms)
ok 'a reset connection is STALE within 2 s' within 2000 'STALE'
ok 'with the server and why' wait_text -E '127\.0\.0\.1:[0-9]+ refused'
ok 'what was known stays' screen_has -E 'payments\.eu +2 +2 +ok'
ok 'it counts how old that is' wait_text -E 'STALE +([3-9]|[1-9][0-9]) s'
sandbox start-zk
make_topic made.meanwhile
ok 'it comes back by itself' wait_text -E 'live .*ms'
ok 'with what changed meanwhile' wait_text -E 'made\.meanwhile +1 +2 +ok'
ok 'no word of a loss is left' wait_gone -E 'STALE|lost|expired'

# A silent server: two thirds of the session time-out and a second.
sandbox pause-zk
begun=$(now_ms)
ok 'a silent server is STALE within two thirds of the time-out and 1 s' within 3667 'STALE'
sandbox resume-zk
ok 'and live again when it answers' wait_text -E 'live .*ms'

# The process slept longer than the session time-out.
pid=$(console_pid) sessions=$(sessions_in "$scratch/console.log" | wc -l)
kill -STOP "$pid"
make_topic made.asleep
sandbox expire "$(grep -oE 'session 0x[0-9a-f]+' "$scratch/console.log" | tail -1 | cut -d' ' -f2)"
ok 'the console has slept' grep -q '^State:.T' "/proc/$pid/status"
kill -CONT "$pid"
has_new_session() { [ "$(sessions_in "$scratch/console.log" | wc -l)" -gt "$sessions" ]; }
poll has_new_session
keys C-l # until then, the screen is from before the sleep
ok 'after an expired session it is live again' wait_text -E 'live .*ms'
ok 'with what changed while it slept' wait_text -E 'made\.asleep +1 +2 +ok'

# The chroot is deleted and made again.
batch 'delete-r|/kafka'
ok 'a deleted chroot is named' wait_text '/kafka was deleted from ZooKeeper'
seed
make_topic made.again
ok 'made again, it is read again' wait_text -E 'made\.again +1 +2 +ok'
ok 'and what is not there any more is gone' wait_gone -E 'made\.asleep'
keys q
ok 'q ends the console' ended_with 0

# The terminal closes, as when ssh loses its connection. An expiry is logged as a close too, so the wait ends before the time-out.
console_start --zookeeper "$servers/kafka" --zk-session-timeout 20s
wait_text -E 'live .*ms'
session=$(grep -oE 'session 0x[0-9a-f]+ up' "$scratch/console.log" | tail -1 | cut -d' ' -f2)
terminals_stop
ok 'a console that loses its terminal closes its session' holds_within 10 only_made_and_closed "$session"

# Starting where nothing answers.
free=127.0.0.1:1
console_start --zookeeper "$free/kafka"
ok 'an unreachable server is named, with why' wait_text -E 'last error +refused'
keys q
ended_with 0
console_start --zookeeper "no-such-host.invalid:2181,$servers/kafka"
ok 'a name that does not resolve does not keep it from the other server' wait_text -E 'live .*ms'
keys q
ended_with 0
console_start --zookeeper "no-such-host.invalid:2181"
ok 'a name that does not resolve is named' wait_text -E 'no-such-host\.invalid.*(resolve|known)'
keys q
ended_with 0

# ZS-05: a chroot that was never there.
console_start --zookeeper "$servers/nosuch/deep"
ok 'ZS-05: a wrong chroot is named, and where Kafka is' wait_text -E 'No Kafka cluster at /nosuch\. There is one at /kafka\.'
ok 'ZS-05: and what one looks like' wait_text 'zk1:2181,zk2:2181/kafka'
ok 'ZS-05: nothing is made' wait_znode /nosuch absent
keys q
ended_with 0
is 'batch says so as well, with status 5' "$("$KAFOPS" topics --from zookeeper --zookeeper "$servers/nosuch" --timeout 10s >/dev/null 2>"$scratch/err"; echo $?)" 5
ok 'and says where Kafka is' grep -q 'no Kafka cluster at /nosuch. There is one at /kafka.' "$scratch/err"
is 'an unreachable ensemble is status 5 after the time-out' "$("$KAFOPS" topics --from zookeeper --zookeeper "$free" --timeout 1s >/dev/null 2>"$scratch/err"; echo $?)" 5
done_testing
