#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_with '{brokers: {"1": {}, "2": {}}, topics: {orders: {partitions: {"0": {}}}}}'
inject '{request: "dirs", broker: 2, hold: true}'
console_start JITTER_ONLY=none JITTER_STEP="$scratch/step" LD_PRELOAD="$top_builddir/tests/tools/jitter.so" \
    ASAN_OPTIONS=detect_leaks=0:verify_asan_link_order=0 --bootstrap-server "$address" --view brokers
wait_text '2 brokers'
keys R
wait_text 'Waiting for sizes'
ln -s -- -900 "$scratch/step"
no_faults
ok 'sizes count although the clock has stepped back' wait_gone 'Waiting for sizes'
done_testing
