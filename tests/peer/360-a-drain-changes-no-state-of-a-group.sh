#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# From Kafka 4.1 on, each move between racks raises the epoch of the groups that read the topic.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

# shellcheck disable=SC2016  # jq's variables
brokers_with '
    def twelve(value): [range(12) | {(tostring): value}] | add;
    def group($type; $first): {
        type: $type,
        offsets: {orders: (twelve(100) + {"0": $first})},
        members: {m: {partitions: {orders: [range(12)]}}}
    };
    {
        kraft: true,
        groups_as_in: "4.2",
        brokers: {"1": {rack: "a"}, "2": {rack: "b"}, "3": {rack: "c"}},
        topics: {
            __consumer_offsets: {partitions: {"0": {}}},
            __share_group_state: {partitions: {"0": {}}},
            orders: {partitions: twelve({replicas: [1, 3]})}
        },
        groups: ([("classic", "consumer", "share", "streams")
            | {"healthy-\(.)": group(.; 100), "stuck-\(.)": group(.; 40)}] | add)
    }'
leaping_clocks

# in_rounds PATCH: from now on, each of 24 rounds begins with this patch, in which $round counts from 0.
in_rounds()
{
    no_faults
    given "{faults: ([range(24) as \$round | {\"$(wc -l <"$scratch/data").\(\$round)\":
        {request: \"groups\", broker: 1, after: \$round, times: 1, then: ($1)}}] | add)}"
}

# drain FROM TO: each partition gets its new replica in one round, and loses the old replica in the next.
drain()
{
    in_rounds "{topics: {orders: {partitions: {(\$round / 2 | floor | tostring): (if \$round % 2 == 0
        then {replicas: [1, $2, $1], adding: [$2], removing: [$1]}
        else {replicas: [1, $2], adding: [], removing: []} end)}}}}"
}

# A group whose commit interval is unknown is stuck after 3 minutes.
readonly sample=(--sample 220s --timeout 10m)
findings() { answer_of '[.items[].findings[] | select(.kind | startswith("group")) | .text]' status --group "$1" "${sample[@]}"; }

drain 3 2
is 'groups of each type keep their states through a drain' \
    "$(answer_of '.items[] | "\(.group) \(.type) \(.kafka_state) \(.state)"' groups "${sample[@]}")" \
    '0 "stuck-classic classic Stable stuck"
"stuck-consumer consumer Reconciling stuck"
"stuck-share share Stable stuck"
"stuck-streams streams Reconciling stuck"
"healthy-classic classic Stable ok"
"healthy-consumer consumer Reconciling ok"
"healthy-share share Stable ok"
"healthy-streams streams Reconciling ok"'

drain 2 3
is '... and status reports only the stuck groups' "$(findings '.*-(consumer|share)')" \
    '1 ["group stuck: stuck-consumer, stuck-share"]'

# shellcheck disable=SC2016  # jq's variable
in_rounds '{groups: {"healthy-consumer": {members: {"*": null, "m\($round)": {partitions: {orders: [range(12)]}}}}}}'
given '{groups: {"healthy-streams": {reconciles: true}, "stuck-streams": {reconciles: true}}}'
is 'members that keep changing are a rebalance, and so is a reconciliation that does not end' \
    "$(answer_of '[.items[] | select(.state == "rebalancing").group]' groups --sample 60s --timeout 10m)" \
    '0 ["healthy-consumer","healthy-streams","stuck-streams"]'
is '... which hides no stuck partition from status' "$(findings '.*-streams')" \
    '1 ["group stuck: stuck-streams (rebalancing)"]'
done_testing
