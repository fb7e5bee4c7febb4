#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

readonly execute=(rescue --operate --execute --accept-data-loss --recreate-empty --expect-partitions)
readonly steps='order orders=3,2,1; elect orders=3; order orders=1,2,3'
rescue() { answer_of '.items[].action' "${execute[@]}" 1 --topic "${1:-orders}"; }
replicas() { answer_of '.items[] | [.leader, .replicas]' describe --topic "${1:-orders}" | cut -d' ' -f2; }

# kill_at N TOPIC: starts a rescue, and kills it while the answer to its Nth change is held.
kill_at()
{
    incident "hold-$1"
    env -i "${harness_env[@]}" "$KAFOPS" "${execute[@]}" 1 --topic "$2" --bootstrap-server "$address" \
        >/dev/null 2>&1 </dev/null &
    rescuer=$!
    poll has_requests change "$1"
    [ -z "${3:-}" ] || is '... and another process leaves the partition alone' \
        "$(answer_of '.items[].error' "${execute[@]}" 1 --topic "$2")" '3 "under-way"'
    kill -KILL "$rescuer"
    wait "$rescuer" 2>/dev/null
    state
}

incident
is 'a rescue elects' "$(rescue)" '0 "elected"'
is '... between two lists' "$(changes)" "$steps"
is '... and each step is in the journal' "$(journal '[.items[] | select(.phase == "intent") | .command] | join(" ")')" \
    'rescue order-replicas elect-unclean order-replicas'
is 'a second rescue has nothing to do' "$(rescue)" '0 '
is 'a recreation moves, elects, and ends the move' "$(rescue solo); $(changes)" \
    "0 \"recreated\"; $steps; order solo=4; elect solo=4; order solo=4"

incident
ok 'the table names the reset of a group beyond the end' grep -qF -- \
    "kafops reset-offsets --bootstrap-server $address --group billing --topic orders --partition 0 --to-offset 200" \
    <(alone "${execute[@]}" 1 --topic orders 2>&1)
incident down-3
is "Kafka's own choice also comes before the dead brokers" "$(rescue); $(changes)" \
    '0 "elected"; order orders=2,1,3; elect orders=2; order orders=1,2,3'
incident down-3 forbid-order
is '... but is elected without that, if Kafka refuses the list' "$(rescue); $(changes)" '0 "elected"; elect orders=2'

readonly undone='order orders=3,2,1; order orders=1,2,3'
incident after-1:back-1
is 'the old leader returns after the first step' "$(rescue); $(changes)" "0 \"not-needed\"; $undone"
incident after-1:stale-1
is 'a better replica returns' "$(rescue); $(changes)" "1 \"failed\"; $undone"
ok '... and is named' warns 'Broker 1 has a better replica.*restored the order'
incident after-1:down-3
is 'the chosen broker dies' "$(rescue); $(changes)" "1 \"failed\"; $undone"
incident after-2:back-1
is 'the old leader returns after the election' "$(rescue); $(changes)" "0 \"elected\"; $steps"
incident after-1:back-1
is 'the only replica returns during a recreation' "$(rescue solo); $(replicas solo)" '0 "not-needed"; [1,[1]]'
incident refuse-once
is 'the controller moves' "$(rescue); $(changes)" "0 \"elected\"; $steps"
incident forbid-order
is 'without the right, nothing is elected' "$(rescue); $(changes)" '1 "failed"; '

for step in 1 2 3; do
    kill_at "$step" orders "$([ "$step" = 1 ] && echo twice)"
    is "after a kill in step $step, the same command finishes" "$(rescue); $(replicas)" '0 "elected"; [3,[1,2,3]]'
    is '... and leaves no intent open' \
        "$(journal '[.items | group_by(.id)[] | select(all(.phase == "intent"))] | length')" 0
    is '... and a third has nothing to do' "$(rescue)" '0 '
    kill_at "$step" solo
    is '... also a recreation' "$(rescue solo); $(replicas solo)" '0 "recreated"; [4,[4]]'
done
kill_at 1 orders
state back-1
is 'after a kill and a return, the same command restores the order' "$(rescue); $(replicas)" \
    '0 "not-needed"; [1,[1,2,3]]'
for lost in elect order; do
    incident "lose-$lost"
    env -i "${harness_env[@]}" "$KAFOPS" "${execute[@]}" 1 --topic orders --bootstrap-server "$address" \
        >/dev/null 2>&1 </dev/null &
    poll has_requests lost 1
    kill -KILL $!
    wait $! 2>/dev/null
    state forbid-fetch
    is "while a lost request ($lost) may still be executed, the rescue stays open" "$(rescue); $(changes)" \
        "5 \"unknown\"; order orders=$([ "$lost" = elect ] && echo 3,2,1 || echo 1,2,3)"
    state
    is '... and the next one finishes it' "$(rescue); $(replicas)" '0 "elected"; [3,[1,2,3]]'
done
kill_at 1 orders
state down-3
is 'after a kill and a death, it elects what is left' "$(rescue); $(replicas)" '0 "elected"; [2,[1,2,3]]'

incident
console_start --bootstrap-server "$address" --view overview --operate
wait_text 'If it is lost for good'
keys : rescue Enter
ok 'the list has the partition' wait_text -E 'orders +1 +1 +elect'
keys X
ok 'X shows the choice, and leaves the recreation for later' wait_text 'Rescue 1 partition'
keys Enter
is 'nothing is sent before the answer' "$(changes)" ''
answer 1
ok 'the typed number starts the rescue' wait_text '1 partition is rescued'
is '... with the same steps' "$(changes)" "$steps"
wait_text 'Rescue: 1 offline partition'
keys X
ok 'the second X warns about the only copy' wait_text 'deletes the only real copy'
done_testing
