#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_up 3
ok 'an empty list of deletions names no filter' \
    grep -q 'no deletion that kafops knows of' <(alone deletions 2>&1)

console_start --bootstrap-server "$address"
wait_text '3 topics'
keys 1
wait_text 'all up'
# The watch ends when its reader does.
mkfifo "$scratch/pipe"
cat "$scratch/pipe" >"$scratch/watch" &
at_exit "kill $! 2>/dev/null"
alone moves --watch >"$scratch/pipe" 2>"$scratch/watch.log" &
poll test -s "$scratch/watch"
is '--watch ends with 0 if its data is fresh' "$(answer_of .snapshot.complete moves --watch --for 0.2s)" '0 true'
alone moves --watch --for 5s >"$scratch/limited" 2>/dev/null &
limited=$!
poll test -s "$scratch/limited"

state dead
ok 'the overview calls no dead broker up' wait_text -E 'Brokers +\?/2 +no broker answers'
ok '--watch reports that its data is stale' poll grep -q 'the data may be old' "$scratch/watch.log"
wait "$limited"
is '... and ends with 5 if it is still stale after --for' $? 5
poll grep -q 'bootstrap server.*closed' "$scratch/console.log"
is 'brokers that have answered are not suspected of TLS' "$(grep -c TLS "$scratch/console.log")" 0

state empty-cache
ok 'an empty cache makes the console stale' wait_text 'brokers are still loading'
ok '... and removes no topic' screen_has -E 'Topics +3 '
is '... and makes a batch answer incomplete' "$(answer_of .complete topics)" '5 false'
state healthy
ok 'a filled cache ends that' poll screen_lacks STALE
ok '... also for --watch' poll grep -q 'up to date again' "$scratch/watch.log"

state forbid-metadata
answer_of . topics >/dev/null
ok 'replicas without any listed topic cause a warning' warns 'list no topics, but their log dirs hold 6 replicas'
answer_of . describe >/dev/null
ok '... and so does an empty list without the log dirs' warns 'list no topics\.'
done_testing
