#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Kafka-compatible services lack APIs and versions that Apache Kafka has, and report in their own way.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_up orders,other,zones

state movable groups configurable lack-alter
is 'a preview refuses a change whose API is missing' \
    "$(answer_of '.items[].error' configs --topic orders --add-config segment.bytes=2000000)" '3 "unsupported"'
alone configs --topic orders --add-config segment.bytes=2000000 >"$scratch/answer.log" 2>&1
ok '... and names the API' warns "don't support IncrementalAlterConfigs"

state movable groups lack-remove
is 'so does the preview of a removal of offsets' \
    "$(answer_of '.items[].error' reset-offsets --group billing --topic orders --delete-offsets)" '3 "cannot-remove"'

state groups commit-6
is 'a reset works if OffsetCommit starts at version 6' \
    "$(answer_of '.items[].action' reset-offsets --group billing --topic orders --to-offset 55 \
        --operate --execute --expect-partitions 1)" '0 "reset"'
ok '... and warns that it can set no expiry' warns 'may expire as early'

state redpanda
console_start --bootstrap-server "$address" --operate --view topics
wait_text ' HEALTHY '
wait_text -E 'orders .* 2\.0 KiB'
ok "a Redpanda cluster's name is the start of its own id" screen_has ' 5f3a9c '
keys D
wait_text '2 warnings'
answer orders
answer redpan
ok "the console refuses the start that all Redpanda ids share" screen_has "redpan isn't"
keys C-u
answer 5f3a9c
ok '... and takes the name' poll has_requests delete 1
is 'a command refuses the shared start too' "$(delete other --expect-cluster redpan | cut -c1)" 3
is '... and takes the name' "$(delete other --expect-cluster 5f3a9c | cut -c1)" 0

keys 2
state redpanda down-2
is "a dead broker isn't in sync, although Redpanda says so" \
    "$(answer_of '[.items[].isr]' describe --under-replicated-partitions | cut -c3-)" '[[1]]'
ok '... also in an open console' wait_text -E 'zones .* under'
state redpanda
ok '... until the broker returns' wait_text -E 'zones .* ok'
state down-2
is "Kafka's own ISR stays as reported" "$(answer_of '[.items[].isr]' describe | cut -c3-)" '[[1,2]]'
done_testing
