#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Runs have drained broker 1 and demoted broker 3. A drain of broker 2 must use one of them again.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
cd "$scratch" || exit

carry_out()
{
    must alone plan "$@" --output-file "$2.json"
    must alone reassign --reassignment-json-file "$2.json" --throttle none --operate --execute \
        --expect-partitions "$(jq '.partitions | length' "$2.json")"
}

brokers_with '{
    kraft: true, brokers: {"1": {}, "2": {}, "3": {}, "4": {}},
    topics: {t: {partitions: ([range(12) | {"\(.)": {replicas: [. % 4 + 1, (. + 1) % 4 + 1], size: 1000}}] | add)}}
}'
carry_out --drain 1
carry_out --demote 3

console_env+=(XDG_STATE_HOME="$XDG_STATE_HOME")
console_start 120x35 --bootstrap-server "$address" --operate --throttle 1MB
wait_text 'all in sync'
plan_drain 2
keys c
ok 'the page Start names the drain, with advice' screen_has -E 'off broker 1, and this plan puts 8 replicas there. To'
ok '... and the demotion, without advice that would fail' screen_has "can't avoid brokers 1, 3 together"
keys Escape x c
ok 'the number follows an edit' screen_has 'this plan puts 7 replicas there'
keys Escape u c
ok '... and its undo' screen_has 'this plan puts 8 replicas there'
done_testing
