#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

# verdict ARG...: prints the exit status, `safe`, the verdict and `complete`.
verdict() { answer_of '[.safe, .verdict, .complete]' safe-to-stop "$@"; }
safe='0 [true,"safe",true]' unknown='5 [null,"unknown",false]'

brokers_up 3
for arguments in '' two 1,,2 '1 b' '1 --for 1s' '1 --accept (' '1 --from zookeeper'; do
    # shellcheck disable=SC2086  # none or several
    is "'$arguments' is wrong usage" "$(answer_of . safe-to-stop $arguments)" '2 '
done

state protocol-2.8
is 'min ISR 2 with two replicas is never safe, so --wait returns' "$(verdict 2 --wait)" '3 [false,"never",true]'
is '... unless the topic is accepted' "$(verdict 2 --accept t1)" "$safe"
is '... which stays listed' "$(jq -c '.items[1]' "$scratch/answer.log")" \
    '{"topic":"t1","partition":0,"effect":"under-min-isr","leader":1,"next_leader":1,"isr_after":[1],"lasting":true,"accepted":true,"min_isr":2}'
alone safe-to-stop 2 >"$scratch/table"
is 'the verdict comes first' "$(head -c 10 "$scratch/table")" 'NEVER SAFE'
is '... and only harmful effects have rows' "$(awk '/^t[0-9] / { print $3 }' "$scratch/table")" under-min-isr
ok 'the verdict has advice' grep -q 'Topic t1 has 2 replicas and min ISR 2' <(alone safe-to-stop 2)
ok '... which names the topics to accept' grep -q 'outage, use --accept t1$' <(alone safe-to-stop 2)
ok '... also for a rolling restart' grep -q '^For a rolling restart.* --accept t1$' <(alone safe-to-stop 2)
ok 'no leader is a dash in the table' grep -Eq '^t1 +0 +offline +1 +- ' <(alone safe-to-stop 1,2)
is '... and -1 in JSON' "$(answer_of '[.items[] | select(.effect == "offline")][0].next_leader' safe-to-stop 1,2)" '3 -1'
is 'TSV has only items' "$(alone safe-to-stop 2 --output tsv 2>/dev/null | cut -f 3 | xargs)" 'effect at-min-isr under-min-isr at-min-isr'
is 'an unknown id fails' "$(verdict 9 --wait)" '1 [null,"unknown",true]'

while read -r fault reason; do
    state protocol-2.8 "$fault"
    is "$fault is unknown" "$(verdict 2 --accept t1)" "$unknown"
    ok '... with the reason' warns "$reason"
done <<END
no-controller data may be old
forbid-t0 min ISR of topic t0 is unknown
forbid-dirs its log dirs are unknown
forbid-metadata may not describe
dead data may be old
END
state protocol-2.6
is 'an old protocol is unknown at once, also with --wait' "$(verdict 2 --accept t1 --wait)" "$unknown"

state kraft dead-2
is 'a listed broker that closes connections counts as stopped' "$(verdict 1 --accept t1)" '3 [false,"wait",true]'
is '... and --for ends the wait' "$(verdict 1 --accept t1 --wait --for 2s)" '4 [false,"wait",true]'
alone safe-to-stop 1 --accept t1 --wait >"$scratch/wait.log" 2>&1 &
waiter=$!
ok '--wait says what it is waiting for' poll grep -q 'waiting.*Start or repair broker 2' "$scratch/wait.log"
state kraft
ok '... and returns when it is safe' wait "$waiter"

is 'one of three controllers can stop' "$(verdict 101)" "$safe"
is '... and two never' "$(verdict 101,102 --accept '.*')" '3 [false,"never",true]'
state kraft forbid-quorum
is 'without the quorum, a broker may be a controller' "$(verdict 2 --accept t1 --wait)" "$unknown"

state kraft voter-lost
console_start --bootstrap-server "$address" --view brokers
ok 'a controller has a row' wait_text -E '^. +103 +controller only +down'
keys G Up '!'
ok '! says that the quorum needs it' wait_text "WAIT   It isn't safe yet to stop controller 102"
ok '... and what to do' screen_has 'Start or repair controller 103 first'
state kraft
ok '... and follows the cluster' wait_text 'SAFE   You can stop controller 102'
keys q g '!'
ok '! on a broker lists the worst effect first' wait_text -E '^> t1 +0 +under-min-isr +yes'
ok '... below the verdict' screen_has "NEVER SAFE   Waiting won't make it safe to stop broker 1"
keys Enter
ok 'Enter opens the topic' wait_text -E 't1 +1 partition'
keys 3
answer ':safe-to-stop 1,2'
ok 'a command takes several ids' wait_text '3 partitions would be offline: t0, t1 and 1 more topic'
state kraft frozen
ok 'stale data makes the verdict unknown' wait_text "UNKNOWN   kafops can't tell"
done_testing
