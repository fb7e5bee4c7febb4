#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# A change of many items waits out the lag that its own requests cause, but not for ever.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

readonly profile=(--config "$scratch/config" --cluster p)
printf '[profile p]\nmany-percent = 100\nmany-topics = 100\ngroup-topics = 1\n' >"$scratch/config"

brokers_with '{kraft: true, brokers: {"1": {}, "2": {}, "3": {}}, topics: {other: {partitions: {"0": {}}}}}'
manual_clocks

# delete_all PREFIX COUNT: prints the exit status, and how many topics Kafka has accepted.
delete_all()
{
    alone delete "${profile[@]}" --topic "$1.*" --operate --execute --expect-count "$2" >"$scratch/answer.log" 2>&1
    echo "$? $(grep -cE "^$1[0-9]+ +(requested|deleted)" "$scratch/answer.log")"
}

# begin PREFIX FAULT: starts to delete 20 topics. The brokers' caches stop at the first request.
begin()
{
    given "{topics: ([range(20) | {key: \"$1\\(.)\", value: {partitions: {\"0\": {end: 0}}}}] | from_entries)}"
    inject '{request: "delete", times: 1, then: {brokers: {"*": {frozen: true}}}}'
    inject "$2"
    forget_requests
    : >"$scratch/answer.log"
    delete_all "$1" 20 >"$scratch/result" &
    deleting=$!
}
is_waiting() { warns 'of 20 topics deleted. Waiting for current data: '; }
has_reported_thrice() { [ "$(grep -c ': 0 of 20 topics deleted' "$scratch/answer.log")" -ge 3 ]; }
catch_up() { no_faults && given '{brokers: {"*": {frozen: false}}}'; }

begin a '{request: "delete", delay: 1}'
ok 'a deletion waits for brokers that lag, and says so' poll is_waiting
catch_up
wait "$deleting"
is '... and then goes on to its end' "$(<"$scratch/result")" '0 20'

begin b '{request: "delete", executed: true, drop: true, times: 1}'
poll has_reported_thrice
catch_up
wait "$deleting"
is 'it also waits until they show the outcome of a request without an answer' "$(<"$scratch/result")" '0 20'

begin c '{request: "delete", delay: 1}'
poll is_waiting
leap_clocks 61
wait "$deleting"
sent=$(requests delete)
is 'it ends if the brokers never catch up' "$(<"$scratch/result")" "5 $sent"
ok '... and has the count of the rest' warns "run the command with: --expect-count $((20 - sent))"
catch_up
ok '... which the events have too' grep -q "delete-topics: $((20 - sent)) topics refused or not sent" <(alone events)
is 'that count deletes the rest' "$(delete_all c $((20 - sent)))" "0 $((20 - sent))"

# goes_on REQUEST ARGUMENT...: the caches stop at the first of several requests, until the command waits.
goes_on()
{
    inject "{request: \"$1\", times: 1, then: {brokers: {\"*\": {frozen: true}}}}"
    inject "{request: \"$1\", delay: 2}"
    forget_requests
    alone "${@:2}" "${profile[@]}" --topic 'd.*' --operate --execute >"$scratch/answer.log" 2>&1 &
    local changing=$!
    ok "$2 waits for brokers that lag" poll warns 'Waiting for current data: '
    catch_up
    wait "$changing"
    is '... and then goes on to its end' "$? $(grep -cE '^d[0-9]+ .* (set|elected)' "$scratch/answer.log")" '0 1501'
}
given '{topics: ([range(1501) | {key: "d\(.)", value: {partitions: {"0": {replicas: [1, 2], leader: 2}}}}] | from_entries)}'
given '{topic_defaults: {note: ""}}'
goes_on alter-configs configs --add-config note=z --expect-count 1501
goes_on elect elect
done_testing
