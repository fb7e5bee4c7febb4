#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# kafops first forwards its requests for the controllers through a bootstrap server.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_with '{
    kraft: true,
    brokers: {"1": {}, "2": {}},
    topics: {orders: {partitions: {"0": {replicas: [1, 2]}}}}
}'
console_start --bootstrap-server "$address" --view brokers
wait_text '; controller 101'
poll grep -q 'broker 2: .* connected' "$scratch/console.log"
inject '{broker: 1, hold: true}'
forget_requests
poll has_requests quorum 3
is "a paused bootstrap server isn't taken for silent controllers" \
    "$(sed -n '/from the controllers/p' "$scratch/console.log")" ''
terminals_stop
no_faults

given '{brokers: {"1": {cut_off: true}}}'
alone status --timeout 30 -v --log-file "$scratch/status.log" >"$scratch/answer.log" 2>&1
ok '... nor is one that has lost them' warns 'Controller +101'
is '... and kafops leaves it before the deadline' "$(sed -n '/forwarded: /p' "$scratch/status.log")" ''
inject '{request: "metadata", broker: 1, delay: 2.3}'
alone status --timeout 30 >"$scratch/answer.log" 2>&1
ok 'a slow bootstrap server that has lost the controllers is left too' warns 'Controller +101'
done_testing
