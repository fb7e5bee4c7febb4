#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_up t0
state groups commit-ignored
is 'batch fails in part if the cluster does not show an accepted change' \
    "$(answer_of '.items[].action' reset-offsets --group billing --all-topics --to-latest --operate --execute --expect-partitions 1)" \
    '5 "reset"'
ok '... and says so' warns "can't confirm 1 offset"

console_start --bootstrap-server "$address" --operate --view groups
wait_text billing
state groups offsets-hang
keys /billing Enter o latest Enter
ok 'the console reads before the check' message_has 'Reading the cluster'
keys Escape
ok '... and Esc cancels that' message_has 'Cancelled. Nothing was sent.'

state groups commit-ignored
keys o latest Enter
wait_text '40 -> 100'
keys Enter
answer 1
ok 'the console has the same warning as batch' wait_text "can't confirm 1 offset"

state groups commit-ignored commit-hangs
keys o latest Enter
wait_text '40 -> 100'
forget_requests
answer 1
poll has_requests 'commit\b' 1
state groups commit-ignored offsets-hang
wait_message 'is reset'
keys o earliest Enter
state groups commit-ignored
ok 'the next change waits for the warning about the last one' poll eval 'screen | xargs -d "\n" | grep -q "next *change *was *not *begun"'

state kraft movable groups mixed-replicas emptied
console_start --bootstrap-server "$address" --operate --view groups
wait_text billing
keys /billing Enter o earliest Enter
ok 'a reset by key says that it omits an empty partition' wait_text 'Empty partitions without an offset'
done_testing
