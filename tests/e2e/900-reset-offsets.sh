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
has_read_all() { [ "$(items .lag groups --group "$1" --partitions | xargs)" = '0 0' ]; }
raw() { PYTHONPATH=$top_srcdir/tests/lib python3 -B "$top_srcdir/tests/e2e/raw_client.py" "127.0.0.1:$BROKER1_PORT" "$@"; }
# move NAME ARG...: resets the group that has the name of its topic.
move() { reset --group "$1" --all-topics --expect-partitions 1 "${@:2}"; }
warned() { jq -r '.warnings[]' "$scratch/reset.json" | grep -c -- "$1"; }

# gets GROUP TOPIC [ISOLATION]: the offsets of the records that a consumer gets. Restores the commit.
gets()
{
    local offset
    read -r offset _ < <(raw committed "$1" "$2")
    kcat -C -b "$KAFOPS_BOOTSTRAP" -t "$2" -p 0 -o stored -eq -f '%o\n' -X group.id="$1" \
        -X auto.offset.reset=latest -X isolation.level="${3:-read_committed}"
    raw commit "$1" "$2" "$offset"
}

try_undos()
{
    raw fill log 1000 10 0
    raw commit log log 50 checkpoint-7
    is 'an undo restores the metadata' "$(move log --to-offset 500); $(undo_last); $(raw committed log log)" \
        '0 reset; 0 reset; 50 checkpoint-7'
    is '... and young records get no warning' "$(warned Retention)" 0
    is 'offsets are deleted' "$(move log --delete-offsets); $(raw committed log log)" '0 reset; -1 '
    poll prints '' items .group groups --group log
    is '... until the undo, although Kafka has dropped the group' "$(undo_last); $(raw committed log log)" '0 reset; 50 checkpoint-7'
    move log --to-offset 500 >/dev/null
    raw trim log 100
    is 'after an undo to a deleted offset, a consumer gets all that is left' "$(undo_last); $(gets log log | wc -l)" '0 reset; 900'

    batch reset-offsets --group log --all-topics --to-current --export >"$scratch/backup.csv"
    is 'a backup starts a new group' \
        "$(reset --group copy --new-group --from-file "$scratch/backup.csv" --expect-partitions 1); $(gets copy log | wc -l)" '0 reset; 900'
    is "... and Kafka's tool reads and writes the same CSV" "$(sandbox kafka consumer-groups --group copy --reset-offsets \
        --from-file "$scratch/backup.csv" --dry-run --export 2>/dev/null | grep ,)" "$(cat "$scratch/backup.csv")"
    is 'without its offset, a consumer misses the announced records' \
        "$(move log --delete-offsets); $(warned 'skips up to 900 unread'); $(gets log log | wc -l)" '0 reset; 1; 0'
}

# An aborted record is at 0, and committed records are at 2 and 4. Markers are between them.
try_skips()
{
    local how
    for how in abort commit commit; do
        # shellcheck disable=SC2046  # three words
        raw end $(raw open txn writer) "$how"
    done
    raw commit txn txn 0
    poll prints $'2\n4' gets txn txn
    is 'a skip that depends on the isolation level is refused' \
        "$(move txn --skip-record); $(gets txn txn read_uncommitted | xargs)" '3 refused; 0 2 4'
    is '... and names the option' "$(warned '--isolation-level read_uncommitted')" 1
    batch reset-offsets --group txn --all-topics --skip-record --isolation-level read_committed >/dev/null
    ok 'the preview of a skip says that a second run skips again' grep -q 'Each run of' "$scratch/batch.log"
    is 'a skip passes exactly one committed record' \
        "$(move txn --skip-record --isolation-level read_committed); $(gets txn txn | xargs)" '0 reset; 4'
    undo_last >/dev/null
    is '... or the aborted record' \
        "$(move txn --skip-record --isolation-level read_uncommitted); $(gets txn txn read_uncommitted | xargs)" '0 reset; 2 4'
    is 'a skip at a marker passes the record after it' "$(move txn --skip-record); $(gets txn txn | xargs)" '0 reset; 4'
}

try_warnings()
{
    raw fill aged 100 10 0.9
    seq 7 | kcat -P -b "$KAFOPS_BOOTSTRAP" -t aged -p 1
    raw commit aged aged 100
    is 'a target that retention reaches soon gets a warning' "$(move aged --to-earliest); $(warned 'Retention may soon')" '0 reset; 1'
    is '--all-topics names a partition without an offset' "$(warned 'leaves out aged:1')" 1
}

groups_cluster "$version" 1 --set '*:offsets.retention.minutes=1' --set '*:offsets.retention.check.interval.ms=2000'
printf '%s\n' 'orders 2 1' 'other 1 1' 'log 1 1' 'txn 1 1' 'aged 2 1 retention.ms=3600000' | sandbox make
sandbox fill orders 100000
for name in billing unused; do sandbox consume "$name" orders; done
for name in billing unused; do poll has_read_all "$name"; done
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
if [[ $version == 4.* ]]; then
    cp "$scratch/reset.json" "$scratch/shift.json"
    try_undos
    try_skips
    try_warnings
    cp "$scratch/shift.json" "$scratch/reset.json"
fi
WAIT=150 poll has_expired unused
ok 'a reset outlasts offsets that are younger' grep -q '^orders 1 43 ' <(kafkas_offsets billing)

sandbox fill orders 10000
sandbox consume billing orders
poll group_is billing '.lag == 0 and .members == 1'
sandbox consume billing stop
is 'after a consumer has read on, the undo is refused' "$(undo_last)" '3 refused'
done_testing
