#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

file=$XDG_STATE_HOME/kafops/events/scripted.events

# record ARG...: starts a new history.
record() { rm -rf "${file%/*}" && alone events --watch --for 0.3 "$@" >/dev/null 2>&1; }
changes() { answer_of '[.items[].event] - ["gap"]' events "$@"; }

brokers_up 3
record
sed -i 's/^until.*/until\t1000/' "$file"
is 'the gap begins where a cut history ends' "$(answer_of '.items[-1].from' events)" '0 "1970-01-01T00:00:01.000Z"'
sed -i '/^event/s/\tgap\t[0-9]*/\tbroker-up\t32000000000000/' "$file"
is 'an event remains when the clock has stepped back' "$(changes)" '0 ["broker-up"]'
rm "$file"
is 'a gap has no beginning if only the saved state is left' "$(answer_of '.items[-1].from' events)" '0 null'

env -i "${harness_env[@]}" "$KAFOPS" events --watch --bootstrap-server "$address" >/dev/null 2>&1 &
writer=$!
at_exit "kill $writer 2>/dev/null"
poll test -s "$file"
printf 'kafops-events\t5' 1<>"$file"
is 'a history that only its writer can read is a gap' "$(answer_of '[.items[].event]' events)" '0 ["gap"]'
kill "$writer"
wait "$writer"

record
# The saved state is older than this event, which is still open.
now=$(now_ms)
printf 'event\tisr-shrunk\t%s\t0\t99\t2\t2\t0\t1\t1\t0\t0\t0\tt1\nuntil\t%s\n' "$now" "$now" >>"$file"
state shrunk
is "a killed writer's last event is not reconstructed again" "$(changes)" '0 ["isr-shrunk"]'

truncate -s 300M "$file"
ok 'a history that is too large has its limit and a remedy' grep -q '256 MiB.*remove or rename' <(alone events --since 1w 2>&1)

state shrunk
given '{brokers: {"2": {up: false}}}'
record
# This moves the recording to 2020-09-13.
sed -Ei 's/\t[0-9]{7}([0-9]{6})(\t|$)/\t1600000\1\2/' "$file"
ok 'a broker is down at least since the first recording' grep -qE 'down.* since .*[0-9]y ago' <(alone status 2>&1)

state healthy
given '{brokers: {"2": {up: true}}}'
rm -r "${file%/*}"
env -i "${harness_env[@]}" JITTER_ONLY=none JITTER_STEP="$scratch/step" LD_PRELOAD="$top_builddir/tests/tools/jitter.so" \
    ASAN_OPTIONS=detect_leaks=0:verify_asan_link_order=0 "$KAFOPS" events --watch --bootstrap-server "$address" >/dev/null 2>&1 &
writer=$!
at_exit "kill $writer 2>/dev/null"
poll test -s "$file"
ln -s 86400 "$scratch/step"
state controller-2
poll grep -q controller-changed "$file"
kill "$writer"
wait "$writer"
is 'a step of the clock is no suspension' "$(grep -c suspended "$file")" 0
is "--since leaves out tomorrow's events, and says so" \
    "$(answer_of '[.items[].event, (.warnings[] | test("1 event dated in the future"))]' events --since 0s)" '0 ["gap",true]'
is '... but keeps them in order after an event that matches' "$(answer_of '[.items[].event]' events --since 1h)" \
    '0 ["gap","controller-changed","gap"]'

limited=(--command-config "$scratch/limited.properties")
echo client.id=limited >"$scratch/limited.properties"
state kraft
record
state kraft forbid-metadata
is 'a topic that another login may not describe was not deleted' "$(changes "${limited[@]}")" '0 []'
record "${limited[@]}"
state kraft
is '... and not created' "$(changes)" '0 []'
is 'the same login finds a new topic' "$(changes "${limited[@]}")" '0 ["topic-created"]'
done_testing
