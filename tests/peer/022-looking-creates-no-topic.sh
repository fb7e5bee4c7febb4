#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

# These brokers have the Metadata of Kafka 2.7 and older. Above 500 partitions, kafops compares a sample.
brokers_with 'def topic(n): {partitions: ([range(n) | {key: tostring, value: {replicas: [1, 2]}}] | from_entries)};
    {apis: {metadata: [0, 7]}, brokers: {"1": {}, "2": {}, "3": {}},
     topics: {__consumer_offsets: topic(3), __transaction_state: topic(3), clicks: topic(200), orders: topic(400)}}'

is 'the cluster is healthy' "$(answer_of '.items[].status' status)" '0 "ok"'
ok '... which other brokers confirm for some topics' has_requests 'metadata named' 1
is '... but not for an internal topic' "$(requests may-create)" 0

forget_requests
alone delete --topic '__consumer_offsets,clicks' >/dev/null 2>&1
is 'the dry run of a deletion names no internal topic' "$(requests may-create)" 0

forget_requests
console_start --bootstrap-server "$address"
wait_text __consumer_offsets
poll has_requests 'metadata named' 4
is 'a console that shows internal topics does not name them' "$(requests may-create)" 0
given '{topics: {__consumer_offsets: {partitions: {"0": {isr: [1], epoch: 1}}}}}'
ok '... and still sees their faults' wait_text -E '__consumer_offsets .*under'
terminals_stop

given '{brokers: {"1": {sees: {topics: {__consumer_offsets: {partitions: {"0": {isr: [1, 2], epoch: 0}}}}}}}}'
is "the controller's old cache hides no fault of an internal topic" \
    "$(address=127.0.0.1:$(xargs <"$scratch/ports" | cut -d" " -f2) answer_of '.items[].status' status)" '1 "warning"'
is '... and no request names that topic' "$(requests may-create)" 0
done_testing
