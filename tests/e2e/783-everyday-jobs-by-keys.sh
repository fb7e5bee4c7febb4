#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The jobs of a normal week by keys, each in a new console, with the number of keys that it takes.
# $1 is the Kafka version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

version=${1:-2.8.2}
if [[ $version == 2.* ]]; then
    kafka_up "$version" 4
    connect=(--zookeeper "$KAFOPS_ZK")
else
    kraft_up "$version" 4
    connect=(--bootstrap-server "$KAFOPS_BOOTSTRAP")
fi
printf '%s\n' 'hot 2 @1,3' 'orders 6 @2,1' | sandbox make
sandbox fill hot 200000 >/dev/null
sandbox fill orders 1200000 >/dev/null

items() { "$KAFOPS" "${@:2}" "${connect[@]}" --json 2>/dev/null | jq -r "[.items[] | $1] | join(\" \")"; }
prints() { [ "$(items "${@:2}")" = "$1" ]; } # TEXT FILTER ARG...
console() {
    console_start KAFOPS_VIEW=overview --operate "${connect[@]}"
    wait_text ' 4/4 brokers ' && wait_text -E 'Log dirs +8( |$)' && wait_text HEALTHY
}
finishes_within() { # JOB KEYS
    confirm_run
    ok "$1 takes $(keys_pressed) keys" test "$(keys_pressed)" -le "$2"
    ok '... and the run finishes' wait_text 'u undo'
}
with_throttle() { wait_text '[Plan]' && keys c Tab; }

console
keys 7 Right Right Right Down Down Space Enter && wait_text '[Plan]' && keys c
finishes_within 'taking the leaders off broker 2' 11
ok '... so that broker 1 leads' poll prints '1 1 1 1 1 1' .leader describe --topic orders
# The console's broker can be a moment behind the run. The page then opens without a change to
# confirm, and reaching that field takes one more key.
keys u
finishes_within '... and giving them back' 15
ok '... so that broker 2 leads again' poll prints '2 2 2 2 2 2' .leader describe --topic orders

console
keys 6 s b g Enter Space Space Space R Enter && with_throttle
ok 'the plan has the selected replicas' screen_has '3 partitions change'
finishes_within 'moving three replicas off a disk of broker 1' 15

console
keys 7 Enter && with_throttle
finishes_within 'balancing the cluster' 8
ok '... and fills the empty broker' poll prints true 'select(.broker == 4) | .replicas > 0' brokers

console
keys 7 Right Right Down Down Space Down Down Space Down h Tab Enter && with_throttle
finishes_within 'moving a topic' 18
ok '... on brokers 2 and 4' poll prints '2,4 2,4' '.replicas | sort | join(",")' describe --topic hot
done_testing
