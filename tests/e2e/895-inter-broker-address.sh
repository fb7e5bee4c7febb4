#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Broker 2 advertises a closed port to the other broker, so a copy from it never starts. kafops info
# names that address. $1 is the version: 3.9.1 with ZooKeeper, a later one in KRaft mode.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"
# shellcheck source=servers.sh
. "$(dirname "$0")/servers.sh"

version=${1:-4.4.0}
# Brokers use the listener PLAINTEXT, and kafops uses SSL.
if [ "$version" = 3.9.1 ]; then
    kafka_up "$version" 2 --tls --bad-certificates
else
    kraft_up "$version" 2 --controllers 1 --tls --bad-certificates
fi
serve closed python3 -c 'import signal, socket
s = socket.socket(); s.bind(("127.0.0.1", 0)); print(s.getsockname()[1], flush=True); signal.pause()'
closed=127.0.0.1:$server_port

secure() { isolated "$KAFOPS" "$@" --command-config "$KAFOPS_CLIENTS/ssl-pem.properties" </dev/null; }
batch() { secure "$@" --bootstrap-server "localhost:$BROKER1_SSL_PORT"; }
# says TEXT COMMAND...: the output has the text, wherever its lines break.
says() { "${@:2}" 2>&1 | tee "$scratch/info.log" | tr -s ' \n' ' ' | grep -qF -- "$1"; }
has_leader() { batch describe --topic solo --json 2>/dev/null | jq -e '.items[0].leader == 2' >/dev/null; }

must sandbox make solo 1 @2
must sandbox stop-broker 2
must sandbox start-broker 2 --set "2:advertised.listeners=PLAINTEXT://$closed,SSL://localhost:$BROKER2_SSL_PORT"
poll has_leader
ok 'info reaches both brokers' poll says 'kafops reaches 2 of 2 brokers' batch info
ok '... and says nothing of the address while no replica lags' eval '! says inter-broker batch info'
ok 'info shows the expiry of a listener that wants a client certificate' says ', MTLS: expires on' batch info
expired='FAIL: the certificate of EXPIRED has expired on broker 1'
ok '... and an expired certificate as a fault' says "$expired" batch info
[ -z "${KAFOPS_ZK:-}" ] || ok '... also by the registration' says "$expired" secure info --zookeeper "$KAFOPS_ZK"

echo '{"version":1,"partitions":[{"topic":"solo","partition":0,"replicas":[2,1]}]}' >"$scratch/plan.json"
must batch reassign --reassignment-json-file "$scratch/plan.json" --operate --execute --expect-partitions 1 --no-wait
cause="A possible cause is the address $closed (broker 2)"
ok "a stuck move makes info name the address from the broker's configs" poll says "$cause" batch info
sed -n '/^$/,$p' "$scratch/info.log" | diag
[ -z "${KAFOPS_ZK:-}" ] || ok '... or from ZooKeeper' says "$cause" secure info --zookeeper "$KAFOPS_ZK"
done_testing
