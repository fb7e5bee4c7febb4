#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Rules L2 and L6 of src/core/cluster/rules.md.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
cd "$scratch" || exit

has_passed() { [ "$(now_ms)" -ge "$1" ]; }
await_both() { poll grep -q "broker 1: $1" log && poll grep -q "broker 2: $1" log; }
is_asked() { grep -q "^$1" requests; }
gap_begins() { awk '$1 == "event" && $2 == "gap" && /no answer/ { print $4; exit }' "$XDG_STATE_HOME"/kafops/events/*.events; }
has_gap() { [ -n "$(gap_begins)" ]; }

brokers_with '{brokers: {"1": {}, "2": {}}, topics: {orders: {partitions: {"0": {replicas: [1, 2]}}}}}'
env -i "${harness_env[@]}" "$KAFOPS" events --watch --bootstrap-server "$address" --log-file log -v \
    >out 2>&1 </dev/null &
recorder=$!
at_exit "kill -KILL $recorder 2>/dev/null"
poll test -s "$XDG_STATE_HOME/kafops/events/scripted.state"

inject '{hold: true}'
lost=$(now_ms)
await_both 'no answer'
no_faults
await_both 'answers again'
poll has_gap
ok 'a gap begins with the last answer, not when the silence is noticed' test "$(gap_begins)" -lt $((lost + 2000))

# A request that was answered just before would be an empty case, but no failure.
forget_requests
inject '{request: "metadata", broker: 1, hold: true}'
poll is_asked '1 metadata'
kill -STOP "$recorder"
n_lines=$(wc -l <log)
# The length of the pause is the claim.
poll has_passed $(($(now_ms) + 7000))
forget_requests
kill -CONT "$recorder"
poll has_passed $(($(now_ms) + 500))
no_faults
poll is_asked '1 metadata'
is "a broker isn't silent for the time that kafops was suspended" \
    "$(sed -n "1,${n_lines}d; /broker 1: no answer/p" log)" ''
done_testing
