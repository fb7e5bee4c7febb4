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

is 'a full ISR is ok whatever the min ISR is' "$(unusual 'kafka-3.7 few-replicas')" '0 []'
is '... so only the first config is read' "$(topics_read)" t0
is '... with one request for Metadata and one for the settings at each broker' \
    "$(requests metadata) $(requests settings)" '2 2'
is '... and needs the right to read it' "$(unusual 'kafka-3.7 forbid-configs')" '5 []'

is 'on KRaft, a full ISR is ok too' "$(unusual 'kafka-3.7 kraft few-replicas')" '0 []'
is '... without any config or setting' "$(requests metadata) $(requests settings) $(n_read)" '1 0 0'
is '... but an unreachable broker is reported' "$(unusual 'kafka-3.7 kraft dead-2')" '5 []'
is '... and older brokers are queried' "$(unusual 'kraft few-replicas') $(requests settings)" '0 ["t0","under-min"] 2'

declare -A read_in=([kafka-3.7]='t0 t1' ['kafka-3.7 kraft']=t1)
for mode in kafka-3.7 'kafka-3.7 kraft'; do
    is "$mode: a short ISR is judged by its config" "$(unusual "$mode shrunk")" '0 ["t1","under-min"]'
    is '... which is read, with the settings' \
        "$(topics_read | xargs -n 1 | sort | xargs) $(requests settings)" "${read_in[$mode]} 2"
    is 'a filter on the min ISR finds the topic' \
        "$(state "$mode few-replicas"; answer_of '[.items[].topic]' describe --under-min-isr-partitions)" '0 ["t0"]'
    is 'a login without the right gets an incomplete answer' "$(unusual "$mode shrunk forbid-configs" | cut -c1)" 5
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
