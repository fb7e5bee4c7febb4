#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

# in_home HOME ARG...: runs kafops as a container with this home would, and logs its output.
in_home()
{
    isolated env -u XDG_STATE_HOME HOME="$1" "$KAFOPS" "${@:2}" --bootstrap-server "$address" \
        </dev/null >"$scratch/answer.log" 2>&1
}
new_home() { mktemp -d "$scratch/home.XXXXXX"; }
# status_of ARG...: prints the exit status of a command with an empty home.
status_of() { in_home "$(new_home)" "$@"; echo $?; }
# looks HOME: runs the commands that only look, and prints their exit statuses.
looks()
{
    local command
    for command in status topics describe groups moves 'wait --until moved'; do
        # shellcheck disable=SC2086  # a command and its options
        in_home "$1" $command --timeout 3s
        echo $?
    done | xargs
}

brokers_with '{
    brokers: {"1": {}, "2": {}, "3": {}},
    settings: {"min.insync.replicas": {value: "2"}},
    topics: {
        orders: {partitions: {"0": {replicas: [1, 2, 3], end: 100}}, configs: {"min.insync.replicas": "3"}},
        scratch: {partitions: {"0": {replicas: [2]}}, configs: {"min.insync.replicas": "1"}}
    },
    groups: {billing: {offsets: {orders: {"0": 40}}}}
}'

inject '{request: "configs", hold: true}'
(in_home "$(new_home)" wait --until healthy --for 20s) &
waiting=$!
is 'commands in one new container answer while ZooKeeper is down' "$(looks "$(new_home)")" '0 0 0 0 0 0'
is '... and so they do without a home' "$(looks '')" '0 0 0 0 0 0'
is '... or with a home that takes no file' "$(looks /dev/null)" '0 0 0 0 0 0'
ok '... and so does a wait for health' wait "$waiting"
is '... and none sends a request that can block a broker' "$(requests configs)" 0

is 'a healthy cluster is OK, also with fewer replicas than the default min ISR' "$(status_of status --output nagios)" 0
ok '... and the line says what is not watched' warns '^KAFOPS OK - .*ZooKeeper not watched without a lasting state folder'
in_home "$(new_home)" status --output prometheus
ok '... and so does a gauge' warns '^kafops_zookeeper_watched\{.*\} 0$'

container=$(new_home)
in_home "$container" configs --topic orders --timeout 1s
is 'a command that needs configs still sends one request' "$(requests configs)" 1
sed -i -E '2s/ [0-9]+ / 1000 /' "$container/.local/state/kafops/unanswered/scripted"
in_home "$container" status --output nagios
is '... whose missing answer a later status reports' $? 3
is '... without another request' "$(requests configs)" 1
no_faults

given '{topics: {orders: {partitions: {"0": {isr: [1]}}}}}'
is "a partition under the brokers' min ISR is critical" "$(status_of status)" 2
given '{topics: {orders: {partitions: {"0": {isr: [1, 2]}}}}}'
is "one that may be under its topic's min ISR is a warning" "$(status_of status)" 1
is '... whatever the threshold is' "$(status_of status --warning under-replicated=10)" 1
is "... and a filter can't decide it" "$(status_of describe --under-min-isr-partitions --topic orders)" 5

monitor=$(new_home)
in_home "$monitor" status
touch -d '5 minutes ago' "$monitor/.local/state/kafops/first-use"
in_home "$monitor" status --output prometheus
is "a folder that has lasted five minutes gets the topic's min ISR" $? 2
ok '... and watches ZooKeeper' warns '^kafops_zookeeper_watched\{.*\} 1$'

laptop=$(new_home)
in_home "$laptop" topics
ok 'a new user reads how to get the configs at once' warns 'run kafops configs --topic NAME once'
in_home "$laptop" configs --topic scratch
in_home "$laptop" status
is '... and that works' $? 2

given '{topics: {orders: {partitions: {"0": {isr: [1, 2, 3]}}}}}'
inject '{request: "configs", hold: true}'
in_home "$monitor" status --timeout 1s
is 'a lasting folder notices that ZooKeeper is down' $? 3
done_testing
