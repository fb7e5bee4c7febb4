#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The static program of scripts/arm64 works with real brokers, under qemu-user. $1 is the version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"

program=$top_builddir/../arm64/kafops-static
[ -x "$program" ] || bail_out 'the program is missing: scripts/arm64'

batch() { isolated timeout 180 qemu-aarch64 "$program" "$@" --command-config "$settings" --timeout 60s </dev/null; }

kraft_up "${1:-4.4.0}" 2 --separate-controllers --controllers 1 --tls
printf '%s\n' 'orders 30 2' 'old 1 2' | must sandbox make
must sandbox sync
must sandbox fill orders 5000
settings=$KAFOPS_CLIENTS/mtls-pem.properties

ok 'with a client certificate, the partitions are those of kafka-topics' poll partitions_agree
is '... and librdkafka gets a record' "$(items .value_bytes peek --topic orders --partition 0 --offset 0)" 1000

terminal_run qemu-aarch64 "$program" --command-config "$settings"
ok 'the console is live' wait_text -E '^ [A-Z]+ .* live '
ok '... and lists a topic' wait_text -E '^. old '
keys q
ok '... and q ends it' ended_with 0

ok 'kafops deletes a topic' exits_with 0 delete --topic old --operate --execute \
    --expect-count 1 --expect-cluster="$(kraft_cluster_name)" --wait --for 60s
ok '... and kafka-topics agrees' poll prints orders sandbox kafka topics --list
done_testing
