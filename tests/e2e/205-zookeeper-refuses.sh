#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Connect strings that lead nowhere, or nearly: Kafka has another chroot, a parent of the chroot can't be read, the server wants a login,
# closes every connection, refuses it, or has lost its quorum for long. The message names the cause, and no server is pestered.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

fakeserver=${top_builddir:?}/tests/tools/fakeserver
[ -x "$fakeserver" ] || bail_out "no $fakeserver: make check builds it"
command -v python3 >/dev/null || skip_all "python3 is not installed"

# topics CHROOT [OPTION...]
topics() { local chroot=$1; shift; "$KAFOPS" topics --from zookeeper --zookeeper "$KAFOPS_ZK$chroot" "$@" >"$scratch/out" 2>"$scratch/err"; status=$?; }
says() { is "$1" "$(cat "$scratch/err")" "kafops: $KAFOPS_ZK$2"; }
cluster_at()
{
    printf 'create-r\t%s/%s\t\n' "$1" brokers/ids "$1" config/topics "$1" admin/delete_topics
    printf 'create-r\t%s/brokers/topics/t\t{"version":1,"partitions":{}}\n' "$1"
}

# ---- where Kafka is; ZooKeeper 3.8 ----
zk_up --kafka 3.9.1
{ cluster_at /kafka-prod; cluster_at /closed/kafka; } >"$scratch/batch"
sandbox zk-batch "$scratch/batch" >/dev/null || bail_out 'the tree could not be written'
topics /kafka
says 'a wrong chroot: Kafka is named where it is' '/kafka: no Kafka cluster at /kafka. There are some at /kafka-prod and /closed/kafka.'
topics ''
says 'a forgotten one, too' ': no Kafka cluster at /. There are some at /kafka-prod and /closed/kafka.'
sandbox zk setAcl /closed digest:ops:x=:r >/dev/null 2>&1
topics /closed/kafka
is 'a parent of the chroot that may not be read does not matter' "$status,$(cat "$scratch/err")" '0,'
topics /kafka-prod/old
says 'what may not be read is not searched' '/kafka-prod/old: no Kafka cluster at /kafka-prod/old. There is one at /kafka-prod.'
console_start --zookeeper "$KAFOPS_ZK/kafka"
ok 'the console says it as well' wait_text -E 'No Kafka cluster at /kafka. There is one at /kafka-prod.'
keys q
ended_with 0

# ---- a server that drops each session ----
"$fakeserver" flapping >"$scratch/flapping-port" 2>"$scratch/flaps" &
fake_pid=$!
poll test -s "$scratch/flapping-port" || bail_out 'no fake server'
# kafops starts with either server, at random.
for _ in {1..30}; do
    KAFOPS_ZK=127.0.0.1:$(cat "$scratch/flapping-port"),$KAFOPS_ZK topics /kafka-prod --timeout 30s
    [ ! -s "$scratch/flaps" ] || break
done
is 'after a server drops the session, the next server is read' "$(sort -u "$scratch/flaps"), $status" 'fakeserver: accepted, 0' ||
    diag <"$scratch/err"
kill "$fake_pid"
sandbox down

# ---- a login ----
zk_up --kafka 3.9.1 --zk-jvm -Dzookeeper.sessionRequireClientSASLAuth=true \
    --zk-jvm -Dzookeeper.authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider
before=$(now_ms)
topics /kafka
ok 'a server that demands a login is named' grep -q "$KAFOPS_ZK demands a login. kafops can log in with a digest user (--zk-auth), but not with SASL" "$scratch/err"
ok '... at once' in_time 'the message' $(($(now_ms) - before)) 1500
sandbox down

# ---- a server that closes, and one that refuses ----
"$fakeserver" close >"$scratch/port" 2>"$scratch/connections" &
fake_pid=$!
poll test -s "$scratch/port" || bail_out 'no fake server'
console_start --zookeeper "127.0.0.1:$(cat "$scratch/port")" -v
ok 'a server that closes every connection is given time, and the screen says so' wait_text -E 'by the server; next try in [2-5] s'
tries=$(grep -c accepted "$scratch/connections")
ok '... after few tries' test $((tries >= 4 && tries <= 12)) = 1 || diag "$tries"
keys q
ended_with 0
kill "$fake_pid"

# Bound and never listened on: it refuses, and nobody else gets it.
python3 -c 'import socket, time
s = socket.socket(); s.bind(("127.0.0.1", 0)); print(s.getsockname()[1], flush=True); time.sleep(600)' >"$scratch/refuses" &
holder=$!
poll test -s "$scratch/refuses" || bail_out 'no port that refuses'
KAFOPS_ZK=127.0.0.1:$(cat "$scratch/refuses")
before=$(now_ms)
topics ''
ok 'a refused port is told after about a second, not after 30' in_time 'the refusal' $(($(now_ms) - before)) 2000
says '... with what to look at' ": no ZooKeeper session: $KAFOPS_ZK refused. Does ZooKeeper run there, and is that its client port?"
kill "$holder"

# ---- no quorum, for long ----
zk_up --zk-ensemble 3 --zk-jvm -Dreadonlymode.enabled=true
cluster_at '' >"$scratch/batch"
sandbox zk-batch "$scratch/batch" >/dev/null
sandbox stop-zk 2
sandbox stop-zk 3
console_start --zookeeper "$KAFOPS_ZK" --zk-session-timeout 4s --zk-allow-read-only-server -v
ok 'a server without quorum is read' wait_text 'READ-ONLY SERVER'
descriptors() { find "/proc/$(console_pid)/fd" -type l | wc -l; }
searched() { [ "$(grep -c 'Freeing zookeeper resources' "$scratch/console.log")" -ge "$1" ]; }
first=$(descriptors)
ends=$(grep -c 'Freeing zookeeper resources' "$scratch/console.log")
ok 'others are looked for again and again' eval 'WAIT=90 poll searched $((ends + 3))'
has_no_more() { [ "$(descriptors)" -le "$first" ]; }
ok '... and no socket is left behind' poll has_no_more
keys q
ok 'q ends the console' ended_with 0
done_testing
