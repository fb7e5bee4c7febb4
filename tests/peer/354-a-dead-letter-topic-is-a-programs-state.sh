#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Only its config shows that share groups write their rejected records to a topic.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

old_topics() { answer_of '[.items[].topic] | join(" ")' topics --older-than 90d; }
warned() { answer_of '[.items[] | select(any(.findings[]; .kind == "program-state")).topic]' "$@" | cut -c3-; }

brokers_with 'def old: {partitions: {"0": {idle_seconds: 34560000}, "1": {idle_seconds: 34560000}}};
def enabled(value): old + {configs: {"errors.deadletterqueue.group.enable": value}};
{
    kraft: true,
    brokers: {"1": {}},
    topic_defaults: {"cleanup.policy": "delete", "retention.ms": "-1"},
    topics: {"dlq.jobs": enabled("true"), "dlq.unused": enabled("false"), plain: old, rejected: enabled("TRUE")}
}'
is 'a dead-letter topic is never old, whatever its name' "$(old_topics)" '0 "dlq.unused plain"'
is 'a deletion warns of it' "$(warned delete --topic '.*' --timeout 3s)" '["dlq.jobs","rejected"]'
ok '... and says what Kafka does without it' warns 'Kafka drops each further rejected record'
is 'a shorter retention warns too' "$(warned configs --topic 'plain,rejected' --add-config retention.ms=1h)" '["rejected"]'

console_start --bootstrap-server "$address" --view topics
wait_text rejected
keys '/newest>90d' Enter
ok "the console's search leaves it out" wait_text -E '2 of 4 topics *($|[^, ])'
terminals_stop

inject '{request: "configs", fail: 29}'
is "without the configs, Kafka's prefix keeps a topic out" "$(old_topics)" '5 "plain rejected"'
done_testing
