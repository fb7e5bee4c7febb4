#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_up 3
state kraft
is "the controller is the quorum's leader" \
    "$(answer_of '[.items[] | select(.name | test("^(mode|controller|controller_epoch)$")).value]' info)" \
    '0 ["kraft",101,7]'
state kraft voter-lost
is 'two of three controllers give a complete answer' "$(answer_of .complete topics)" '0 true'
is '... and brokers lists all three' \
    "$(answer_of '[.controllers[] | .id, .role, .lag]' brokers)" '0 [101,"leader",0,102,"follower",0,103,"lost",40]'
is '... and --watch ends with 0' "$(answer_of .snapshot.complete moves --watch --for 0.2s)" '0 true'
state kraft voter-lost voter-observes
is 'a controller that runs as an observer is lost' "$(answer_of '.controllers[2].role' brokers)" '0 "lost"'
ok '... and brokers names the repair' warns 'remove-controller.*add-controller on node 103'
alone safe-to-stop 102 2>&1 | tr '\n' ' ' >"$scratch/answer.log"
ok '... as safe-to-stop does' warns 'WAIT.*remove-controller.*add-controller'
is '... which does not call it down' "$(grep -cE 'Start or repair|Down already' "$scratch/answer.log")" 0
read -r _ port _ <"$scratch/ports"
state kraft shrunk behind-2
is 'the Metadata of a broker that lags is read again from another broker' \
    "$(address=127.0.0.1:$port answer_of '.items[].under_replicated' topics --topic t1)" '0 1'
state kraft shrunk behind-2 down-1
is '... and is incomplete if there is no other' "$(address=127.0.0.1:$port answer_of .complete topics)" '5 false'
ok '... and the answer says why' warns 'lag behind the controllers'
address=127.0.0.1:$port delete t0 >/dev/null
is '... and nothing is deleted' "$(requests delete)" 0
ok '... for that reason' warns 'lag behind the controllers'
state kraft minority
is 'one of three does not' "$(answer_of .complete topics)" '5 false'
is '... nor does --watch end with 0' "$(answer_of .snapshot.complete moves --watch --for 0.2s)" '5 false'
state kraft frozen
is 'neither do silent controllers' "$(answer_of '[.complete, (.items | length)]' topics)" '5 [false,3]'
ok '... and the answer says why' warns "the controllers don't answer"
state kraft forbid-quorum
is 'without the right to query the quorum, a tick makes the answer complete' "$(answer_of .complete topics)" '0 true'
state kraft forbid-quorum frozen forbid-reassignments
is '... and a standstill incomplete' "$(answer_of .complete topics)" '5 false'
ok '... and the answer says why' warns 'no updates from the controllers'
state kraft lack-metadata
is "a controller's port gives no answer" "$(answer_of .complete topics)" '5 false'
ok '... and the answer names the mistake' warns "$address.* a KRaft controller, not of a broker"
done_testing
