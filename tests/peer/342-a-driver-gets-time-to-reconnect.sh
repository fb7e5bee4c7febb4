#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# A target restarts, and a colleague reaches it before the driver does.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
cd "$scratch" || exit

transcript_has() { grep -q "$1" <(alone reassign --report drain 2>&1); }

brokers_with '{kraft: true, ends_moves: false, rights: ["describe", "alter", "alter-configs"],
    brokers: {"1": {}, "2": {}, "3": {}}, topics: {orders: {partitions: {"0": {size: 50000000000}}}}}'
tunnel_up
at_exit 'run_processes | xargs -r kill -KILL'
jq -n '{goal: "drain", partitions: [{topic: "orders", partition: 0, replicas: [2]}]}' >plan.json
must alone reassign --operate --execute --reassignment-json-file plan.json --expect-partitions 1 \
    --throttle 1MB --detach --proxy "$tunnel"
poll has_requests 'change order orders=' 1

sed -i 2d socks/table
given '{brokers: {"2": {up: false}}}'
poll transcript_has 'Broker 2 went down'
restarted=$SECONDS
given '{brokers: {"2": {up: true}}}'
poll transcript_has 'Broker 2 is up again'
ok 'a colleague changes the throttle of a broker that the driver has lost' \
    alone reassign --operate --execute --control drain --throttle 2MB --timeout 60s
ok '... but the driver first gets 5 s to reconnect' test $((SECONDS - restarted)) -ge 5
ok '... and the transcript has the cause' transcript_has "couldn't change all"
done_testing
