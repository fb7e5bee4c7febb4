#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# A share group's start offset trails by its last batch, although the group has acknowledged that batch.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

# shellcheck disable=SC2016  # jq's variables
brokers_with '
    def group($offset): {type: "share", offsets: {jobs: {"0": $offset}}, last_batch: $offset};
    {
        kraft: true,
        groups_as_in: "4.2",
        brokers: {"1": {}},
        topic_defaults: {"retention.ms": "604800000", "retention.bytes": "-1", "cleanup.policy": "delete"},
        topics: {
            __consumer_offsets: {partitions: {"0": {}}},
            __share_group_state: {partitions: {"0": {}}},
            jobs: {partitions: {"0": {end: 300, idle_seconds: 3600}}}
        },
        groups: {finished: group(300), late: group(240)}
    }'
at() { answer_of "[.items[] | $1]" groups "${@:2}"; }

is 'the start offsets trail, and the lags leave out what is acknowledged' \
    "$(at '[.group, .committed, .lag]' --partitions)" '0 [["late",0,60],["finished",0,0]]'
is 'the age is that of the first record after the batch' \
    "$(at '.seconds_behind | . >= 3600 and . < 3800' --group late) $(at .seconds_behind --group finished)" '0 [true] 0 [0]'
next_of() { answer_of '.warnings[]' peek --group "$1" --topic jobs --partition 0; }
is 'peek finds no record for the group that has acknowledged all' "$(next_of finished)" \
    '0 "No record follows. The log ends at offset 300."'
is '... and looks for the next record of the other group' "$(next_of late | grep -c 'next record is unknown')" 1
is 'the forecast of a shorter retention counts no acknowledged record' \
    "$(answer_of '[.items[].readers[] | [.group, .lost_at_most]]' configs --topic jobs --add-config retention.ms=1s)" \
    '0 [["late",60]]'

given '{topics: {jobs: {partitions: {"0": {start: 300}}}}}'
is 'retention costs a group only the records that it has not acknowledged' \
    "$(at '[.group, .state, .lost]')" '0 [["late","losing-data",60],["finished","idle",0]]'
is '... so only that group is critical' \
    "$(answer_of .items[].status status --group finished) $(answer_of .items[].status status --group late)" '0 "ok" 2 "critical"'

# ---- Kafka 4.1 reports no lag ----

given '{groups_as_in: "4.1"}'
is 'without a lag, the loss is unknown' "$(at '[.group, .state, .lag, .lost]')" '0 [["finished",null,null,null],["late",null,null,null]]'
leaping_clocks
given '{topics: {jobs: {partitions: {"0": {start: 0}}}}, groups: {finished: {last_batch: 0}}}'
is '... and a stopped group is idle only if its start offset is the end' \
    "$(at '[.group, .state]' --sample 10s --timeout 10m)" '0 [["late",null],["finished","idle"]]'
given '{groups: {"*": {members: {m: {partitions: {jobs: [0]}}}}}}'
is '... and a running group is ok only then' "$(at '[.group, .state]' --sample 10s --timeout 10m)" '0 [["late",null],["finished","ok"]]'
is '... and status asks for no longer --sample' \
    "$(answer_of '.items[].findings[].text' status --group late --sample 10s --timeout 10m)" \
    '3 "group state unknown: late (Kafka reports no lag for jobs 0)"'
done_testing
