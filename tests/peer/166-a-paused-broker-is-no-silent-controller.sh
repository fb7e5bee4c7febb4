#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# A console forwards its requests for the controllers through its first connection.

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
ok "a paused bootstrap server isn't taken for silent controllers" \
    eval '! grep "from the controllers" "$scratch/console.log"'
done_testing
