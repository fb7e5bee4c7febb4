#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# kafops reads and changes a KRaft cluster over TLS and with SCRAM, and works with few rights. $1 is the version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"

# log_in CLIENT: for the following commands.
log_in()
{
    local file=$KAFOPS_CLIENTS/$1.properties
    login=(--command-config "$file" --bootstrap-server "$(sed -n 's/^bootstrap.servers=//p' "$file")")
}

batch() { isolated timeout 180 "$KAFOPS" "$@" "${login[@]}" </dev/null; }
said() { grep -qE -- "$1" "$scratch/batch.log" || { diag <"$scratch/batch.log"; return 1; }; }
peeks() { [ "$(items .value_bytes peek --topic orders --partition 0 --offset 0)" = 1000 ] || names_scram_bug; }
names_scram_bug() { exits_with 1 peek --topic orders --partition 0 --offset 0 && said 'Kafka 4 needs librdkafka 2.6.1'; }

kraft_up "${1:-4.4.0}" 1 --separate-controllers --controllers 1 --tls --sasl
clients=(mtls-pem sasl-scram-256 sasl-ssl-scram-512)
printf '%s 1 1\n' "${clients[@]}" orders | must sandbox make
must sandbox sync
must sandbox fill orders 5000
delete=(delete --operate --execute --expect-count 1 --expect-cluster="$(kraft_cluster_name)" --topic)

for client in "${clients[@]}"; do
    log_in "$client"
    ok "$client: the answer is complete" exits_with 0 topics
    is '... and the broker forwards the query of the quorum' "$(items 'select(.name == "controller").value' info)" 101
    ok '... and peek gets a record, or names the SCRAM bug of an old librdkafka' peeks
    ok '... and a deletion' exits_with 0 "${delete[@]}" "$client" --wait --for 60s
done
ok 'kafka-topics lists only the other topic' poll prints orders sandbox kafka topics --list
console_start "${login[@]}"
ok 'the console is live with SCRAM over TLS' wait_text -E '^ [A-Z]+ .* live '
ok '... and reads the quorum' poll shows_controller 101
terminals_stop

install -m 600 <(cat "$KAFOPS_CLIENTS/mtls-pem.properties" - <<<ssl.enabled.protocols=TLSv1.3) "$KAFOPS_CLIENTS/tls13.properties"
log_in tls13
ok 'peek fails with settings that librdkafka lacks' exits_with 1 peek --topic orders --partition 0 --offset 0
ok '... and names them' said 'librdkafka needs TLS 1.2'

log_in sasl-scram-wrong-password
ok 'a wrong password fails' exits_with 5 topics
ok '... and the message has the reason' said 'refused the login'

# This login may describe topics, but not the cluster.
log_in sasl-ssl-watcher
ok 'without DESCRIBE on the cluster, the partitions are those of kafka-topics' partitions_agree
ok '... and the list of brokers is incomplete' exits_with 5 brokers
ok '... because the controllers are unknown' said "can't read the controllers: .*DESCRIBE on the cluster"
is '... and no broker is called the controller' "$(items 'select(.name == "controller").value' info)" null
batch delete --topic orders --timeout 5s >"$scratch/batch.log" 2>&1
ok 'a dry run names the missing right' said 'lacks the right DELETE'
ok 'the controller refuses a deletion by this login' exits_with 1 "${delete[@]}" orders
ok '... and the answer has the reason' said 'the ACL for DELETE'

must sandbox commit 2 orders
ok 'without DESCRIBE on groups, their list is incomplete' exits_with 5 groups
must sandbox kafka acls --add --allow-principal User:watcher --operation Describe --group group-0
must sandbox sync
ok 'with the right on one group, its answer is complete' exits_with 0 groups --group group-0
ok '... and names the right that its past needs' said 'needs READ on __consumer_offsets'
is '... and has its lag' "$(items .lag groups --group group-0)" 5
ok 'peek without READ fails' exits_with 1 peek --topic orders --partition 0 --group group-0
ok '... and names that right' said 'needs READ on the topic'
ok 'a reset without READ fails' \
    exits_with 1 reset-offsets --group group-0 --all-topics --to-latest --operate --execute --expect-partitions 1
ok '... and names the right' said 'READ on the group'

console_start "${login[@]}"
ok 'the console is live without the quorum' wait_text -E '^ [A-Z]+ .* live'
must sandbox make audit 1 1
ok '... and shows a new topic' wait_text -E '^. audit '
ok '... and the topic that was not deleted' screen_has -E '^. orders '
must sandbox pause-controller 101
ok 'the console is stale while the controller is paused' wait_text 'STALE: '
ok '... and so is a batch answer' exits_with 5 describe
ok '... which names the controllers' said 'the controllers'
must sandbox resume-controller 101
ok 'the console is live again afterwards' wait_gone STALE
done_testing
