#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_with '{kraft: true, brokers: {"1": {}, "2": {}},
    topics: ({"orders.v2": 0, ordersXv2: 0, "tmp-1": 0, "logs_a": 0}
        | map_values({partitions: {"0": {replicas: [1, 2], leader: 2}}, configs: {"retention.ms": "1000000"}})),
    groups: {billing: {offsets: {"orders.v2": {"0": 40}, ordersXv2: {"0": 40}}}}}'
selected() { answer_of '[.items[].topic] | unique' "$@"; }
raise=(configs --add-config retention.ms=2000000)
reset=(reset-offsets --group billing --to-earliest)

is 'a reset takes only the named topic' "$(selected "${reset[@]}" --topic orders.v2)" '0 ["orders.v2"]'
is '... and so does the list of configs' "$(selected configs --topic orders.v2)" '0 ["orders.v2"]'
is '... and a change of configs' "$(selected "${raise[@]}" --topic orders.v2)" '0 ["orders.v2"]'
is '... and add-partitions' "$(selected add-partitions --total 2 --topic orders.v2)" '0 ["orders.v2"]'
is '... and elect' "$(selected elect --topic orders.v2)" '0 ["orders.v2"]'
is 'a name in a list is exact too' \
    "$(selected "${raise[@]}" --topic 'tmp-[0-9|], orders.v2')" '0 ["orders.v2","tmp-1"]'
is 'a pattern still selects all its topics' \
    "$(selected "${reset[@]}" --topic 'orders.v.')" '0 ["orders.v2","ordersXv2"]'
is '... also inside a group' "$(selected "${raise[@]}" --topic '(a|orders.v2|b)')" '0 ["orders.v2","ordersXv2"]'
is "... and a text that is no topic's name is a pattern" "$(selected "${raise[@]}" --topic logs.a)" '0 ["logs_a"]'
is "delete keeps Kafka's patterns" "$(selected delete --topic orders.v2)" '0 ["orders.v2","ordersXv2"]'
is 'the reset is sent for the named topic' \
    "$(selected "${reset[@]}" --topic orders.v2 --operate --execute --expect-partitions 1)" '0 ["orders.v2"]'
is '... and the other topic keeps its offset' "$(answer_of '[.items[].committed]' groups --partitions)" '0 [0,40]'
done_testing
