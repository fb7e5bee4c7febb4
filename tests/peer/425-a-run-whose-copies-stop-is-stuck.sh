#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# A detached run copies orders-0 to broker 3. The test sets the size of each copy, and the clocks.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
cd "$scratch" || exit

copied() { given "{topics: {$1: {partitions: {\"0\": {logs: {\"3\": {size: $2}}}}}}}"; } # TOPIC BYTES
# The driver asks each of the 3 brokers for its sizes.
leap() { forget_requests && leap_clocks 10 && poll has_reports; }
has_reports() { [ "$(requests 'dirs\b')" -ge 3 ]; }
names() { grep -q "$1" "$XDG_STATE_HOME"/kafops/runs/*/move-*.json; }
leap_until() { for _ in $(seq "$1"); do leap && names "$2" && return; done; } # LEAPS TEXT
has_left() { [ "$(answer_of '.items[0].seconds_left | type' reassign --runs)" = "0 \"$1\"" ]; }
nagios_has() { grep -q "$1" <(alone status --output nagios); }
findings() { answer_of '[.items[].findings[] | select(.kind | startswith("run-")) | "\(.severity) \(.kind)"]' status; }

brokers_with '{kraft: true, ends_moves: false, brokers: {"1": {}, "2": {}, "3": {}}, topics: {
    orders: {partitions: {"0": {size: 500000000, logs: {"3": {size: 1000}}}}},
    other: {partitions: {"0": {replicas: [3, 2], adding: [3], removing: [2], isr: [2], size: 500000000}}}}}'
manual_clocks
jq -n '{goal: "move", partitions: [{topic: "orders", partition: 0, replicas: [3]}]}' >plan.json
must alone reassign --reassignment-json-file plan.json --throttle 1MB --additional \
    --operate --execute --expect-partitions 1 --detach >answer.log 2>&1
poll has_requests 'change order orders=' 1

for bytes in $(seq 10); do copied other "$bytes" && leap; done
ok 'a copy that waits behind another copy is not stuck' eval '! names "No copy has grown"'
ok '... and its run has a time left' poll has_left number

ok 'the run names a stall' leap_until 30 'No copy has grown for over a minute'
ok '--runs then has no time left' poll has_left null
ok '... and names a copy' warns 'For example, orders:0 is stuck on its way from broker 1 to 3'
is 'status names it, without a warning' "$(findings)" '0 ["info run-unfinished"]'

ok 'after 5 minutes, the run needs a person' leap_until 90 'No copy has grown for over 5 minutes'
ok '... for Nagios' poll nagios_has '^KAFOPS WARNING - run move is stuck'
ok '... and for wait' grep -q 'is stuck: 0 of 1 done.* for over 5 minutes' \
    <(alone wait --until moved --run move --for 2s 2>&1)

console_env+=(XDG_STATE_HOME="$XDG_STATE_HOME")
console_start 160x50 KAFOPS_NO_PANES= --bootstrap-server "$address"
wait_text '7 plan!' && keys 7
ok "the run's page says so" wait_text -E 'STUCK +move: 0 of 1 done'
ok '... with the reason' screen_has -E 'WHY +No copy has grown'
ok "... and the health of the run's brokers" wait_text -E '^ +3 +up +0 +2 '
keys :quit Enter

copied orders 2000000
ok 'a copy that grows again ends the stall' leap_until 10 'Warning resolved'
ok '... and the warning' poll nagios_has '^KAFOPS OK'
done_testing
