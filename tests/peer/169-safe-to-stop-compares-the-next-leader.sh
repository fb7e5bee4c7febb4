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
# with_printed ARG...: the verdict with the options that kafops prints for these arguments.
with_printed()
{
    local options
    options=$(alone safe-to-stop "$@" | sed -n 's/^\(If you\|To accept\) .*, use //p')
    echo "$options: $(eval "verdict $1 $options")"
}
# cure: runs the command that kafops prints for a stop of broker 1. Prints its exit status and the planned replicas.
cure()
{
    run_shown "$(alone safe-to-stop 1 | sed -n 's/^To keep the records, [^:]*: //p') --json"
    echo "$? $(jq -c '[.items[].target_replicas]' "$scratch/answer.log")"
}
readonly unknown='5 "unknown"' safe='0 "safe"' loses='3 "never data-loss"' unreachable='3 "never no-listener"'

is 'brokers that are alike are safe, without a query for offsets' "$(verdict 1) $(requests offsets)" "$safe 0"
inject '{request: "offsets", fail: 29}'
is '... so they need no right to read offsets' "$(verdict 1)" "$safe"
no_faults
is 'a mistyped check is wrong usage' "$(answer_of . safe-to-stop 1 --accept unchecked:setings)" '2 '
ok '... and the answer has the values' warns 'no value "unchecked:setings". Write unchecked:settings'
for item in clip listener:TSL; do
    ok "--accept $item, which matches nothing, is named" prints "\"$item\" matches no topic" 1 --accept "clips,$item"
done
verdict 1 --accept clips,listener:TLS,unchecked:offsets >/dev/null
is '... unlike names that exist' "$(jq -c .warnings "$scratch/answer.log")" '[]'

setting 2 log.retention.bytes=1000000
is 'a next leader that keeps fewer bytes is not safe' "$(verdict 1 --wait --for 1m)" "$loses"
ok '... with the amount, the cause and the option' \
    warns 'about 500 of 600 records.*log.retention.bytes=1000000.*--accept-data-loss'
ok '... and the cure' prints 'kafops plan .*--demote 2 --topic clips$' 1
is '... which works as printed' "$(cure)" '0 [[1,3,2]]'
clips '{replicas: [1, 2]}'
is '... also if it must replace the only other replica' "$(cure)" '0 [[1,3]]'
clips '{replicas: [1, 2, 3]}'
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
is 'a loss that the login may not count is not safe' "$(verdict 1 --wait --for 1m)" "$loses"
ok '... and has its size' warns 'Retention on broker 2 can delete up to 4.8 MiB'
is '... and is no missing check' "$(verdict 1 --accept unchecked:offsets)" "$loses"
is '... and the printed option continues' "$(with_printed 1)" "--accept-data-loss: $safe"
no_faults
setting 2 log.retention.hours=1
inject '{request: "offsets", fail: 29}'
is 'a shorter time is a loss too, if the login may not count it' "$(verdict 1 --wait --for 1m)" "$loses"
no_faults
inject '{request: "offsets", fail: 6}'
is '... but a failed count is worth waiting for' "$(verdict 1)" '3 "wait data-loss"'
is '... and the printed option continues' "$(with_printed 1)" "--accept-data-loss: $safe"
no_faults
clips '{withholds_end: true}'
is '... and it is not safe between two rounds' "$(verdict 1 --wait --for 4s)" '4 "wait data-loss"'
clips '{withholds_end: false}'
inject '{broker: 2, drop: true}'
is 'an unreachable replica that may lead next is unknown' "$(verdict 1)" "$unknown"
ok '... and is named' warns 'broker 2 are unknown: it doesn.t answer, and leads next'
no_faults
setting 2 log.retention.bytes=1000000
inject '{request: "offsets", hold: true}'
is 'offsets that are still to come are not safe' "$(verdict 1 --timeout 2s)" '5 "unknown"'
no_faults
given '{kraft: true, topics: {clips: {configs: {"min.insync.replicas": "1"}}}}'
inject '{request: "settings", broker: 2, fail: 31}'
is 'a login that may not read settings gets no verdict, and --wait returns' "$(verdict 1 --wait --for 1m)" "$unknown"
ok '... with the right' warns 'settings of broker 2 are unknown: .*DESCRIBE_CONFIGS on the cluster'
for option in --accept-data-loss '--accept=.*' --accept=unchecked:offsets; do
    is "... and $option doesn't skip the check" "$(verdict 1 "$option")" "$unknown"
done
is '... but the printed option does' "$(with_printed 1)" "--accept unchecked:settings: $safe"
ok '... and the answer says so' warns 'because of --accept unchecked:settings'
is '... and a follower needs no settings' "$(verdict 3)" "$safe"
no_faults
inject '{request: "settings", broker: 3, fail: 31}'
given '{topics: {clips: {partitions: {"1": {replicas: [1, 3, 2]}}}}}'
is 'that option accepts no known loss' "$(verdict 1 --accept unchecked:settings)" "$loses"
is '... so kafops prints both' "$(with_printed 1)" "--accept-data-loss --accept unchecked:settings: $safe"
given '{topics: {clips: {partitions: {"1": null}}}}'
no_faults
inject '{request: "configs", subject: "clips", fail: 29}'
is "an unreadable topic config doesn't hide a shorter retention" "$(verdict 1 --accept unchecked:settings)" "$loses"
no_faults
given '{kraft: false}'

setting 2 log.retention.minutes=4
is 'a next leader that keeps records for less time is not safe' "$(verdict 1)" "$loses"
for policy in compact compact,delete; do
    setting 2 log.cleanup.policy=$policy
    is "nor is a next leader with the policy $policy" "$(verdict 1 --wait --for 1m)" "$loses"
done
is '... and the printed option continues' "$(with_printed 1)" "--accept-data-loss: $safe"
given '{topics: {clips: {configs: {"cleanup.policy": "delete"}}}}'
is '... but a topic with its own policy is safe' "$(verdict 1)" "$safe"
given '{topics: {clips: {configs: {"*": null}}}}'
for difference in log.retention.hours=1 message.max.bytes=1000; do
    setting 2 "$difference"
    is "$difference deletes no record" "$(verdict 1)" "$safe"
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
is 'a smaller replica is unknown if the login may not read offsets' "$(verdict 1 --wait --for 1m)" "$unknown"
ok '... and the answer names the right' warns 'smaller replica of topic clips.*needs DESCRIBE on the topic'
is "... and --accept-data-loss doesn't skip the check" "$(verdict 1 --accept-data-loss)" "$unknown"
is '... but the printed option does' "$(with_printed 1)" "--accept unchecked:offsets: $safe"
no_faults
is '... which accepts no loss that the offsets show' "$(verdict 1 --accept unchecked:offsets)" "$loses"
inject '{request: "offsets", broker: 2, fail: 6}'
is "the follower's own failure is unknown too" "$(verdict 1)" "$unknown"
no_faults
inject '{request: "dirs", broker: 2, fail: 31}'
is 'so are unknown sizes' "$(verdict 1 --wait --for 1m)" "$unknown"
ok '... with the broker and the right' warns 'log dirs of broker 2 are unknown: .*DESCRIBE on the cluster'
is '... and the printed option continues' "$(with_printed 1)" "--accept unchecked:log-dirs: $safe"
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
ok '... and its cure names the cluster' screen_has "$address --demote 2"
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
