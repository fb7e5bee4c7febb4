#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# A deletion checks again for producers and running groups, before each of its requests.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_with '{kraft: true, brokers: {"1": {}}, topics: {__consumer_offsets: {partitions: {"0": {}}}}}'
printf '[profile p]\noperate = yes\nmany-topics = 100\nmany-percent = 100\ngroup-topics = 1\n' >"$scratch/config"
profile=(--config "$scratch/config" --cluster p)

create() { for name; do given "{topics: {\"$name\": {partitions: {\"0\": {idle_seconds: 3600}}}}}"; done; }
grown() { echo "{topics: {\"$1\": {partitions: {\"0\": {end: ${2:-101}}}}}}"; }
reader_of() { echo "{groups: {billing: {members: {m: {partitions: {\"$1\": [0]}}}}}}"; }
# remove COUNT PATTERN ARG...: prints the exit status and the actions.
remove() { forget_requests && answer_of '[.items[].action] | join(" ")' delete "${profile[@]}" --execute --expect-count "$1" --topic "${@:2}"; }

create idle
is 'an idle topic needs no option' "$(remove 1 idle)" '0 "requested"'

create a.1 b
given "$(reader_of a.1)"
is 'a running group refuses the whole deletion' "$(remove 2 'a.1,b') $(requests delete)" '3 "refused refused" 0'
ok '... and is named' warns 'a.1: Still read by group billing'
is '... with the option that accepts it' \
    "$(alone delete "${profile[@]}" --execute --expect-count 2 --topic 'a.1,b' 2>&1 | tail -n 1)" \
    "kafops: To accept the harm, add: --accept 'a\\.1'"
is '... which works' "$(remove 2 'a.1,b' --accept 'a\.1')" '0 "requested requested"'

create stopped
given '{groups: {billing: {members: {m: null}, offsets: {stopped: {"0": 5}}}}}'
is 'a stopped group needs no option' "$(remove 1 stopped)" '0 "requested"'

create left other
given "$(reader_of other)" && given '{groups: {billing: {offsets: {left: {"0": 5}}}}}'
is 'nor does a running group that has left the topic' "$(remove 1 left)" '0 "requested"'
given '{groups: {billing: null}}'

create backfill
forget_requests
(poll has_requests offsets 4 && given "$(grown backfill)") &
is 'a producer is found, even if its records have old dates' "$(remove 1 backfill)" '3 "refused"'
ok '... and is named' warns 'backfill: Still receives writes'
wait $!

create slow && given '{topics: {slow: {partitions: {"0": {idle_seconds: 2}}}}}'
forget_requests
(poll has_requests offsets 12 && given "$(grown slow)") &
is 'a topic with a new record is watched until it grows, even past a short --timeout' \
    "$(remove 1 slow --timeout 2s)" '3 "refused"'
wait $!

create filled && given '{topics: {filled: {partitions: {"0": {idle_seconds: 2}}}}}'
forget_requests
(poll has_requests offsets 8 && given '{topics: {filled: {partitions: {"0": {idle_seconds: 11}}}}}') &
is 'a new record alone stops nothing' "$(remove 1 filled)" '0 "requested"'
wait $!

create t1 t2 t3 t4
inject "{request: \"delete\", times: 1, then: ($(grown t2) * $(reader_of t3))}"
is 'a topic that becomes busy between two requests is left out' \
    "$(remove 4 't[1-4]')" '5 "requested refused refused requested"'
no_faults
given '{groups: {billing: null}}'

create u1 u2
inject '{request: "delete", times: 1, then: {faults: {slow: {request: "offsets", hold: true}}}}'
is 'if the brokers are too slow for that check, the deletion goes on' "$(remove 2 'u[12]')" '0 "requested requested"'
ok '... with a warning' warns "Can't check the remaining topics"
no_faults

create hidden
inject '{request: "groups", fail: 31}'
inject '{request: "offsets", fail: 29}'
alone delete "${profile[@]}" --execute --expect-count 1 --topic hidden >"$scratch/answer.log" 2>&1
is 'without the rights for the check, the warnings come first, and the deletion goes on' \
    "$? $(head -n 2 "$scratch/answer.log" | grep -c "warning: Can't tell")" '0 2'
no_faults

mapfile -t many < <(seq -f 'many%02g' 21)
create "${many[@]}"
given "{groups: {all: {members: {m: {partitions: ([\"$(seq -f 'many%02g' -s '", "' 21)\"] | map({(.): [0]}) | add)}}}}}"
alone delete "${profile[@]}" --execute --expect-count 21 --topic 'many.*' >"$scratch/answer.log" 2>&1
ok 'more than 20 names are not printed' warns 'add: --accept PATTERN$'
filter=$(sed -n "s/.*--json | jq -r '\(.*\)'$/\1/p" "$scratch/answer.log")
is '... and the printed filter lists them' \
    "$(alone delete "${profile[@]}" --topic 'many.*' --timeout 2s --json | jq -r "$filter" | xargs)" "${many[*]}"

# ---- the console ----

create late
console_start --bootstrap-server "$address" "${profile[@]}" --view topics
wait_text late
keys /late Enter D
wait_text 'No consumer group has offsets'
wait_appraised
given "$(reader_of late)"
forget_requests
answer late
ok 'the console asks again if a group has started since its check' wait_text 'Still read by group billing'
is '... and has sent nothing' "$(requests delete)" 0
ok '... and no longer denies that there are groups' eval '! screen_has "No consumer group"'
ok 'its batch command has the consent' grep -qF -- '--accept late' <<<"$(shown_command)"
answer late
ok 'the second answer accepts what was shown' poll has_requests delete 1
done_testing
