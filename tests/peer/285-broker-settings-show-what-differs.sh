#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

readonly usual=(kraft movable drifted)
settings() { answer_of "$1" configs --broker "${@:2}"; }
# setting NAME BROKERS ARG...: prints the exit status, and "broker value source differs" of each item.
setting() { settings "[.items[] | select(.name == \"$1\") | del(.name) | map(tostring) | join(\" \")]" "${@:2}"; }
printed() { alone configs --broker "$@" >"$scratch/answer.log" 2>&1; echo $?; }
# recorded TEXT: counts the lines with TEXT in the log, the trace and its answers.
recorded()
{
    jq -r '., (.body64 | values | @base64d)' "$scratch/trace" | cat - "$scratch/debug" | grep -ac "$1"
}

brokers_up 2
state "${usual[@]}"
is 'differences come first, then what is set, then ids and paths' \
    "$(settings '[.items[].name] | join(" ")' 1)" \
    '0 "num.io.threads plugin.token replica.rate log.retention.ms sasl.jwks.url ssl.key.password broker.id log.dirs"'
is 'a default is listed if another broker differs' "$(setting num.io.threads 1)" '0 ["1 8 default true"]'
is 'each broker has its item' "$(setting num.io.threads all)" \
    '0 ["1 8 default true","3 8 default true","2 16 broker true"]'
is 'a setting that only one broker lists differs' "$(setting replica.rate 1,3)" '0 ["1 null default true","3 5 broker true"]'
is 'another source is no difference' "$(setting log.retention.ms 1,2)" '0 ["1 7200000 cluster false","2 7200000 broker false"]'
is '... nor is a path' "$(setting log.dirs 2)" '0 ["2 /data/2 static false"]'
is '--all adds the defaults' "$(setting min.insync.replicas 1 --all)" '0 ["1 1 default false"]'
is 'hidden values are not called the same' "$(setting ssl.key.password 1)" '0 ["1 (hidden) static null"]'
is 'a login in a URL is hidden too' "$(setting sasl.jwks.url 1)" '0 ["1 (hidden) static null"]'
is 'TSV has the same items' "$(alone configs --broker 2 --output tsv | head -2 | xargs)" \
    'broker name value source differs 2 num.io.threads 16 broker true'
printed 1 >/dev/null
is 'the table begins with the answer' "$(head -1 "$scratch/answer.log")" \
    "3 settings differ between the 3 brokers. kafops can't compare 2 hidden values."
ok '... and names the other value' warns '^1 +num.io.threads +8 +default +yes: broker 2 has 16$'

for fault in 'down-2:the broker is down' 'dead-2:.*closed' 'paused-2:.*answer' 'forbid-2:.*DESCRIBE_CONFIGS'; do
    state "${usual[@]}" "${fault%%:*}"
    is "${fault%%:*}: the broker is not called the same" "$(setting num.io.threads all --all --timeout 2)" \
        '5 ["1 8 default null","3 8 default null"]'
    ok '... and a warning says why' warns "The settings of broker 2 are unknown: ${fault#*:}"
done
is 'the other brokers still differ' "$(setting replica.rate 3)" '5 ["3 5 broker true"]'
state "${usual[@]}"
is 'an unknown id fails' "$(settings '[.complete, .warnings[]]' 1,9)" \
    '1 [false,"The cluster lists no broker 9. See kafops brokers."]'

forget_requests
is 'wrong options are refused' "$(printed 1,x) $(printed 1 --topic t0) $(printed 1 --undo 1)" '2 2 2'
is 'a change is refused' "$(printed 1,2 --add-config 'log.retention.ms=1h,a=[b,c]' --delete-config d --operate --execute)" 2
ok "... with Kafka's command, which knows no units" grep -qF "kafka-configs --bootstrap-server $address --alter \
--entity-type brokers --entity-name 2 --add-config 'a=[b,c],log.retention.ms=3600000' --delete-config d" "$scratch/answer.log"
ok '... and the warning of a shorter retention' warns 'log.retention.ms: Kafka can delete records'
printed all --delete-config min.insync.replicas >/dev/null
ok '... or of any change of min ISR' warns "If a partition is offline, don't run this command"
printed all --add-config ssl.key.password=hunter2 >/dev/null
ok '... and repeats no password' warns "--entity-default --add-config '?ssl.key.password=SECRET"
is '... and no broker gets a request' "$(wc -l <"$scratch/requests")" 0

console_start 80x24 --bootstrap-server "$address" --record "$scratch/trace" --log-file "$scratch/debug"
keys 3
wait_text '3 brokers'
keys a
ok 'the menu has the key' screen_has -E 'show settings +c'
keys Escape
poll has_requests settings 3
is 'a console reads all settings only while they are on view' "$(requests all-keys)" 0
keys g c
ok 'c shows the answer first' wait_text 'Broker 1: 3 settings differ between the 3 brokers  '
ok '... and the other value' screen_has -E '^> num.io.threads +8 +default +yes: broker 2 has 16'
keys Enter
ok 'Enter shows the whole value of each broker' screen_has -E 'VALUE +16$'
keys q c
ok 'another c shows all brokers' screen_has -E 'num.io.threads +2 +16 +broker +yes'
state "${usual[@]}" down-2 shrunk
ok 'a broker that stops is named' wait_text 'The settings of broker 2 are unknown'
ok '... and its last answer no longer counts' screen_has -E 'log.retention.ms +1,3 .* unknown'
keys C-c
ended_with 130
ok 'the trace has the settings' test "$(recorded ssl.key.password)" -gt 0
is '... but trace and log have no secret' "$(recorded hunter2)" 0
console_start 80x24 replay "$scratch/trace" --speed 100
wait_text 'brokers'
keys 3 : && answer 'settings 3'
ok 'a replay shows the settings' wait_text -E 'sasl.jwks.url +\(hidden\) +static'
is "a setting's name is a usage error" "$(printed 2 log.retention)" 2
ok '... that says how to find the setting' warns 'broker ID --all \| grep NAME'
done_testing
