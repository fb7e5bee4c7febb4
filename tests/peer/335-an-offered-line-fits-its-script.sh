#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Runs the lines that kafops offers for Kafka's tools, inside the pipelines of a script.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
cd "$scratch" || exit

mkdir bin
ln -s "$KAFOPS" bin/kafops
script() { isolated PATH="$scratch/bin:$PATH" bash -o pipefail -c "$1" </dev/null 2>script.log; }

# offer ARG...: sets $line to the line that kafops offers.
offer()
{
    alone "$@" 2>answer.log
    line=$(sed -n 's/.* Write: //p' answer.log)
}
topics() { answer_of '[.items[].topic]' topics; }

brokers_up orders,tmp.a,tmp.b
state kraft movable groups

offer kafka-consumer-groups.sh --list
is 'the groups are only names' "$(script "$line")" "$(alone groups --json | jq -r '.items[].group')"
offer kafka-consumer-groups.sh --list --state Stable
ok '... and a dropped filter is named' warns 'no --state'
for group in 'CORP\jobs' 'a (b, "c"*'; do
    given "{groups: {$(jq -n --arg name "$group" '$name'): {offsets: {orders: {\"0\": 40}}}}}"
    offer kafka-consumer-groups.sh --describe --group "$group"
    is "the group $group is no pattern" "$(script "$line --json | jq -r '.items[].group'")" "$group"
done
state kraft movable

offer bin/kafka-topics.sh --list
list=$line
is 'the topics are only names' "$(script "$list")" $'orders\ntmp.a\ntmp.b'
is '... for grep and xargs' "$(script "$list | grep '^tmp' | xargs")" 'tmp.a tmp.b'
ok '... and the message says what the pipe hides' warns pipefail
offer topics --list --json
is 'a typed format stays' "$(script "$line | jq '.items | length'")" 3

offer kafka-topics --describe --under-replicated-partitions
is 'a healthy cluster has no line to count' "$(script "$line | wc -l")" 0
offer kafka-topics --describe --topic orders
ok 'other columns are announced' warns 'columns differ'

echo '{"version":1,"topics":[{"topic":"orders"}]}' >topics.json
offer kafka-reassign-partitions.sh --generate --topics-to-move-json-file topics.json --broker-list 2,3
script "$line | tail -n 1 >plan.json"
is 'the last line of --generate is the plan' "$(jq -c '.partitions[].replicas | sort' plan.json)" '[2,3]'
ok '... and the message says what is missing' warns 'no current assignment'

verify=(kafka-reassign-partitions --verify --preserve-throttles --reassignment-json-file plan.json)
offer "${verify[@]}"
ok '--verify names its exit status' warns 'exit status is 4'
is '... which is 5 before the run' "$(script "$line >/dev/null"; echo $?)" 5
offer kafka-reassign-partitions --cancel --reassignment-json-file plan.json
ok '--cancel says that it is a preview' warns 'add --operate --execute'
offer kafka-reassign-partitions --execute --reassignment-json-file plan.json --timeout 20000
ok 'the timeout stays in milliseconds' warns '--timeout 20000ms'
ok '--execute names its guards' warns 'add --operate --expect-partitions N'
is '... and is refused without them' "$(script "$line"; echo $?)" 2
ok '... and runs the plan with them' script "$line --operate --expect-partitions 1 >/dev/null"
offer "${verify[@]}"
ok '... so that --verify succeeds' script "$line >/dev/null"

is 'elect names a partition that the topic lacks' \
    "$(answer_of '.warnings' elect --topic orders --partition 0,77)" '1 ["these topics have no partition 77"]'
offer kafka-leader-election.sh --election-type preferred --topic orders --partition 0
is 'an election gets its partition' "$(script "$line --json | jq -c '[.items[] | [.topic, .partition]]'")" '[["orders",0]]'
offer kafka-leader-election.sh --election-type PREFERRED --all-topic-partitions
is '... or all partitions' "$(script "$line --json | jq '.items | length'")" 3
offer kafka-leader-election.sh --election-type unclean --all-topic-partitions
ok 'an unclean election leads to a rescue' warns 'use kafops rescue'
offer kafka-log-dirs.sh --describe --broker-list 2 --topic-list orders,tmp.a
is 'log dirs get their brokers and topics' \
    "$(script "$line --json | jq -c '[.items[] | [.broker, .topic]]'")" '[[2,"orders"],[2,"tmp.a"]]'
offer kafka-reassign-partitions --execute --reassignment-json-file plan.json --throttle -1
ok 'the throttle -1 is none' warns 'Write: .*--throttle none'
offer kafka-reassign-partitions --execute --reassignment-json-file plan.json --disallow-replication-factor-change
ok 'an option that kafops lacks gets a sentence' warns 'kafops has no --disallow-replication-factor-change'
offer kafka-consumer-groups --reset-offsets --group g1 --group g2 --all-topics --to-earliest
ok 'two groups are not joined into one name' warns 'one group at a time'
offer kafka-consumer-groups --describe --group g1 --timeout 15000
ok "the groups' timeout stays in milliseconds too" warns '--timeout 15000ms'
offer kafka-consumer-groups --delete --group a.b
ok 'the deletion of a group keeps its exact name' warns 'Write: kafops delete .*--group a.b( |$)'

offer kafka-topics --delete --topic "$(printf 'topic-%d,' {1..60})tmp.a"
is 'a line that is too long is not offered in part' "$line" ''
offer kafka-topics --alter --topic orders --partitions 3
ok '--alter says that it is a preview' warns 'add --operate --execute'
offer kafka-topics --delete --if-exists --topic NAME
ok '--if-exists is not dropped in silence' warns 'no --if-exists.*exit status is 1'
is '... and the message is true' "$(script "$line"; echo $?)" 1
ok '--delete names its guards' warns 'add --operate --execute --expect-count N'
script "$list | grep '^tmp' | xargs -I NAME $line >/dev/null"
is '... and deletes nothing without them' "$(topics)" '0 ["orders","tmp.a","tmp.b"]'
deletion="$list | grep '^tmp' | xargs -I NAME $line --operate --execute --expect-count 1 --wait"
script "$deletion >/dev/null"
ok "... and a large share still needs the cluster's name" grep -q 'Add --expect-cluster' script.log
script "$deletion --expect-cluster scripted >/dev/null"
is '... and with all guards, the listed topics are deleted' "$(topics)" '0 ["orders"]'
done_testing
