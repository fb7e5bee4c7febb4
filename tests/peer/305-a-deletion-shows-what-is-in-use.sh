#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The check for writes takes 10 s, so the consoles run side by side.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

readonly waiting='Checking for writes before sending' rate='[0-9.]+ (KiB|B|records)/s'
readonly before='kraft groups written-known'
readonly cluster="$before written-busy"
printf '[profile k]\nmany-percent = 100\n' >"$scratch/config"

open_on()
{
    console_also 120x30 --bootstrap-server "$address" --config "$scratch/config" --cluster k --operate --view topics
    wait_text -E "^. $1 .*B "
    keys / && answer "$1"
}

# confirm_at_once TOPIC
confirm_at_once() { open_on "$1" && keys D && answer "$1"; }
first_warning() { screen | grep -m1 '^ *! '; }
first_warning_has() { first_warning | grep -qE "$1"; }
is_red() { tmx capture-pane -p -e | grep -qE $'\e''\[[0-9;]*31m[^'$'\e'"]*$1"; }
deleted() { sed -n 's/^. delete //p' "$scratch/requests" | xargs; }

brokers_up known,busy,quiet,spared,resting,late
state "$before"
open_on known
open_on resting
open_on late

confirm_at_once spared
ok 'without a rate, Enter waits and says so' message_has "$waiting"
keys Escape
# The writes begin after the answer, because their warning would discard a half-typed one.
confirm_at_once busy
state "$cluster"
confirm_at_once quiet
ok 'a topic without writes is deleted after the check' wait_text -E 'quiet +done'
console_select 4
ok 'if the check finds writes, kafops asks again' wait_text -E 'to delete it: +Nothing was sent'
resize 80 24
ok '... and at 80 columns, the question still names the harm' wait_text -E '^Clients will stop.* to delete it: +Nothing was sent'
ok '... and shows them' first_warning_has 'Still receives writes'
is '... and neither that topic nor a cancelled one is deleted' "$(deleted)" quiet
answer busy
ok '... until the second answer' wait_text -E 'busy +done'

console_select 0
wait_text -E '^> known .*B .*B '
state "$cluster" offsets-hang
keys D
ok 'the first frame has a known rate in the row' screen_has -E "known .* $rate +now"
ok '... and in a warning' first_warning_has "Still receives writes .$rate"
ok '... in red' is_red 'Still receives writes'
state "$cluster"
wait_text 'Consumer groups with offsets'
ok '... which stays above the readers' first_warning_has 'Still receives writes'
typed known
shown=$(first_warning)

console_select 1
wait_text -E '^> resting .* 0 B'
keys D
wait_text 'No consumer group'
answer resting
ok 'a rate of 0 that still holds needs no wait' message_lacks "$waiting"
wait_text -E 'resting +done'

console_select 2
wait_text -E '^> late .* 0 B'
state "$cluster" offsets-hang
keys D
answer late
state "$cluster" appended-late
ok 'an old rate of 0 hides no new producer' wait_text -E 'to delete it: +Nothing was sent'

console_select 0
wait_gone "$shown"
ok 'a changing rate keeps what was typed' screen_has 'to delete it: known'
keys Enter
ok '... and Enter deletes' wait_text -E 'known +done'
done_testing
