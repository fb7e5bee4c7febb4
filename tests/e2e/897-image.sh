#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The image works as its own user with the PEM files of the example for Strimzi, and a second copy
# with the same volume resumes a killed run. $1 is the version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"
# shellcheck source=../install/container.sh
. "$(dirname "$0")/../install/container.sh"

change=(--operate --execute)

batch() { isolated timeout 180 "${container[@]}" "$@" --timeout 60s </dev/null; }
drive() { terminal_run KAFOPS_REPORT_KEYS= "${container[@]}" reassign "$@" "${change[@]}" --timeout 60s; }
run_progress() { items '"\(.state) \(.done)"' reassign --runs; }

# The listener needs a client certificate.
mount_files()
{
    pod_mount "$(sed -n 's/^bootstrap.servers=//p' "$KAFOPS_CLIENTS/mtls-pem.properties")" "$KAFOPS_CLIENTS/../certs"
}

# A build with sanitizers can't link a static program.
image_open "$top_builddir/../demo" "$(uname -m)"
container_new first

# Small fetches keep a throttled copy slow.
kraft_up "${1:-4.4.0}" 3 --tls --set '*:broker.session.timeout.ms=60000' \
    --set '*:controller.quorum.fetch.timeout.ms=10000' --set '*:replica.lag.time.max.ms=180000' \
    --set '*:auto.leader.rebalance.enable=false' --set '*:replica.fetch.max.bytes=131072'
printf '%s\n' 'clicks 2 @1,3' 'orders 1 @1,2' 'old 1 @2,3' | must sandbox make
must sandbox sync
must sandbox fill orders 8000000
mount_files

ok 'the partitions are those of kafka-topics' poll partitions_agree
ok "the image's user deletes a topic" exits_with 0 delete --topic old "${change[@]}" \
    --expect-count 1 --expect-cluster="$(kraft_cluster_name)" --wait --for 60s
ok '... and kafka-topics agrees' poll prints $'clicks\norders' sandbox kafka topics --list

planned=$(planned_partitions --drain 1)
must batch plan --drain 1 --output-file /state/plan.json
drive --reassignment-json-file /state/plan.json --expect-partitions 3 --throttle 10KiB
ok 'a run moves the empty partitions, and the throttle holds the full one' poll prints 'running 2' run_progress
is "... in a process of the image's user" "$(ps -o uid= -p "$(console_pid)" | xargs)" "${container_user%:*}"
kill -KILL "$(console_pid)"
ok 'SIGKILL interrupts the run' poll prints 'interrupted 2' run_progress
ok '... and the throttle stays' has_throttle 'broker 3 follower.replication.throttled.rate=10237'

container_replace second
mount_files
ok 'a second copy with the same volume resumes the run to its end' \
    exits_with 0 reassign --resume drain-1 --throttle 1GB "${change[@]}"
ok '... with the planned replicas' poll partitions_are "$planned"
ok '... and no throttle remains' poll prints '' kafka_throttles
ok 'it also undoes the run' exits_with 0 reassign --undo drain-1 --throttle 1GB "${change[@]}"
ok '... as kafka-topics shows' poll partitions_are "$(printf '%s\n' clicks-{0,1}' 1 1,3' 'orders-0 1 1,2')"
done_testing
