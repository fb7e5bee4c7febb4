#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

memory=$XDG_STATE_HOME/kafops/memory/scripted.requests.json
strays='[.items[] | .topic, .state, (.strays[] | .broker, .partitions)]'
# move TOPIC REPLICAS
move()
{
    echo '{"version":1,"partitions":[{"topic":"'"$1"'","partition":0,"replicas":'"$2"'}]}' >"$scratch/plan"
    alone reassign --reassignment-json-file "$scratch/plan" --operate --execute --expect-partitions 1 >"$scratch/answer.log" 2>&1 ||
        cat "$scratch/answer.log"
}

brokers_up 30
state kraft kafka-3.7 movable
move t0 '[1,3]'
alone deletions >"$scratch/answer.log" 2>&1
ok 'a move off a live broker leaves nothing, and the answer says what it covers' warns 'no stray .* on this host'

state kraft kafka-3.7 movable down-2
console_start --bootstrap-server "$address" --view deletions
wait_text 'No stray folders noted'
move t1 '[1,3]'
is 'a move off a dead broker leaves a stray' "$(answer_of "$strays" deletions)" '0 ["t1","reassigned",2,[0]]'
ok '... which an open console lists' wait_text -E 't1 +reassigned .* 1 stray'
keys Enter
ok '... with the advice' wait_text 'Start broker 2 first'
terminals_stop
is '... from a file of version 4' "$(jq .kafops_memory "$memory")" 4
cp "$memory" "$scratch/moved.json"

state kraft kafka-3.7 movable
move t1 '[1,2]'
is 'the stray stays when the replica moves back' "$(answer_of '.items[].strays[].command[:4]' deletions)" '0 "find"'
jq '.deletions[0] |= (del(.replicas[].gone) | .changed = 1)' "$scratch/moved.json" >"$memory"
is 'a move that did not happen leaves none' "$(answer_of '[.items[].strays[]]' deletions)" '0 []'
is '... and is forgotten' "$(answer_of .items deletions)" '0 []'
cp "$scratch/moved.json" "$memory"
is 'the topic can still be deleted' "$(delete t1 --wait)" '0 "requested"'
is '... and its stray stays until --dismiss' "$(answer_of "$strays" deletions --dismiss --topic t1)" '0 ["t1","reassigned",2,[0]]'
is '... and no longer' "$(answer_of .items deletions)" '0 []'
cp "$top_srcdir/tests/released/memory-3.json" "$memory"
is 'a file of version 3 opens' "$(answer_of "$strays" deletions)" '0 ["t1","done",2,[0]]'

# strays_on JQ: the move has left strays on these brokers.
strays_on() { jq ".deletions[0].replicas |= map(.broker = ($1))" "$scratch/moved.json" >"$memory"; }
brokers_with_strays() { answer_of '[.items[].strays[].broker]' deletions; }
state kraft kafka-3.7 fenced lack-cluster
strays_on 4
is 'a fenced broker keeps its strays' "$(brokers_with_strays)" '0 [4]'
alone unregister 4 --operate --execute >/dev/null 2>&1
is '... until it is unregistered' "$(brokers_with_strays)" '0 []'
state kraft kafka-3.7 fenced
strays_on '2, 4'
is '... by any tool, and other brokers keep theirs' "$(brokers_with_strays)" '0 [2]'
done_testing
