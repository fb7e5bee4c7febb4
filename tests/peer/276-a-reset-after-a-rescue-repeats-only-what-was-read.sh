#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

incident grown
alone rescue --operate --execute --accept-data-loss --topic orders --expect-partitions 1 >/dev/null 2>&1
console_start --bootstrap-server "$address" --view overview --operate
wait_text 'To do: Group billing'
keys : duties Enter Enter
wait_text '250 -> 200'
ok 'a stopped group has not read the new records' screen_has '250 -> 200, gets back 50'
ok '... and the sum agrees' screen_has 'will get back 50 records'
keys Escape
state grown commit=320
keys Enter
ok 'a group that has read on repeats records' wait_text '320 -> 200, repeats 120'
ok '... also in the sum' screen_has 'will read 120 records again'
done_testing
