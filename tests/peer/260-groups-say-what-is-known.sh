#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_up orders,other
is 'brokers that list no groups leave the answer incomplete' "$(answer_of .items groups)" '5 []'

state groups
is 'one look has lag and time, and the states that need no second look' \
    "$(answer_of '.items[] | [.group, .state, .members, .lag, .lost]' groups)" \
    '0 ["audit",null,1,0,0]
["billing",null,0,60,0]'
is 'the time lag is the age of the next record' \
    "$(answer_of '.items[].seconds_behind | . > 50 and . < 70' groups --group billing)" '0 true'
is 'a partition has its offsets and its member' \
    "$(answer_of '.items[] | [.topic, .partition, .committed, .log_start, .end, .client_id]' groups --group audit --partitions)" \
    '0 ["orders",0,100,10,100,"audit"]'
is 'a topic without readers has no item' "$(answer_of .items groups --topic other)" '0 []'
is 'a pattern that matches no group fails' "$(answer_of .items groups --group nope)" '1 []'

forget_requests
alone topics >/dev/null
alone status >/dev/null
is 'other commands query no group' "$(requests groups)" 0

state groups
is 'an exact name may have any letter' "$(answer_of .warnings groups --group é)" '1 ["no group matches é"]'
state groups offset-error
is 'an offset with an error is not "no commit"' "$(answer_of '[.items[].lag]' groups)" '5 [null,null]'
state groups forbid-settings
is 'lag needs no right on the cluster' "$(answer_of '[.items[].lag]' groups)" '0 [0,60]'
state groups loading
is 'a loading coordinator makes the answer incomplete' "$(answer_of .items groups)" '5 []'
ok '... and is named' warns 'broker 1: the coordinator is loading'
state groups loading hide-offsets
is '... also if the brokers hide __consumer_offsets' "$(answer_of .items groups)" '5 []'
state groups forbid-groups
is 'without rights, an empty list is incomplete' "$(answer_of .items groups)" '5 []'
ok '... and says why' warns 'no permission'

state groups odd-group
is 'status exits as before without --group' "$(answer_of .items[].status status)" '0 "ok"'
is 'a group that loses data is critical' "$(answer_of '[.items[].findings[].kind]' status --group '(?s)a".*')" \
    '2 ["group-losing-data"]'
is '... also with --max-behind' "$(answer_of .items[].status status --group '(?s)a".*' --max-behind 1h)" '2 "critical"'
is 'an unknown state makes the status unknown' "$(answer_of .items[].status status --group audit)" '3 "unknown"'
ok '... and names --sample' warns '--sample'
is 'a hostile name is one line of TSV' "$(alone groups --partitions --output tsv 2>/dev/null | wc -l)" 4
is '... and has no escape byte in a table' "$(alone groups --partitions 2>&1 | grep -c $'\e')" 0
ok '... and is one label for Prometheus' \
    grep -qE '^kafops_group_lag\{cluster="scripted",group="a\\"b\\\\c.*",topic="orders"\} 90$' \
    <(alone status --group '(?s).*' --output prometheus)

state groups late-groups
answer_at_once
is 'each of many groups gets an age' "$(answer_of '[.items[].seconds_behind | numbers] | length' groups)" '0 602'
delay_answers
state groups undated
answer_of . groups >/dev/null
ok '... or a warning says why not' warns 'the time behind of 1 group is unknown: timestamps are missing'
is 'an unknown age makes the status unknown' "$(answer_of .items[].status status --group billing --max-behind 1h)" '3 "unknown"'

state groups
is '--max-behind judges by age, in one look' \
    "$(answer_of '[.items[].findings[].kind]' status --group billing --max-behind 30s)" '1 ["group-behind"]'
is '... and accepts a group without members' "$(answer_of .items[].status status --group '.*' --max-behind 2m)" '0 "ok"'
answer_of . status --group billing >/dev/null
ok 'without earlier commits, status names the time and the right' warns 'use --sample 3m, because .* needs READ'

state groups
is 'wait ends with 4 while a group has lag' \
    "$(answer_of '.items | length' wait --until caught-up --group billing --for 1s)" '4 1'
is '... and with 1 if no group matches' "$(answer_of '.items | length' wait --until caught-up --group nope)" '1 1'
state groups one-left
is 'without READ, a last offset counts as a marker' "$(answer_of .items[].reached wait --until caught-up --group billing)" '0 true'
ok '... with a warning' warns "can't tell whether a record is there: this login needs READ"
state groups caught-up forbid-members
is 'wait ends with 4 while a group that may read the topic is unreadable' \
    "$(answer_of '.items | length' wait --until caught-up --group billing --topic orders --for 1s)" '4 1'
state groups caught-up
is '... and with 0 when it has caught up' "$(answer_of '.items | length' wait --until caught-up --group billing)" '0 1'
answer_of . wait --until caught-up --group billing,typo >/dev/null
ok '... and names a listed group that is missing' warns 'no group matches typo'

state groups odd-group
console_start --bootstrap-server "$address" --view groups --record "$scratch/groups.trace"
ok 'the console lists the worst group first' wait_text -E '^> a"b.*losing-data'
keys Enter
ok 'its page says what was lost' wait_text '5 records deleted unread from orders 0'
ok '... and why the past is unknown' wait_text 'this login needs READ on'
keys 1
ok 'the overview counts it, and the cluster stays healthy' wait_text -E 'Groups in trouble +1'
ok 'line 1 keeps the group and the clock' grep -qE '1 group.* [0-9]{2}:[0-9]{2}:[0-9]{2}' <(screen | head -n 1)
keys 2 /orders Enter Enter
ok "a topic's page names its readers" wait_text -E 'Readers \(r\): a"b'
keys r
ok 'r lists them' screen_has 'Readers of orders: 3 groups'
keys : quit Enter
ended_with 0
is 'the history has the alarm' \
    "$(answer_of '.items[] | select(.event == "group-state-changed") | .after' events)" '0 "losing-data"'
console_start replay "$scratch/groups.trace" --view groups
ok 'a replay shows the groups' wait_text -E '^> a"b.*losing-data'
keys : quit Enter

state groups hide-others all-stopped caught-up
console_start --bootstrap-server "$address" --view groups
wait_text -E 'billing +idle'
keys 1
ok 'the overview gives no whole count of groups that rights hide' screen_has -E 'Groups in trouble +0?\?'
keys : quit Enter

state groups all-stopped caught-up
console_start --bootstrap-server "$address" --view groups
wait_text -E 'billing +idle'
state groups all-stopped caught-up loading
keys Enter q
ok 'a group that cannot be read has an age in place of its state' wait_text -E 'billing +[0-9]+s old'
keys : quit Enter

state groups all-stopped offsets-lost
forget_requests
console_start --bootstrap-server "$address" --view groups
poll has_requests offsets 1
state groups all-stopped
ok 'the lag appears after a connection was lost in a round' wait_text -E 'billing +[^ ]+ .* 60 '
keys : quit Enter

state groups invented
is 'invented partitions of a member are limited' \
    "$(answer_of '.items | length' groups --group audit --partitions)" '5 1000'

state groups many-groups
answer_at_once
console_start --bootstrap-server "$address" --view groups
ok 'of 50,000 groups, the console follows a stated number' wait_text 'follows 5,000 groups'
done_testing
