#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Kafka's tool moves t-0 and t-1 to broker 3, and u-0 to another log dir of broker 1.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
cd "$scratch" || exit

readonly dir_rate=replica.alter.log.dirs.io.max.bytes.per.second follower=follower.replication.throttled
moving='{replicas: [3, 2], adding: [3], removing: [2], isr: [2], leader: 2}'
brokers_with "{kraft: true, ends_moves: false,
    brokers: {
        \"1\": {log_dirs: {\"/d\": \"share\", \"/e\": \"share\"}, settings: {\"$dir_rate\": {value: \"50000\", source: 2}}},
        \"2\": {}, \"3\": {settings: {\"$follower.rate\": {value: \"50000\", source: 2}}}},
    topics: {
        t: {partitions: {\"0\": $moving, \"1\": $moving, \"2\": {replicas: [2]}}, configs: {\"$follower.replicas\": \"0:3,1:3\"}},
        u: {partitions: {\"0\": {logs: {\"1\": {dir: \"/d\", future_dir: \"/e\"}}}}}}}"
jq -n '{version: 1, partitions: [{topic: "t", partition: (0, 1), replicas: [3]},
    {topic: "u", partition: 0, replicas: [1], log_dirs: ["/e"]}]}' >plan.json

repeat() { answer_of '[.items[].state]' reassign --reassignment-json-file plan.json "$@"; }
rates() { answer_of '[.items[] | select(.scope == "broker").value]' throttles; }
readonly copying='0 ["copying","copying","copying"]' execute=(--additional --operate --execute)

alone reassign --reassignment-json-file plan.json >answer.log 2>&1
ok 'without a rate, the refusal names the options' warns 'To change their throttle, add --additional'
is 'a dry run changes nothing' "$(repeat --additional --throttle 2MB) $(rates)" "$copying"' 0 ["50000","50000"]'
is "Kafka's line changes the rate between log dirs" \
    "$(repeat "${execute[@]}" --replica-alter-log-dirs-throttle 50MB) $(rates)" "$copying"' 0 ["50000000","50000"]'
is '... and that between brokers' \
    "$(repeat "${execute[@]}" --throttle 2MB --expect-partitions 3) $(rates)" "$copying"' 0 ["50000000","2000000"]'
is '... but not with the count of a larger plan' "$(repeat "${execute[@]}" --throttle 3MB --expect-partitions 9 | cut -c1)" 3
is '... and may be repeated' "$(repeat "${execute[@]}" --throttle 2MB)" "$copying"
is 'no move was sent' "$(requests 'reassign\b')" 0
is 'the journal has both changes' "$(alone journal | grep -c 'intent  *set-throttles')" 2

jq '.partitions += [{topic: "t", partition: 2, replicas: [1]}]' plan.json >more.json && mv more.json plan.json
is 'a plan with a new move still needs its count' "$(repeat "${execute[@]}" --throttle 3MB | cut -c1) $(rates)" '2 0 ["50000000","2000000"]'

given '{topics: {t: {configs: {"*": null}}}}'
is 'a rate without a list has no effect' "$(answer_of '[.items[] | select(.name == "3").no_effect]' throttles)" '0 [true]'
alone throttles >answer.log 2>&1
ok '... and the table says why' warns 'rates of broker 3 have no effect. Kafka throttles only the replicas that a topic lists'
done_testing
