#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_with '{kraft: true, brokers: {"1": {}}, topics: {orders: {partitions: {"0": {}}}}}'
touch "$scratch/home" # even root can't create a folder in a file

console_start XDG_STATE_HOME="$scratch/home/state" --bootstrap-server "$address"
wait_text orders
ok 'a read-only console needs no journal' screen_lacks 'Changes are disabled'

console_start XDG_STATE_HOME="$scratch/home/state" --operate --bootstrap-server "$address"
ok 'a console that may change the cluster reports it at the start' wait_text "Changes are disabled: can't write to the journal"
wait_text orders
ok '... and in line 1' wait_text -E '^ HEALTHY .*READ-ONLY'
keys D
ok '... and in the check' wait_text 'Changes are disabled'
ok '... without asking for a confirmation' screen_lacks -E '[Tt]ype '
rm "$scratch/home"
keys Escape D
ok 'after the repair, it asks' wait_text -E '[Tt]ype '
ok '... and line 1 says OPERATE' screen_has OPERATE
done_testing
