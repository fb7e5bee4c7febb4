#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# ZooKeeper 3.8 hides a parent of the chroot or demands a login, and a server stays without quorum.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

# topics CHROOT: prints the exit status and standard error.
topics()
{
    "$KAFOPS" topics --from zookeeper --zookeeper "$KAFOPS_ZK$1" >/dev/null 2>"$scratch/err"
    echo "$?,$(cat "$scratch/err")"
}

cluster_at()
{
    {
        printf 'create-r\t%s/%s\t\n' "$1" brokers/ids "$1" config/topics "$1" admin/delete_topics
        printf 'create-r\t%s/brokers/topics/t\t{"version":1,"partitions":{}}\n' "$1"
    } | sandbox zk-batch || bail_out "can't write the tree"
}

# ---- a parent that can't be read ----
zk_up --kafka 3.9.1
cluster_at /closed/kafka
sandbox zk setAcl /closed digest:ops:x=:r >/dev/null 2>&1
! sandbox zk-ls /closed || bail_out "can't protect /closed"
is 'a parent of the chroot that may not be read does not matter' "$(topics /closed/kafka)" '0,'
sandbox down

# ---- a login ----
zk_up --kafka 3.9.1 --zk-jvm -Dzookeeper.sessionRequireClientSASLAuth=true \
    --zk-jvm -Dzookeeper.authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider
before=$(now_ms)
topics /kafka >/dev/null
advice='Add --zk-auth sasl:JAAS_FILE'
ok 'a server that demands a login is named' grep -q "$KAFOPS_ZK demands a login. $advice" "$scratch/err"
ok '... at once' in_time 'the message' $(($(now_ms) - before)) 1500
sandbox down

# ---- no quorum, for long ----
zk_up --zk-ensemble 3 --zk-jvm -Dreadonlymode.enabled=true
cluster_at ''
sandbox stop-zk 2
sandbox stop-zk 3
console_start --zookeeper "$KAFOPS_ZK" --zk-allow-read-only-server -v
ok 'a server without quorum is read' wait_text 'READ-ONLY SERVER'
descriptors() { find "/proc/$(console_pid)/fd" -type l | wc -l; }
searched() { [ "$(grep -c 'Freeing zookeeper resources' "$scratch/console.log")" -ge "$1" ]; }
first=$(descriptors)
ends=$(grep -c 'Freeing zookeeper resources' "$scratch/console.log")
WAIT=90 ok 'others are looked for again and again' poll searched $((ends + 3))
has_no_more() { [ "$(descriptors)" -le "$first" ]; }
ok '... and no socket is left behind' poll has_no_more
keys q
ok 'q ends the console' ended_with 0
done_testing
