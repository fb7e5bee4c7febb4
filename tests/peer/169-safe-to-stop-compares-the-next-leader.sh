#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_with '{
    brokers: {"1": {}, "2": {}, "3": {}},
    settings: ({"log.retention.hours": "168", "log.retention.bytes": "-1", "log.cleanup.policy": "delete",
        "log.retention.check.interval.ms": "1000", "min.insync.replicas": "1", "message.max.bytes": "1000000",
        "inter.broker.protocol.version": "2.8", "listeners": "PLAIN://:1,TLS://:2"} | map_values({value: .})),
    topics: {clips: {partitions: {"0": {replicas: [1, 2, 3], size: 6000000, end: 600}}}}
}'

# setting BROKER [KEY=VALUE]: replaces the broker's own settings.
setting()
{
    given "{brokers: {\"$1\": {settings: {\"*\": null}}}}"
    [ $# = 1 ] || given "{brokers: {\"$1\": {settings: {\"${2%%=*}\": {value: \"${2#*=}\", source: 4}}}}}"
}
clips() { given "{topics: {clips: {partitions: {\"0\": $1}}}}"; }
# verdict ARG...: prints the exit status, the verdict, and the effects that block the stop.
verdict()
{
    answer_of '[.verdict, (.items[] | select((.accepted or (.effect | test("moves|at-min"))) | not) | .effect)] | join(" ")' \
        safe-to-stop "$@"
}
prints() { grep -q -- "$1" <(alone safe-to-stop "${@:2}" 2>&1); }
readonly safe='0 "safe"' loses='3 "never data-loss"' unreachable='3 "never no-listener"'

is 'brokers that are alike are safe, without a query for offsets' "$(verdict 1) $(requests offsets)" "$safe 0"

setting 2 log.retention.bytes=1000000
is 'a next leader that keeps fewer bytes is not safe' "$(verdict 1 --wait)" "$loses"
ok '... with the amount, the cause and the option' \
    warns 'about 500 of 600 records.*log.retention.bytes=1000000.*--accept-data-loss'
ok '... and the cure' prints 'kafops plan --demote 2 --topic clips$' 1
is '--accept-data-loss continues' "$(verdict 1 --accept-data-loss)" "$safe"
is '... but --accept does not' "$(verdict 1 --accept clips)" "$loses"
is '... and it accepts no outage' "$(verdict 1,2,3 --accept-data-loss)" '3 "never offline"'
is 'a follower can stop' "$(verdict 3)" "$safe"
clips '{replicas: [1, 3, 2]}'
is 'so can the leader if another replica takes over' "$(verdict 1)" "$safe"
clips '{isr: [1, 2]}'
is '... which is worth waiting for' "$(verdict 1)" '3 "wait data-loss"'
clips '{replicas: [1, 2, 3], isr: null}'
inject '{request: "offsets", fail: 29}'
is 'a login that may not read offsets gets the earlier answer' "$(verdict 1)" "$safe"
ok '... with a note' warns 'Retention on broker 2 can delete up to'
no_faults
inject '{request: "offsets", fail: 6}'
is 'offsets that fail for another reason are not safe' "$(verdict 1)" '5 "unknown"'
ok '... and the answer says why' prints 'clips would lose records, because a query' 1
is '... unless the loss is accepted' "$(verdict 1 --accept-data-loss)" "$safe"
no_faults
clips '{withholds_end: true}'
is '... nor do they become safe between two rounds' "$(verdict 1 --wait --for 7s)" '5 "unknown"'
clips '{withholds_end: false}'
inject '{broker: 2, drop: true}'
ok 'an unreachable replica that may lead next is a note' prints 'Not checked: whether broker 2 keeps fewer' 1
no_faults
inject '{request: "offsets", hold: true}'
is 'offsets that are still to come are not safe' "$(verdict 1 --timeout 2s)" '5 "unknown"'
no_faults
given '{kraft: true, topics: {clips: {configs: {"min.insync.replicas": "1"}}}}'
inject '{request: "settings", broker: 2, fail: 31}'
is 'a login that may not read settings gets the earlier answer' "$(verdict 1)" "$safe"
ok '... with a note' warns 'Not checked: whether the brokers. defaults differ'
no_faults
given '{kraft: false}'

setting 2 log.retention.minutes=4
is 'a next leader that keeps records for less time is not safe' "$(verdict 1)" "$loses"
for difference in log.retention.hours=1 log.cleanup.policy=compact,delete message.max.bytes=1000; do
    setting 2 "$difference"
    is "$difference has no counted loss" "$(verdict 1)" "$safe"
    ok '... and is a note' warns "$difference, unlike broker 1"
done

setting 2
clips '{logs: {"2": {size: 1000000}}}'
is 'a follower that is only smaller is safe' "$(verdict 1)" "$safe"
clips '{logs: {"2": {start: 484}}}'
is 'a follower that has deleted under earlier settings is not' "$(verdict 1)" "$loses"
for config in '"cleanup.policy": "compact"' '"remote.storage.enable": "true"' '"retention.ms": "60000"' \
    '"retention.bytes": "1000000"'; do
    given "{topics: {clips: {configs: {$config}}}}"
    is "... unless the topic has $config" "$(verdict 1)" "$safe"
    given '{topics: {clips: {configs: {"*": null}}}}'
done

inject '{request: "offsets", fail: 29}'
is '... or the login may not read offsets' "$(verdict 1)" "$safe"
ok '... which is a note' warns 'Not checked: whether broker 2 has already deleted records'
no_faults
inject '{request: "offsets", broker: 2, fail: 6}'
is "the follower's own failure is not safe" "$(verdict 1)" '5 "unknown"'
no_faults
inject '{request: "dirs", broker: 2, fail: 31}'
is 'unknown sizes are a note' "$(verdict 1)" "$safe"
ok '... which names the broker' warns 'log dirs of broker 2 are unknown'
no_faults

clips '{logs: null}'
console_start --bootstrap-server "$address" --view brokers
wait_text '3 up'
keys g '!'
ok 'the console calls a whole replica safe' wait_text 'SAFE   You can stop'
inject '{request: "offsets", hold: true}'
clips '{logs: {"2": {size: 1000000, start: 484}}}'
ok '... and checks a smaller replica until it has the offsets' wait_text CHECKING
no_faults
ok '... and then counts the loss' wait_text 'Broker 2 has already deleted 484 of 600'
ok '... which is not safe' screen_has 'NEVER SAFE'
clips '{logs: null}'
keys q q q

setting 2 listeners=PLAIN://:1
is 'a next leader without the listener of most brokers is not safe' "$(verdict 1 --accept-data-loss)" "$unreachable"
ok '... and the answer has the option for its removal' prints 'removing the listener, use --accept .\?listener:TLS' 1
is '... which continues' "$(verdict 1 --accept listener:TLS)" "$safe"
is '... and accepts no other outage' "$(verdict 1,2,3 --accept listener:TLS)" '3 "never offline"'
setting 3 listeners=PLAIN://:1
is 'a listener that most brokers lack is safe' "$(verdict 1)" "$safe"
ok '... and is a note' warns 'Broker 2 lacks the listener TLS'
setting 3
given '{brokers: {"2": {listed: false}}}'
is 'a next leader without the listener of kafops is not safe either' "$(verdict 1)" "$unreachable"
done_testing
