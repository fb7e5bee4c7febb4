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
printf 'kafops-events\t2' 1<>"$file"
is 'a history that only its writer can read is a gap' "$(answer_of '[.items[].event]' events)" '0 ["gap"]'
kill "$writer"
wait "$writer"

record
# The saved state is older than this event, which is still open.
now=$(now_ms)
printf 'event\tisr-shrunk\t%s\t0\t99\t2\t2\t0\t1\t1\t0\t0\t0\tt1\nuntil\t%s\n' "$now" "$now" >>"$file"
state shrunk
is "a killed writer's last event is not reconstructed again" "$(changes)" '0 ["isr-shrunk"]'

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
