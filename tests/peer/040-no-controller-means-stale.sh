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

# The request at the paused broker would only end after 10 minutes.
echo request.timeout.ms=600000 >"$scratch/client.properties"
console_start --bootstrap-server "$address" --command-config "$scratch/client.properties"
wait_text '3 topics, 3 partitions: all in sync'
for isr in shrunk healthy shrunk healthy shrunk healthy; do
    state frozen $isr
    forget_requests
    poll has_requests 'metadata all' 2
done
ok 'a controller with a long queue is no alarm while it changes partitions' screen_lacks -E 'controller|unreachable'
ok '... but when it stops' wait_text 'no working controller'
state healthy
poll screen_lacks 'no working controller'
forget_requests
poll has_requests reassignments 2
state paused-1 controller-2 shrunk
ok 'a paused controller does not hide its successor' poll shows_controller 2
ok '... or what the successor reports' wait_text '1 under-replicated'
done_testing
