#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_up 450

is 'a healthy cluster has no under-replicated topic' "$(answer_of .items topics --under-replicated-partitions)" '0 []'
is '... and that needs no topic config' "$(topics_read)" ''
state shrunk
is "a topic's own min ISR counts" \
    "$(answer_of '[.items[] | .topic, .under_min_isr]' topics --under-replicated-partitions)" '0 ["t1",1]'
is '... and only the printed topic is read' "$(topics_read)" t1

forget_requests
is 'a filter on overrides is decided' "$(answer_of '[.items[].overrides]' topics --topics-with-overrides)" \
    '0 [{"min.insync.replicas":"2"}]'
is '... by reading each topic once, 200 at a time' "$(topics_read | wc -w) $(requests configs)" '450 3'

forget_requests
alone brokers >/dev/null
is 'the list of brokers needs no topic config' "$(topics_read)" ''

forget_requests
state healthy
console_start --bootstrap-server "$address"
wait_text '450 topics'
typed ':topic t0' && keys Enter
ok 'a console fills in the other topics' poll grep -q ' t20\b' "$scratch/requests"
is '... in small batches' "$(awk '$2 == "configs" && NF > 2 + 100' "$scratch/requests")" ''
state retention
ok '... and reads the topic on view again' wait_text 'retention.ms 7200000'
# Until the controller is connected, any broker may give Metadata.
poll has_requests reassignments 2
forget_requests
poll has_requests 'metadata all' 2
is 'Metadata of all topics comes from one broker' "$(grep 'metadata all' "$scratch/requests" | sort -u)" '1 metadata all'

state rate
console_start --bootstrap-server "$address" --view brokers
wait_text -E '^> +1 '
keys Enter
ok "a broker's own rate is its override" wait_text 'follower.replication.throttled.rate 5000'
state hidden-rate
console_start --bootstrap-server "$address" --view brokers
wait_text -E '^> +1 '
keys Enter
ok '... and a hidden rate is unknown' wait_text 'overrides unknown: the broker hides'
ok '... and has no value' screen_lacks 'throttled.rate'
typed ':throttles' && keys Enter
ok 'a hidden default rate is not called invalid' wait_text 'the brokers hide the value'
done_testing
