#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_up 3
console_start --bootstrap-server "$address"
wait_text '3 topics'
for fault in no-controller deposed; do
    state "$fault"
    ok "$fault: the console is stale" wait_text 'no working controller'
    is '... and a batch answer is incomplete' "$(answer_of .complete topics)" '5 false'
    ok '... and says why' warns 'no working controller'
    state healthy
    ok '... until a controller works' poll screen_lacks 'no working controller'
done
done_testing
