#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Kafka-compatible services lack APIs and versions that Apache Kafka has, and report in their own way.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_up orders,other

state movable groups configurable lack-alter
is 'a preview refuses a change whose API is missing' \
    "$(answer_of '.items[].error' configs --topic orders --add-config segment.bytes=2000000)" '3 "unsupported"'
alone configs --topic orders --add-config segment.bytes=2000000 >"$scratch/answer.log" 2>&1
ok '... and names the API' warns "don't support IncrementalAlterConfigs"

state groups commit-6
is 'a reset works if OffsetCommit starts at version 6' \
    "$(answer_of '.items[].action' reset-offsets --group billing --topic orders --to-offset 55 \
        --operate --execute --expect-partitions 1)" '0 "reset"'
ok '... and warns that it can set no expiry' warns 'may expire as early'
done_testing
