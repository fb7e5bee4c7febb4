#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# One real ZooKeeper with mutual TLS and an enforced login. $1 is digest or kerberos.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=../lib/zk-secure.sh
. "$top_srcdir/tests/lib/zk-secure.sh"
command -v jq >/dev/null || skip_all "jq is not installed"

mechanism=${1:-digest}
umask 077
zk_up --kafka 3.9.1 --zk-secure "$mechanism"
use_secure_sandbox
must seed_without_brokers
must sandbox zk setAcl /brokers/topics/orders auth::cdrwa
certs=$KAFOPS_SANDBOX_DIR/certs plain=localhost:$ZK1_PORT

# Options override the profile.
fails() { stops_at "$1" "$2" "${profile[@]}" "${@:3}"; }
leaders() { isolated "$KAFOPS" describe --topic orders --json --from zookeeper "$@" | jq -c '[.items[].leader]'; }

ok 'info connects' zk_info "${secure[@]}"
is '... and shows each step' "$(steps_that ok)" 'name tcp tls session login'
is 'the login of a profile reads a protected node' "$(leaders "${profile[@]}")" '[1,2,3]'
is "... which another user can't" "$(leaders "${profile[@]}" --zk-auth "sasl:$KAFOPS_CLIENTS/zk-watcher.jaas")" '[null]'
is 'SASL works without TLS' "$(leaders --zookeeper "$plain" --zk-auth "sasl:$jaas")" '[1,2,3]'

# ---- a read that needs several sessions, with an answer that exceeds the relay's buffer ----
seq -f "create-r	/big/brokers/topics/$(printf '%0100d' 0)-%g	"'{"version":1,"partitions":{"0":[1]}}' 3000 >"$scratch/big"
must sandbox zk-batch "$scratch/big"
zk_info "${profile[@]}" --zookeeper "$KAFOPS_ZK_SECURE/big"
is 'a large tree is read whole' "$(jq '.items[] | select(.name == "partitions") | .value' "$scratch/out")" 3000
ok '... while kafops opens a further session' grep -q 'using 2 sessions' "$scratch/info.log"

# ---- a proxy: only its table leads from this port to the TLS port ----
mkdir "$scratch/proxy"
echo "$plain ${KAFOPS_ZK_SECURE#*:}" >"$scratch/proxy/table"
"$top_srcdir/tests/peer/socks_proxy.py" "$scratch/proxy" &
at_exit "kill $!"
poll test -s "$scratch/proxy/port"
proxy=socks5://127.0.0.1:$(cat "$scratch/proxy/port")
ok 'TLS and the login pass a proxy' zk_info "${profile[@]}" --zookeeper "$plain" --zk-proxy "$proxy"
is '... which is a step' "$(steps_that ok)" 'proxy tcp tls session login'
echo http >"$scratch/proxy/fault"
ok 'a wrong proxy is named' fails proxy 'Give --zk-proxy the port' --zk-proxy "$proxy"
ok '--proxy is only for brokers' zk_info "${profile[@]}" --proxy "$proxy"

# ---- faults ----
ok 'TLS against the plain port' fails tls secureClientPort --zookeeper "$plain"
ok 'a login without TLS against the TLS port' stops_at session --zk-tls-config-file \
    --zookeeper "$KAFOPS_ZK_SECURE" --zk-auth "sasl:$jaas" --timeout 3s
ok 'a plain connection against the TLS port' stops_at '' --zk-tls-config-file --zookeeper "$KAFOPS_ZK_SECURE" --timeout 3s
ok 'no login' stops_at login 'demands a login. Add --zk-auth sasl:' --zookeeper "$KAFOPS_ZK_SECURE" --zk-tls-config-file "$tls"
ok 'no client certificate' fails tls 'a client certificate' --zk-tls-config-file "$(tls_with keystore.location=)"
ok 'a client certificate of another CA' fails tls 'the client certificate' \
    --zk-tls-config-file "$(tls_with "keystore.location=$certs/stranger.p12")"
ok 'an expired client certificate' fails tls 'expired' --zk-tls-config-file "$(tls_with "keystore.location=$certs/expired.p12")"
echo 'Client { a.DigestLoginModule required username=admin password="wrong-secret"; };' >"$scratch/wrong"
ok 'a wrong password or mechanism' fails login 'the login as admin' --zk-auth "sasl:$scratch/wrong"
if [ "$mechanism" = kerberos ]; then
    sed 's/admin@/nobody@/' "$jaas" >"$scratch/wrong"
    ok 'a principal that the keytab lacks' fails login 'principal in the JAAS file' --zk-auth "sasl:$scratch/wrong"
    sed 's,keyTab="/,keyTab=",' "$jaas" >"$scratch/wrong"
    ok 'a missing keytab with a relative name' fails login 'no such file' --zk-auth "sasl:$scratch/wrong"
    sed 's,keyTab=",&file:,' "$jaas" >"$scratch/prefixed"
    ok "a keytab's name can begin with file:" zk_info "${profile[@]}" --zk-auth "sasl:$scratch/prefixed"
    unknown=127.0.0.1:${KAFOPS_ZK_SECURE#*:}
    ok 'a server name that the KDC lacks' fails login 'no ticket for the server as zookeeper/127.0.0.1' \
        --zookeeper "$unknown,$unknown"
    is "... doesn't keep kafops from the next server" "$(grep -c 'zk: .*no ticket for the server' "$scratch/info.log")" 2
fi

# ---- the console ----
console_start 120x30 "${profile[@]}" --operate --view topics -v --record "$scratch/trace"
ok 'the console reads the protected node' wait_text -E 'orders +3 +3'
must sandbox stop-zk
wait_text STALE
must sandbox start-zk
ok 'after a restart of the server, it logs in again' wait_text -E 'live [0-9]'
must create_topic_node never 2
ok '... and its watches fire' wait_text -E 'never +1 '
ok 'it writes a deletion marker' write_marker never
terminals_stop
ok 'no output, log or trace has a password' has_no_secret "$scratch"/{said,info.log,console.log,trace}
done_testing
