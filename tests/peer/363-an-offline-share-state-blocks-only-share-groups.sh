#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The states of groups and brokers while __share_group_state is offline, also if another broker has a fault.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

data=$(<"$top_srcdir/tests/peer/share-groups.jq")
brokers_with "$data"
findings='[.items[].findings[] | select(.kind | test("broker|group-stuck")) | .text] | join("; ")'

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
given '{brokers: {"2": {up: true}}, share_retry_seconds: null}'

# ---- faults that begin after the groups with unread records have become stuck ----

leaping_clocks
readonly sample=(--sample 210s --timeout 10m)

# status_after PATCH: broker 2 stops in round 21, together with this change.
status_after()
{
    inject "{request: \"groups\", broker: 1, after: 20, times: 1, then: ({brokers: {\"2\": {up: false}}} * $1)}"
    answer_of "$findings" status --group '.*' "${sample[@]}"
    no_faults
    given '{brokers: {"*": {up: true, cut_off: false}}}'
}

given '{brokers: {"4": {}}}'
is 'a stuck classic group stays stuck, and a paused broker is reported, like one that is cut off' \
    "$(status_after '{faults: {pause: {broker: 3, hold: true}}, brokers: {"4": {cut_off: true}}}')" \
    "2 \"2 brokers down; broker 3 doesn't answer; group stuck: queue (blocked by the cluster), stuck\""

# Without the right to describe this topic, kafops can't know that it is offline.
hide_state() { inject '{request: "metadata", subject: "__share_group_state", fail: 29}'; }

hide_state
is 'a request that hangs makes no broker silent' "$(status_after '{}')" '2 "1 broker down; group stuck: stuck"'
ok '... and leaves the share groups unknown' warns 'group state unknown: queue, stopped .its coordinator is waiting'

hide_state
is 'a late answer with the offset -1 ends no alarm' \
    "$(status_after '{share_retry_seconds: 0.05}')" '2 "1 broker down; group stuck: queue, stuck"'
ok '... and makes no stopped group idle' warns 'group state unknown: stopped .Kafka reports no lag for mails 0'
done_testing
