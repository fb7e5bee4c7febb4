#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

# status_across FIRST READINGS SECOND OPTION...: changes the state after so many readings have begun.
status_across()
{
    state "$1"
    forget_requests
    alone status "${@:4}" >"$scratch/answer.log" 2>&1 &
    poll has_requests reassignments "$2"
    state "$3"
    wait $!
    echo $?
}

brokers_up 3
is 'a controller that changes partitions gets more time' "$(status_across long-queue 1 worked)" 0
is 'a controller that changes none is an alarm' "$(status_across long-queue 1 long-queue)" 2
is 'a surplus replica in a cache that still changes is no alarm' "$(status_across ended-move 3 healthy --timeout 60)" 0
done_testing
