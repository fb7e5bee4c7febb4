#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# If the first server of resolv.conf is silent, each lookup takes 5 s.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

# slowly ARG...: prints the exit status.
slowly()
{
    isolated JITTER_ONLY=getaddrinfo JITTER_MS=5200 LD_PRELOAD="$top_builddir/tests/tools/jitter.so" \
        ASAN_OPTIONS=detect_leaks=0:verify_asan_link_order=0 \
        "$KAFOPS" "$@" --bootstrap-server "localhost:${address##*:}" --timeout 60s </dev/null >"$scratch/answer.log" 2>&1
    echo $?
    diag <"$scratch/answer.log" >&2
}

brokers_with '{kraft: true, brokers: {"1": {}, "2": {}}, topics: {orders: {partitions: {"0": {}}}}}'
read -r first second _ <"$scratch/ports"
given "{brokers: {\"1\": {address: \"localhost:$first\"}, \"2\": {address: \"localhost:$second\"}}}"

is 'status finds the cluster healthy' "$(slowly status)" 0
given '{controller_hangs: true}'
is '... and still notices controllers that hang' "$(slowly status)" 2
ok '... by name' warns "controllers don't answer"
done_testing
