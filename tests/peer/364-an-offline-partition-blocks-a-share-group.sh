#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# For a share group's lag, the coordinator queries each leader. Without a leader, it answers with an error.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_with "$(<"$top_srcdir/tests/peer/share-groups.jq")"
state_of() { answer_of '.items[] | [.state, .why]' groups --group "$1"; }

given '{topics: {mails: {partitions: {"0": {replicas: [3]}}}}, brokers: {"3": {up: false}}}'
is "another topic's offline partition blocks no share group" "$(state_of queue)" '0 [null,null]'
is 'a stopped group has the cause, but no alarm' "$(state_of stopped)" '5 [null,"one of its partitions has no leader"]'

given '{topics: {jobs: {partitions: {"0": {replicas: [3]}}}}}'
is 'a running share group is blocked at once' "$(state_of queue)" '5 ["blocked","jobs 0: no leader"]'
given '{groups_as_in: "4.1"}'
is '... also on Kafka 4.1, which reports no such error' "$(state_of queue)" '5 ["blocked","jobs 0: no leader"]'
done_testing
