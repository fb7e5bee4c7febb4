#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

# unregister ARG...: prints the exit status, the action, and whether the broker is registered.
unregister() { answer_of '.items[] | [.action, .registered]' unregister --operate --execute "$@"; }
# is_refused BROKER REASON
is_refused() { [[ $(unregister "$1") == '3 ["refused",'* ]] && warns "$2"; }
register() { rm -f "$scratch/unregistered"; }

brokers_up 2
ok 'a cluster with ZooKeeper is refused' is_refused 4 'uses ZooKeeper'
state kraft fenced
is 'a fenced broker without replicas is down, with its host and rack' \
    "$(answer_of '.items[2] | [.broker, .state, .host, .rack]' brokers)" '0 [4,"down","127.0.0.1","old"]'
is 'the dry run would unregister it' "$(answer_of '.items[].action' unregister 4)" '0 "would-unregister"'
ok '... and says which topics it sees' warns 'only the topics that this login may describe'
for arguments in '' four '4 5'; do
    # shellcheck disable=SC2086  # none or several
    is "'$arguments' is not one broker" "$(answer_of . unregister $arguments)" '2 '
done

ok 'a broker that is up is refused' is_refused 2 'Broker 2 is up'
is '... also in the dry run' "$(answer_of '.items[] | [.action, .error]' unregister 2)" '3 ["refused","broker-alive"]'
ok 'a controller is refused' is_refused 103 'is a controller'
ok 'an unknown id is refused' is_refused 9 'not registered'
while read -r fault reason; do
    state kraft fenced "$fault"
    ok "$fault is refused" is_refused 4 "$reason"
done <<END
fenced-fetches may be running
fenced-replica has 1 replica. Replace .* --replace-lost
fenced-only without a leader .t1:0.. Start the broker .* kafops rescue."
fenced-target 1 reassignment
forbid-reassignments may be moving
forbid-quorum whether the broker still runs
minority controllers don't answer
END
state kraft fenced fenced-only fenced-replica
ok 'only replicas with live copies can be replaced' is_refused 4 'give up the data.* other replicas .* --replace-lost'
state kraft fenced fenced-answers
is 'a fenced broker that answers stays' "$(unregister 4)" '1 ["failed",true]'
ok '... with the reason' warns 'still answers at 127.0.0.1'
is 'none of these was sent' "$(requests unregister)" 0

state kraft fenced forbid-unregister
is 'a missing right is a failure' "$(unregister 4)" '1 ["failed",true]'
state kraft fenced
is 'a retired broker is unregistered' "$(unregister 4)" '0 ["unregistered",false]'
is '... and leaves the list' "$(answer_of '[.items[].broker]' brokers)" '0 [1,2]'
ok '... and the journal has it' grep -q 'unregister broker 4' <(isolated "$KAFOPS" journal --json)
register
state kraft fenced paused-4
is 'an address without an answer is no obstacle' "$(unregister 4)" '0 ["unregistered",false]'
register
state kraft fenced unregister-lost
is 'without an answer, the list shows the outcome' "$(unregister 4)" '0 ["unregistered",false]'

register
state kraft fenced lack-cluster
is 'before Kafka 4.0, a fenced broker is not listed' "$(answer_of '[.items[].broker]' brokers)" '0 [1,2]'
ok '... but is named while the quorum remembers it' warns 'Broker 4 stopped.* unregister 4'
is '... and can be unregistered' "$(unregister 4)" '0 ["unregistered",null]'
is '... and Kafka refuses an unknown id' "$(unregister 4)" '1 ["failed",null]'

register
state kraft fenced
forget_requests
console_start --bootstrap-server "$address" --operate --view overview
ok 'a fenced broker makes the console unhealthy' wait_text -E 'UNHEALTHY +1 broker down'
keys 3
wait_text '3 brokers: 2 up, 1 down'
keys g U
ok 'U shows the check' wait_text 'Press Enter to send it'
state kraft fenced fenced-fetches
ok '... which follows the cluster' wait_text 'Nothing can be sent until'
keys Enter
is '... so that Enter sends nothing' "$(requests unregister)" 0
state kraft fenced
wait_text 'Press Enter to send it'
keys Enter
ok 'the unregistered broker leaves the view' wait_text '2 brokers: 2 up, 0 down'
keys 1
ok '... and the cluster is healthy' wait_text -E '(^|[^N])HEALTHY'
done_testing
