#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_with '{
    brokers: {"1": {}, "2": {}, "3": {}},
    topics: {orders: {partitions: {"0": {replicas: [1, 2, 3]}}}}
}'
read -r -a servers < <(alone info --json |
    jq -r '[.items[] | select(.name | test("^broker_._address$")).value] | join(" ")')

# first N: puts broker N first in --bootstrap-server.
first() { address=$(printf '%s\n' "${servers[@]:$1-1}" "${servers[@]:0:$1-1}" | paste -sd,); }
# in_each_order COMMAND...: prints the different outputs.
in_each_order() { for n in 1 2 3; do first $n && "$@"; done | sort -u; }
isr() { answer_of '.items[].isr' describe; }
level() { answer_of '.items[].status' status; }
cause() { alone status 2>&1 | grep -o 'Broker .*\(down\|registered\|fenced\)'; }
listeners() { given "{brokers: {\"$1\": {settings: {\"advertised.listeners\": {value: \"$2\"}}}}}"; }

is 'a healthy cluster is OK in each order' "$(in_each_order level)" '0 "ok"'
given '{brokers: {"2": {cut_off: true}}}'
is 'a broker without ZooKeeper hides no fault' "$(in_each_order isr)" '0 [1,3]'
is '... and is named' "$(in_each_order cause)" 'Broker 2 (127.0.0.1) runs, but is not registered'
given '{brokers: {"2": {cut_off: false, up: false}}}'
is 'a stopped broker is only down' "$(cause)" 'Broker 2 is down'
first 1
inject '{request: "metadata", broker: 1, executed: true, times: 1, then: {brokers: {"2": {up: true}}}}'
is "a broker that returns during the reading isn't called unregistered" "$(cause | grep registered)" ''
no_faults
given '{brokers: {"2": {up: false}}}'
cause | diag
given '{brokers: {"1": {frozen: true}}}'
given '{brokers: {"2": {up: true}}}'
inject '{request: "metadata", broker: 3, delay: 0.5}'
# The host is known only if an answer that lists broker 2 has arrived by then.
is '... nor one that only a late answer lists' "$(cause | sed 's/ (127.0.0.1)//')" 'Broker 2 is down'
no_faults
given '{brokers: {"1": {frozen: false}, "2": {frozen: true}, "3": {up: false}}}'
is 'a dead broker in a frozen cache changes no exit status' "$(in_each_order answer_of '.items | length' topics)" '0 1'
given '{brokers: {"2": {frozen: false}, "3": {up: true}}}'

first 1
console_start --bootstrap-server "$address" --view overview
wait_text HEALTHY
given '{brokers: {"1": {cut_off: true}}, controller: 3}'
is 'a controller without ZooKeeper hides no fault' "$(in_each_order isr)" '0 [2,3]'
ok '... also in a console' wait_text 'runs, but is not registered'
given '{brokers: {"1": {cut_off: false}}}'
wait_text HEALTHY

given '{brokers: {"3": {frozen: true}}, topics: {orders: {partitions: {"0": {isr: [1, 3]}}}}}'
is "two brokers outvote the controller's frozen cache" "$(in_each_order level)" '1 "warning"'
ok '... also in a console' wait_text '1 under-replicated'
keys q
given '{brokers: {"3": {frozen: false}}, topics: {orders: {partitions: {"0": {isr: null}}}}}'

given '{brokers: {"1": {frozen: true}, "2": {frozen: true}}, topics: {orders: {partitions: {"0": {isr: [1, 3]}}}}}'
is 'two frozen caches hide no fault that the controller shows' "$(in_each_order level)" '1 "warning"'
given '{brokers: {"*": {frozen: false}}, topics: {orders: {partitions: {"0": {isr: null}}},
    wide: {partitions: ([range(600) | {key: tostring, value: {replicas: [1, 2]}}] | from_entries)}}}'
given '{brokers: {"3": {frozen: true}}, topics: {wide: {partitions: {"0": {isr: [1]}}}}}'
first 1
is "a fault in the first answer outlasts the controller's frozen cache" "$(level)" '1 "warning"'
given '{brokers: {"3": {frozen: false}}, topics: {wide: null}}'

kinds() { answer_of '[.items[].findings[].kind]' status; }
listeners '*' 'PLAIN://:1'
listeners 2 'PLAIN://:1,SSL://:2'
is 'a listener of a few brokers is a minor finding' "$(kinds)" '0 ["listeners-differ"]'
listeners 3 'PLAIN://:1,SSL://:2'
is 'a leader without the listener of most brokers is a warning' "$(kinds)" '1 ["listener-missing"]'
ok '... that names both' warns 'broker 1 lacks the listener SSL'
listeners 1 'PLAIN://:1,SSL://:2'
is 'equal listeners are no finding' "$(kinds)" '0 []'

given '{brokers: {"2": {listed: false}},
    topics: {led: {partitions: {"0": {replicas: [2], leader: -1}}}}}'
level >/dev/null
ok "an in-sync broker that Metadata omits isn't called down" warns 'broker 2 lacks the listener'
alone rescue --topic led >"$scratch/answer.log" 2>&1
ok '... and gets no rescue' warns 'nothing is lost'
given '{brokers: {"2": {listed: true}}, topics: {led: null}, kraft: true}'

is 'a healthy KRaft cluster is OK' "$(level)" '0 "ok"'
given '{brokers: {"2": {frozen: true}}}'
given '{topics: {late: {partitions: {"0": {replicas: [1, 3], isr: [1]}}}}}'
first 2
has_warning() { [ "$(level)" = '1 "warning"' ]; }
ok 'a topic that only a frozen cache lacks gets no grace as a new one' poll has_warning
given '{brokers: {"2": {frozen: false}}, topics: {late: null}}'
given '{brokers: {"2": {cut_off: true}}}'
lacks_2() { [ "$(isr)" = '0 [1,3]' ]; }
ok 'a broker without controllers hides no fault, once it has missed some ticks' poll lacks_2
is '... and is named' "$(cause)" 'Broker 2 (127.0.0.1) runs, but is fenced'
done_testing
