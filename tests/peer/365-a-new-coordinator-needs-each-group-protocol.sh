#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# A plan, an election and a stop can each make broker 2 the coordinator.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

readonly key=group.coordinator.rebalance.protocols
brokers_with "{
    kraft: true,
    groups_as_in: \"4.2\",
    brokers: {\"1\": {}, \"2\": {}},
    settings: {\"$key\": {value: \"classic,consumer,streams\"}},
    topics: ({__consumer_offsets: 0, orders: 0} | map_values({partitions: {\"0\": {replicas: [2, 1], leader: 1}}})),
    groups: {billing: {type: \"consumer\", members: {m: {partitions: {orders: [0]}}}}}
}"

protocols_of_2() { given "{brokers: {\"2\": {settings: {\"$key\": {value: \"$1\", source: 4}}}}}"; }
# names_key ARG...: prints whether the answer of the command names the setting.
names_key() { answer_of "tostring | contains(\"$key\")" "$@" | cut -d' ' -f2; }
# warnings_for TOPIC: of a plan and of an election.
warnings_for() { echo "$(names_key plan --topic "$1" --demote 1) $(names_key elect --topic "$1")"; }

protocols_of_2 classic
is 'a plan and an election warn of a coordinator with only the classic protocol' "$(warnings_for __consumer_offsets)" 'true true'
ok '... and say what it does' warns 'refuses the members of groups with the missing protocol'
is '... and so does safe-to-stop' "$(names_key safe-to-stop 1)" true
is 'the leader of another topic needs no protocol' "$(warnings_for orders)" 'false false'

protocols_of_2 classic,consumer
is 'a coordinator without streams groups gets the warning too' "$(warnings_for __consumer_offsets)" 'true true'
protocols_of_2 streams,share,consumer,classic
is 'the same protocols in another order get none' "$(warnings_for __consumer_offsets) $(names_key safe-to-stop 1)" 'false false false'
done_testing
