#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

# unusual STATE ARG...: prints the exit status, and the partitions of describe that aren't ok.
unusual()
{
    state "$1"
    forget_requests
    answer_of '[.items[] | select(.state != "ok") | .topic, .state]' describe "${@:2}"
}
n_read() { topics_read | wc -w; }

brokers_up 450

for mode in kafka-3.7 'kafka-3.7 kraft'; do
    is "$mode: a full ISR is ok whatever the min ISR is" "$(unusual "$mode few-replicas")" '0 []'
    is '... so only the first config is read' "$(topics_read)" t0
    is '... with one Metadata request, and one for the settings of each broker' \
        "$(requests metadata) $(requests settings)" '1 2'
    is 'a short ISR is judged by its config' "$(unusual "$mode shrunk")" '0 ["t1","under-min"]'
    is '... which is read too' "$(topics_read | xargs -n 1 | sort | xargs)" 't0 t1'
    is 'a filter on the min ISR finds the topic' \
        "$(state "$mode few-replicas"; answer_of '[.items[].topic]' describe --under-min-isr-partitions)" '0 ["t0"]'
    is 'a login without the right gets an incomplete answer' "$(unusual "$mode forbid-configs")" '5 []'
    ok '... whose warning counts all topics' warns 'config of t0 and 449 more'
    is '... each of which is requested once' "$(n_read)" 450
done

is 'before Kafka 3.7, a full ISR can be under the min ISR' "$(unusual few-replicas)" '0 ["t0","under-min"]'
is '... so each config is read once' "$(n_read)" 450

state kafka-3.7
forget_requests
answer_of . plan --broker-list 1,2 --topic 't1.' >/dev/null
is "Kafka's layout reads the configs of its topics once, in one request" \
    "$(requests configs) $(topics_read)" "1 $(echo t1{0..9})"
is '... and leaves no request in the note' "$(cat "$XDG_STATE_HOME/kafops/unanswered/scripted")" ''

is 'describe notices that ZooKeeper is down' "$(unusual 'kafka-3.7 zookeeper-down')" '5 []'
ok '... and says so' warns 'the data may be old'
done_testing
