#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# Brokers don't report when a throttle was set, so kafops counts from when it first saw the throttle unused.
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
cd "$scratch" || exit

notes=$XDG_STATE_HOME/kafops/memory/scripted.throttles.json
# throttle RATE: sets the throttles as Kafka's tool does before it moves the partition from broker 1 to 2.
throttle()
{
    given "{topics: {orders: {configs: {\"leader.replication.throttled.replicas\": \"0:1\",
            \"follower.replication.throttled.replicas\": \"0:2\"}}},
        brokers: {\"*\": {settings: {\"follower.replication.throttled.rate\": {value: \"$1\", source: 2}}}}}"
}
clear() { answer_of '[.items[].action] | unique' throttles --clear-leftover --operate --execute "$@"; }
# edit FILE FILTER
edit() { jq -c "$2" "$1" >edited && cat edited >"$1"; }
minutes_pass() { edit "$notes" ".throttles[] |= (.since_ms -= $1 * 60000 | .seen_ms -= $1 * 60000)"; }

brokers_with '{kraft: true, brokers: {"1": {}, "2": {}}, topics: {orders: {partitions: {"0": {}}}}}'
is 'without a throttle, there is nothing to wait for' "$(clear)" '0 []'
ok '... and nothing to note' test ! -e "$notes"

inject '{request: "configs", fail: 29}'
is 'unreadable configs are no success' "$(clear)" '5 []'
no_faults

throttle 1000000
is 'a throttle of unknown age stays' "$(clear)" '3 ["refused"]'
ok '... and kafops says when to repeat, and how not to wait' warns 'Repeat this at [0-9].*leftover-minutes = 0'
minutes_pass 4
is '... also after 4 minutes' "$(clear)" '3 ["refused"]'
is '... so nothing was sent' "$(requests 'change')" 0
minutes_pass 1
is 'after 5 minutes, it is removed' "$(clear)" '0 ["removed"]'
is '... with its notes' "$(jq -c .throttles "$notes")" '{}'

throttle 1000000
must alone throttles
minutes_pass 5
throttle 2000000
is 'a new rate starts the time again' "$(clear)" '3 ["refused"]'
minutes_pass 5
given '{ends_moves: false, topics: {orders: {partitions: {"0": {replicas: [2, 1], isr: [1], adding: [2], removing: [1]}}}}}'
must alone throttles
given '{topics: {orders: {partitions: {"0": {replicas: [1], adding: [], removing: []}}}}}'
is '... and so does a move that has used the throttle' "$(clear)" '3 ["refused"]'
minutes_pass 3000
is '... and two days in which kafops has not seen it' "$(clear)" '3 ["refused"]'
echo damaged >"$notes"
is '... and a damaged file' "$(clear)" '3 ["refused"]'

forget_requests
console_start --bootstrap-server "$address" --operate
typed :throttles && keys Enter
ok 'the console calls these throttles new' wait_text '4 new'
keys C
ok '... and says when it can remove them' wait_text 'unchanged for 5 min'
is '... without a request' "$(requests 'change')" 0

install -m 600 <(printf '[profile now]\nleftover-minutes = 0\n') config
is 'with leftover-minutes = 0, they are removed at once' "$(clear --config config --cluster now)" '0 ["removed"]'

given '{ends_moves: true, topics: {orders: {partitions: {"0": {isr: null, size: 50000000}}}}}'
echo '{"partitions": [{"topic": "orders", "partition": 0, "replicas": [2]}]}' >plan.json
must alone reassign --reassignment-json-file plan.json --throttle 1MB --preserve-throttles \
    --operate --execute --expect-partitions 1
# The run's entry has reached the brokers late.
given '{topics: {orders: {configs: {"follower.replication.throttled.replicas": "0:2"}}}}'
is 'the throttle of a run that has just ended stays' "$(clear)" '3 ["refused"]'
rm "$notes"
edit "$XDG_STATE_HOME"/kafops/runs/scripted/*.json '.ended_at -= 300000'
is '... until 5 minutes after its end, without a note' "$(clear)" '0 ["removed"]'
done_testing
