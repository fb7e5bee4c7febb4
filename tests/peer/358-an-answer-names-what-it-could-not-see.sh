#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# A login can't see a topic, and a leader under min ISR hides its newest records.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_with '{
    kraft: true,
    apis: {versions: [0, 4]},
    brokers: {"1": {}, "2": {}},
    topic_defaults: {"cleanup.policy": "delete", "retention.ms": "-1"},
    topics: {old: {configs: {"min.insync.replicas": "2"}, partitions: {"0": {replicas: [1, 2], idle_seconds: 10368000}}}}
}'
old_topics() { answer_of '[.items[].topic]' topics --older-than 90d; }

is 'a wait that has seen everything has no warning' "$(answer_of .warnings wait --until healthy)" '0 []'
given '{topics: {hidden: {listed: false, partitions: {"0": {replicas: [1, 2], isr: [1]}}}}}'
is 'a wait that has not says so, as status does' "$(answer_of '.warnings[] | test("^healthy.*listed topics only")' wait --until healthy)" '0 true'
given '{topics: {hidden: null}}'

is 'a topic with old records is old' "$(old_topics)" '0 ["old"]'
given '{topics: {old: {partitions: {"0": {isr: [1]}}}}}'
is '... but not under min ISR, where new records stay above the high watermark' "$(old_topics)" '5 []'
alone delete --topic old >"$scratch/answer.log" 2>&1
ok "... and a deletion can't tell whether it gets writes" warns "Can't tell whether this topic receives writes: old-0: .*min ISR"
done_testing
