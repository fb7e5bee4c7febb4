#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

memory=$XDG_STATE_HOME/kafops/memory/scripted.requests.json
strays='[.items[] | .topic, (.strays[] | .broker, .cause, .partitions, .size_bytes)]'
lacks() { ! grep -qiE -- "$1" "$scratch/answer.log"; }
plan_kinds()
{
    echo '{"version":1,"partitions":[{"topic":"t9","partition":0,"replicas":[1]}]}' >"$scratch/plan"
    alone plan --reassignment-json-file "$scratch/plan" --json >"$scratch/answer.log" 2>&1
}

brokers_up 30
state kraft kafka-3.7
is 'no deletion can be pending, so the list is complete' "$(answer_of '[.complete, .items]' deletions)" '0 [true,[]]'
is '--wait ends when the topic has left Metadata' \
    "$(answer_of '.items[] | [.state, .strays]' delete --operate --execute --expect-count 1 --topic t0 --wait)" '0 ["done",[]]'
is '... and nothing remains to be listed' "$(answer_of .items deletions)" '0 []'
is '... and the topic no longer matches' "$(delete t0 --wait)" '1 '
ok 'the journal says deleted' grep -q '1 deleted' <(isolated "$KAFOPS" journal)

state kraft kafka-3.7 down-2 deletion-disabled
is 'error 73 fails the deletion' "$(delete t1)" '1 "failed"'
ok '... and the answer names the controllers' warns 'true on every controller'
is '... and a refused deletion leaves no strays' "$(answer_of .items deletions)" '0 []'

state kraft down-2
is 'before Kafka 3.7, a dead broker keeps nothing' "$(answer_of "$strays" delete --topic t1)" '0 ["t1"]'
ok '... and blocks nothing' lacks 'stray-|-stray|wait|queue|in zookeeper|delete\.topic\.enable'
plan_kinds
ok '... also in a plan' lacks stray

state kraft kafka-3.7 down-2
plan_kinds
ok 'a plan that leaves a dead broker warns' warns 'Broker 2 is down, so 1 copy \(size unknown\) will stay'
is 'the dry run names the copies' "$(answer_of "$strays" delete --topic t1)" '0 ["t1",2,"broker-down",[0],null]'
alone delete --topic 't[12]' >"$scratch/answer.log" 2>&1
ok '... and sums them by broker' warns 'Broker 2 is down, so 2 copies \(size unknown\) will stay there as -stray'
is 'a dead broker does not hold up --wait' "$(delete t1 --wait)" '0 "requested"'
is 'the next process lists the strays' "$(answer_of "$strays" deletions)" '0 ["t1",2,"broker-down",[0],null]'
is '... from a file of version 3' "$(jq .kafops_memory "$memory")" 3

state kraft kafka-3.7
console_start --bootstrap-server "$address" --operate --view topics
wait_text -E '^. t2 .* 2(\.0)? ?K'
state kraft kafka-3.7 down-2
wait_text -E 'brokers!'
keys /
answer '"t29"'
wait_text -E '^> t29 '
keys D
ok 'the console knows the size that it saw' wait_text 'Broker 2 is down, so 1 copy (1.0 KiB)'
keys Enter
wait_appraised
answer t29
ok '... and lists its own strays and those of the command' wait_text '2 with stray folders'
wait_text -E '^> t(1|29) '

is '--dismiss needs a pattern' "$(answer_of . deletions --dismiss)" '2 '
alone deletions --dismiss --topic t2 >"$scratch/answer.log" 2>&1
ok '--dismiss says why it ignores a topic that exists' warns 'lists only deletions'
ok '... and gives no other hint' lacks 'whole name|may not describe|dismissed the'
is '--dismiss prints what it dismisses' "$(answer_of '[.items[].topic]' deletions --dismiss --topic t1)" '0 ["t1"]'
is '... and keeps the rest' "$(answer_of "$strays" deletions)" '0 ["t29",2,"broker-down",[0],1000]'
keys /
answer t29
wait_text -E '^> t29 '
keys Enter
ok 'the page says what to do' wait_text 'Start broker 2 first'
keys x
ok 'x dismisses the strays' wait_text 'Dismissed. kafops removed no folder'
is '... and the console does not write back what the command dismissed' "$(answer_of .items deletions)" '0 []'
terminals_stop

state kraft kafka-3.7 down-2 delete-hangs
is 'a request without an answer has an unknown outcome' "$(delete t5)" '5 "unknown"'
is '... and no strays yet' "$(answer_of '.items[] | [.state, .strays]' deletions)" '0 ["requested",[]]'
state kraft kafka-3.7 down-2
has_strays() { [ "$(answer_of "$strays" deletions)" = '0 ["t5",2,"broker-down",[0],null]' ]; }
ok '... until the controller executes it' poll has_strays
echo '{"kafops_memory":9}' >"$memory"
is 'a newer file of deletions makes the list incomplete' "$(answer_of .complete deletions)" '5 false'
echo '{' >"$memory"
is '... and so does a damaged one' "$(answer_of .complete deletions)" '5 false'
done_testing
