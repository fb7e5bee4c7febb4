#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The states of groups and brokers while __share_group_state is offline, also if another broker has a fault.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

data=$(<"$top_srcdir/tests/peer/share-groups.jq")
brokers_with "$data"
# A leap of the clock can make any broker slow.
findings='[.items[].findings[] | select(.kind | test("broker(?!-slow)|group-stuck")).text] | join("; ")'

given '{brokers: {"2": {up: false}}}'
inject '{broker: 3, delay: 0.2}'
is 'the share group is blocked at once, and a slow broker is not called silent' \
    "$(answer_of "$findings" status --group '.*' --timeout 1m)" '2 "1 broker down; group stuck: queue (blocked by the cluster)"'
no_faults

given "{topics: {__share_group_state: {partitions: {\"1\": {}}}}, groups: ($data | .groups.queue | {q1: ., q2: .})}"
given '{share_retry_seconds: 0.05}'
is 'only a group whose own part of the state is offline is blocked' \
    "$(answer_of '[.items[] | [.group, .state, .lag]]' groups --group 'q[12]')" '5 [["q1","blocked",null],["q2",null,60]]'
given '{topics: {__share_group_state: {partitions: {"1": null}}}, groups: {q1: null, q2: null}}'
given '{share_retry_seconds: null}'

given '{topics: {__share_group_state: {configs: {"min.insync.replicas": "2"}, partitions: {"0": {replicas: [3, 2]}}}}}'
inject '{request: "share-offsets", hold: true}'
is 'a share group without an answer is also blocked if its state is under min ISR' \
    "$(answer_of "$findings" status --group queue --timeout 1m)" '2 "1 broker down; group stuck: queue (blocked by the cluster)"'
no_faults
given '{topics: {__share_group_state: {configs: null, partitions: {"0": {replicas: [2]}}}}}'

# ---- faults that begin after the groups with unread records have become stuck ----

leaping_clocks

# status_after PATCH: prints the findings of a status whose round 21 begins with this change.
status_after()
{
    inject "{request: \"groups\", broker: 1, after: 20, times: 1, then: $1}"
    answer_of "$findings" status --group '.*' --sample 210s --timeout 10m | cut -d' ' -f2-
    no_faults
}

given '{brokers: {"4": {cut_off: true}}}'
is 'a stuck classic group stays stuck, and a paused broker is reported, like one that is cut off' \
    "$(status_after '{faults: {pause: {broker: 3, hold: true}}}')" \
    "\"2 brokers down; broker 3 doesn't answer; group stuck: queue (blocked by the cluster), stuck\""
given '{brokers: {"2": {up: true}, "4": null}}'

# Without the right to describe this topic, kafops can't know that it is offline.
hide_state() { inject '{request: "metadata", subject: "__share_group_state", fail: 29}'; }
state_led_by() { echo "{topics: {__share_group_state: {partitions: {\"0\": {leader: $1}}}}}"; }

hide_state
is 'a request that hangs makes no broker silent' "$(status_after "$(state_led_by -1)")" '"group stuck: stuck"'
ok '... and leaves the share groups unknown' warns 'group state unknown: queue, stopped .its coordinator is waiting'

hide_state
given "$(state_led_by 2) + {share_retry_seconds: 0.05}"
is 'a late answer with the offset -1 ends no alarm' "$(status_after "$(state_led_by -1)")" '"group stuck: queue, stuck"'
ok '... and makes no stopped group idle' warns 'group state unknown: stopped .Kafka reports no lag for mails 0'
done_testing
