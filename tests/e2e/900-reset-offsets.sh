#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# A reset is what Kafka's tool reads afterwards, can be undone, and outlasts the group's old
# offsets. $1 is the version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=groups-lib.sh
. "$(dirname "$0")/groups-lib.sh"

version=${1:-3.9.1}

# reset ARG...: prints the exit status and the actions, and keeps the answer.
reset()
{
    batch reset-offsets --operate --execute "$@" --json >"$scratch/reset.json"
    echo "$? $(jq -r '[.items[].action] | unique | join(",")' "$scratch/reset.json")"
}
undo_last() { reset --undo "$(jq -r '.items[0].journal_id' "$scratch/reset.json")"; }
committed() { kafkas_offsets "$1" | cut -d' ' -f1,3 | xargs; }
has_expired() { [ -z "$(our_offsets "$1")" ]; }

groups_cluster "$version" 1 --set '*:offsets.retention.minutes=1' --set '*:offsets.retention.check.interval.ms=2000'
printf '%s\n' 'orders 2 1' 'other 1 1' | sandbox make
sandbox fill orders 100000
for name in billing unused; do sandbox consume "$name" orders; done
for name in billing unused; do poll group_is "$name" '.lag == 0 and .members == 1'; done
is 'a group with members is refused' "$(reset --group billing --all-topics --to-earliest --expect-partitions 2)" '3 refused'
is 'an unknown name is refused' "$(reset --group biling --topic orders --to-earliest --expect-partitions 2)" '3 refused'
is '... and creates no group' "$(sandbox kafka consumer-groups --list 2>/dev/null | sort | xargs)" 'billing unused'

sandbox consume billing stop
is 'a reset is sent' "$(reset --group billing --topic 'orders,other' --to-offset 20 --expect-partitions 3)" '0 reset'
is "... and Kafka's tool reads it" "$(committed billing)" 'orders 20 orders 20 other 0'
if [ "$version" = 1.1.1 ]; then
    is 'the undo names the offset that it cannot remove' "$(undo_last)" '5 refused,reset'
    is '... and restores the others' "$(committed billing)" 'orders 50 orders 50 other 0'
else
    is 'the undo succeeds' "$(undo_last)" '0 reset'
    is '... and is exact' "$(committed billing)" 'orders 50 orders 50'
fi

is 'one partition can be shifted' \
    "$(reset --group billing --topic orders --partition 1 --shift-by -7 --expect-partitions 1)" '0 reset'
sandbox consume unused stop
WAIT=150 poll has_expired unused
ok 'a reset outlasts offsets that are younger' grep -q '^orders 1 43 ' <(kafkas_offsets billing)

sandbox fill orders 10000
sandbox consume billing orders
poll group_is billing '.lag == 0 and .members == 1'
sandbox consume billing stop
is 'after a consumer has read on, the undo is refused' "$(undo_last)" '3 refused'
done_testing
