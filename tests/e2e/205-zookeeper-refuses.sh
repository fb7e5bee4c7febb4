#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Connect strings that lead nowhere, or nearly: Kafka has another chroot, or the server drops the session,
# closes every connection or refuses it. The message names the cause, and no server is pestered.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=servers.sh
. "$(dirname "$0")/servers.sh"

command -v python3 >/dev/null || skip_all "python3 is not installed"

# topics CHROOT [OPTION...]
topics() { local chroot=$1; shift; "$KAFOPS" topics --from zookeeper --zookeeper "$KAFOPS_ZK$chroot" "$@" >"$scratch/out" 2>"$scratch/err"; status=$?; }
says() { is "$1" "$(cat "$scratch/err")" "kafops: $KAFOPS_ZK$2"; }
cluster_at()
{
    printf 'create-r\t%s/%s\t\n' "$1" brokers/ids "$1" config/topics "$1" admin/delete_topics
    printf 'create-r\t%s/brokers/topics/t\t{"version":1,"partitions":{}}\n' "$1"
}

# ---- where Kafka is ----
zk_up
{ cluster_at /kafka-prod; cluster_at /closed/kafka; } >"$scratch/batch"
sandbox zk-batch "$scratch/batch" >/dev/null || bail_out 'the tree could not be written'
topics /kafka
says 'a wrong chroot: Kafka is named where it is' '/kafka: no Kafka cluster at /kafka. There are some at /kafka-prod and /closed/kafka.'
topics ''
says 'a forgotten one, too' ': no Kafka cluster at /. There are some at /kafka-prod and /closed/kafka.'
sandbox zk setAcl /closed digest:ops:x=:r >/dev/null 2>&1
topics /kafka-prod/old
says 'what may not be read is not searched' '/kafka-prod/old: no Kafka cluster at /kafka-prod/old. There is one at /kafka-prod.'
console_start --zookeeper "$KAFOPS_ZK/kafka"
ok 'the console says it as well' wait_text -E 'No Kafka cluster at /kafka. There is one at /kafka-prod.'
keys q
ended_with 0

# ---- a server that drops each session ----
fake_server flapping
# kafops starts with either server, at random.
for _ in {1..30}; do
    KAFOPS_ZK=127.0.0.1:$server_port,$KAFOPS_ZK topics /kafka-prod --timeout 30s
    [ ! -s "$scratch/flapping.stderr" ] || break
done
is 'after a server drops the session, the next server is read' "$(sort -u "$scratch/flapping.stderr"), $status" 'fakeserver: accepted, 0' ||
    diag <"$scratch/err"
sandbox down

# ---- a server that closes, and one that refuses ----
fake_server close
console_start --zookeeper "127.0.0.1:$server_port" -v
ok 'a server that closes every connection is given time, and the screen says so' wait_text -E 'by the server; next try in [2-5] s'
tries=$(grep -c accepted "$scratch/close.stderr")
ok '... after few tries' test $((tries >= 4 && tries <= 12)) = 1 || diag "$tries"
keys q
ended_with 0

# Bound and never listened on: it refuses, and nobody else gets it.
serve refuses python3 -c 'import socket, time
s = socket.socket(); s.bind(("127.0.0.1", 0)); print(s.getsockname()[1], flush=True); time.sleep(600)'
KAFOPS_ZK=127.0.0.1:$server_port
before=$(now_ms)
topics ''
ok 'a refused port is told after about a second, not after 30' in_time 'the refusal' $(($(now_ms) - before)) 2000
says '... with what to look at' ": no ZooKeeper session: $KAFOPS_ZK refused. Does ZooKeeper run there, and is that its client port? Behind a jump host, use --zk-proxy or a port forward."
done_testing
