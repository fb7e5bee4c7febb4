#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

rescue() { answer_of '.items[] | [.leader, .action]' rescue --topic "$@"; }

incident tiered
rescue solo >/dev/null
ok 'the price of an empty start begins with the remote segments' warns 'warning: Kafka will ERASE all remote.*Copy them'
rescue orders >/dev/null
ok '... and an election erases none' eval '! warns ERASE'
ok '... but may leave lost records there' warns 'Remote storage may still hold'
state tiered late-configs
console_start --bootstrap-server "$address" --operate --view overview
wait_text polled # a check from before the first whole reading would change
wait_text 'Broker 1'
keys : rescue Enter
wait_text -E 'solo .*recreate'
keys End Enter X
ok 'the last line before the question names the remote data' wait_text 'Kafka may ERASE the remote data'
state tiered
ok 'a config that arrives late is shown before anything is sent' wait_text 'CHANGED since'
keys Enter
ok '... and makes that line certain' wait_text 'Kafka ERASES the remote data'
keys Escape : quit Enter
ended_with 0
state tiered forbid-configs
rescue solo >/dev/null
ok 'a topic whose config is unknown may be tiered' warns 'If it is on, Kafka will ERASE'

state tiered remote-3 old-epoch
is 'a last batch in remote storage is ranked by its epoch' "$(rescue orders)" '0 [3,"would-elect"]'
state tiered remote-3 remote-down
is 'without remote storage, kafops does not choose' "$(rescue orders)" '3 [null,"refused"]'
ok '... and offers the choice' grep -q 'To choose by hand' <(alone rescue --topic orders 2>&1)
given '{topics: {__remote_log_metadata: {partitions: {"0": {replicas: [1, 2], isr: [1]}}}}}'
ok 'an offline index of remote storage is named, with its price' \
    grep -q '__remote_log_metadata is offline.*any tiered topic' <(alone rescue --topic orders 2>&1)
rescue __remote_log_metadata >/dev/null
ok '... which its own rescue repeats' warns 'any tiered topic'
state tiered
rescue orders >/dev/null
ok '... and a rescue that is possible names it too' warns '__remote_log_metadata is offline too'
given '{topics: {__remote_log_metadata: {partitions: {"0": {isr: [2]}}}}}'
rescue orders >/dev/null
ok '... unless it has a leader' eval '! warns __remote_log_metadata'
state tiered remote-3
inject '{request: "fetch", broker: 3, fail: 9}'
ok 'a broker that has not loaded the index needs time' grep -q 'every 5 minutes' <(alone rescue --topic orders 2>&1)

incident cordoned-1 hold-1
execute=(orders --operate --execute --accept-data-loss --expect-partitions 1)
alone rescue --topic "${execute[@]}" >/dev/null 2>&1 &
poll has_requests 'change order' 1
pkill -KILL -f -- "rescue .* $address\$"
wait $!
state cordoned-1
alone rescue --topic "${execute[@]}" >"$scratch/answer.log" 2>&1
is 'a rescue that was killed continues without the broker that Kafka refuses' $? 0
is '... and keeps that list' "$(changes)" 'order orders=3,2; order orders=3,2; elect orders=3'
ok '... and advises the old factor' warns '--replication-factor 3'
ok '... which stays a duty' grep -q 'Replicas are missing in orders-0' <(alone status 2>&1)

incident odd-group
reset=$(alone rescue --topic orders --operate --execute --accept-data-loss --expect-partitions 1 2>&1 |
    grep -o 'kafops reset-offsets.*')
state odd-group grown
run_shown "$reset"
ok 'the printed reset works for a group that is named like an option' has_requests 'change commit orders=200' 1
done_testing
