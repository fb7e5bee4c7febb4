#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The static program works with TLS and SCRAM in a root without libraries and users. $1 is the version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"
# shellcheck source=../install/root.sh
. "$(dirname "$0")/../install/root.sh"

# A build with sanitizers can't link a static program.
program=$top_builddir/../demo/kafops-static
[ -x "$program" ] || bail_out 'the program is missing: make -C build/demo kafops-static'

# log_in CLIENT: copies the sandbox's settings and trust store into the root.
log_in()
{
    local file=$KAFOPS_CLIENTS/$1.properties store
    store=$(sed -n 's/^ssl.truststore.location=//p' "$file")
    put /trust.p12 <"$store"
    sed 's|^\(ssl.truststore.location=\).*|\1/trust.p12|' "$file" | put /settings
}

batch() { isolated timeout 180 "${bare[@]}" /kafops "$@" --command-config /settings </dev/null; }
record_size() { items .value_bytes peek --topic orders --partition 0 --offset 0; }

# Not Kafka 4, which refuses the SCRAM login of a librdkafka before 2.6.1.
kraft_up "${1:-3.9.1}" 2 --separate-controllers --controllers 1 --tls --sasl
printf '%s\n' 'orders 30 2' 'old 1 2' | must sandbox make
must sandbox sync
must sandbox fill orders 5000
install "$program" "$root/kafops"
put_hosts localhost # the brokers advertise this name

for client in sasl-ssl-scram-{256,512}; do
    log_in "$client"
    ok "$client: the partitions are those of kafka-topics" partitions_agree
    is '... and librdkafka gets a record' "$(record_size)" 1000
done

terminal_run "${bare[@]}" /kafops --command-config /settings
ok 'the console is live with SCRAM over TLS' wait_text -E '^ [A-Z]+ .* live '
ok '... and lists a topic' wait_text -E '^. old '
must sandbox make audit 1 1
ok '... and shows a new topic' wait_text -E '^. audit '
keys q
ok '... and q ends it' ended_with 0

ok 'a user without a passwd entry deletes a topic' exits_with 0 delete --topic old --operate --execute \
    --expect-count 1 --expect-cluster="$(kraft_cluster_name)" --wait --for 60s
ok '... and kafka-topics agrees' poll prints $'audit\norders' sandbox kafka topics --list

put /etc/pki/tls/certs/ca-bundle.crt <"$KAFOPS_CLIENTS/../certs/ca.pem"
grep -v '^ssl.truststore' "$KAFOPS_CLIENTS/sasl-ssl-scram-512.properties" | put /settings
is "without a trust store, kafops and librdkafka use the host's CA file" "$(record_size)" 1000

log_in sasl-ssl-scram-wrong-password
ok 'a wrong password fails' exits_with 5 topics
ok '... and the message has the reason' batch_said 'refused the login'
done_testing
