#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# A partition without a leader and a group that reads it are two known facts, so no sample is needed.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_with '{
    kraft: true,
    brokers: {"1": {}, "2": {}},
    topics: {__consumer_offsets: {partitions: {"0": {}}}, orders: {partitions: {"0": {}, "1": {replicas: [2]}}}},
    groups: {billing: {offsets: {orders: {"0": 100, "1": 100}}, members: {m: {partitions: {orders: [0, 1]}}}}}
}'
console_start 80x24 --bootstrap-server "$address" --view topics
poll has_requests commits 1
given '{brokers: {"2": {up: false}}}'
# In this view, the next regular round would come after a minute.
WAIT=40 ok 'a console that shows no groups reports the blocked group' wait_text '1 group'
terminals_stop

is 'one reading shows the group as blocked' "$(answer_of '.items[] | [.group, .state]' groups | cut -c3-)" '["billing","blocked"]'
done_testing
