#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

note=$XDG_STATE_HOME/kafops/unanswered/scripted

brokers_up 3
state movable configurable groups quota
is 'a round waits for a quota, and gets all answers' "$(answer_of '.items | length' groups)" '0 2'
is '... and sends nothing early' "$(requests early)" 0

state movable configurable
is 'configs reads through the guard' "$(answer_of '.items[].name' configs --topic t1)" '0 "secret"'
is '... and leaves the note empty' "$(cat "$note")" ''

# The refusal of t0 answers the poll at once, so only the round can block a thread.
state movable configurable zookeeper-down forbid-t0
forget_requests
alone configs --topic 't.*' >"$scratch/first.log" 2>&1 &
first=$!
poll has_requests 'configs.* t1' 1
(
    for _ in {1..8}; do alone configs --topic 't.*' --timeout 2 >/dev/null 2>&1 & done
    wait
)
wait "$first"
ok 'an unanswered request ends the round with the reason' grep -q 'ZooKeeper may be down' "$scratch/first.log"
ok 'nine commands block one thread, and retry at most once' test "$(requests 'configs.* t1')" -le 2

forget_requests
rm -r "${note%/*}" && : >"${note%/*}"
is 'without a state folder, the answer is incomplete' "$(answer_of .complete configs --topic t1)" '5 false'
ok '... with the reason' warns "can't record the request"
is '... and no config is requested' "$(topics_read)" ''
done_testing
