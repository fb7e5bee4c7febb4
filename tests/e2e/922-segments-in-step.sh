#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# After retention has emptied a topic, even writes fill all its segments at the same time. One
# status --sample tells that from segments that have drifted apart. $1 is a version before 3.3.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=groups-lib.sh
. "$(dirname "$0")/groups-lib.sh"

command -v kcat >/dev/null || skip_all 'kcat is not installed'
cd "$scratch" || exit

# Each log stays between one and two segments. The disk has room for 1.8 segments of each.
readonly partitions=8 segment=4000000
readonly disk=$((partitions * segment * 18 / 10))

# write PARTITION PERCENT: writes that share of a segment, in small batches.
write()
{
    yes "$(printf %999s x)" | head -n $((segment * $2 / 100 / 1010)) |
        kcat -P -b "$KAFOPS_BOOTSTRAP" -t clicks -p "$1" -X batch.num.messages=20
}
write_each() { for ((p = 0; p < partitions; p++)); do must write "$p" "$1"; done; }
used() { cat "$BROKER1_DIR"/d1/clicks-*/*.log 2>/dev/null | wc -c; }
uses_at_most() { [ "$(used)" -le "$1" ]; }
uses_more_than() { ! uses_at_most "$1"; }

# kcat sends each of the keys 0 to 7 to another partition.
write_evenly()
{
    local before
    before=$(used)
    load clicks $((4 * partitions)) "$partitions"
    poll uses_more_than "$before"
}

status() { batch status --sample 15s --log-dir-size "$disk" >answer.log; echo $?; head -n 4 answer.log | diag >&2; }

groups_cluster "${1:-2.8.2}" 1 --set "1:log.dirs=$KAFOPS_SANDBOX_DIR/broker-1/d1" \
    --set 1:log.retention.check.interval.ms=1000
must sandbox make clicks "$partitions" 1 "segment.bytes=$segment" "retention.bytes=$segment" retention.ms=1000
write_each 1
WAIT=120 poll uses_at_most 0
must sandbox kafka configs --alter --entity-type topics --entity-name clicks --add-config retention.ms=-1
poll grep -q 'entityPath: topics/clicks .*retention.ms -> -1' "$BROKER1_DIR/broker.log"

write_each 155
write_evenly
ok 'segments in step raise the alarm before the disk is 95 % full' grep -qx '[12]' <<<"$(status)"
ok '... and the cause names the topic' grep -q 'is full in .*clicks fills it' answer.log
kill "$loader"
write_each $((190 - $(used) * 100 / partitions / segment))
ok '... and the logs really outgrow the disk' test "$(used)" -gt "$disk"

for ((p = 1; p < partitions; p++)); do must write "$p" $((p * 100 / partitions)); done
poll uses_at_most $((partitions * segment * 16 / 10))
write_evenly
is 'the same writes to segments that are out of step raise no alarm' "$(status)" 0
done_testing
