#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# A small disk fills, and the overview's advice saves it while the producer writes. $1 is the version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=groups-lib.sh
. "$(dirname "$0")/groups-lib.sh"

command -v kcat >/dev/null || skip_all 'kcat is not installed'
cd "$scratch" || exit
mkdir probe
mount -t tmpfs kafops-test probe 2>/dev/null || skip_all "can't mount a tmpfs"
umount probe

run_line() { isolated bash -c "kafops() { '$KAFOPS' \"\$@\"; }; $1" </dev/null >followed.log 2>&1; }
is_in_small() { [ "$(items .log_dir dirs --replicas --topic clicks)" = "$small" ]; }
used_bytes() { df -B1 --output=used "$small" | tail -n 1; }
uses_less_than() { [ "$(used_bytes)" -lt "$1" ]; }
has_end() { [ "$(end_offset clicks)" -ge "$1" ]; }

# A broker makes its first retention check 30 s after its start, so a shorter interval would come late.
groups_cluster "${1:-4.4.0}" 1 --small-dir 1:1=64m --set '*:log.segment.delete.delay.ms=2000' \
    --set '*:log.retention.check.interval.ms=30000' --set '*:log.index.size.max.bytes=65536'
small=$BROKER1_DIR/d1
sizes=()
[[ ${1:-4} = 4* ]] || sizes=(--log-dir-size "1:$small=64MiB")
must sandbox make clicks 1 1 segment.bytes=1048576
is_in_small || must sandbox move-dir clicks 1 "$small"
poll is_in_small
yes "$(printf %999s x)" | head -n 45000 | kcat -P -b "$KAFOPS_BOOTSTRAP" -t clicks
load clicks 40

batch status --sample 10s "${sizes[@]}" >answer.log
head -n 12 answer.log | diag
advice=$(tr -s ' \n' ' ' <answer.log | grep -o 'kafops delete-records .* --topic clicks --all')
ok 'the advice offers to delete records, after the move that keeps them' \
    grep -qE 'To move .* If that is too slow, .* delete its records' <(tr -s ' \n' ' ' <answer.log)
must run_line "$advice"
before=$(used_bytes)
ok 'its options work as printed' run_line "$advice $(grep -o -- '--operate --execute.*' followed.log)"
begun=$(now_ms)
diag <followed.log
read -r seconds mebibytes < <(sed -nE 's/.*Within ([0-9]+)s, .* gets back ([0-9]+) MiB to .*/\1 \2/p' followed.log)
is 'the result announces the retention check and the delay' "$seconds" 32
# The producer adds less than 2 MiB meanwhile.
ok 'df shows the announced space' poll uses_less_than $((before - (mebibytes - 2) * 1048576))
ok '... in time' in_time 'the space' $(($(now_ms) - begun)) $((seconds * 1000))

start=$(first_offset clicks)
poll has_end $((start + 200))
is 'the producer has lost no record since the new start' \
    "$(kcat -C -q -b "$KAFOPS_BOOTSTRAP" -t clicks -o beginning -c 200 -f '%o %k\n' | awk '{ print $1 - $2 }' | sort -u)" 45000
is '... and has had no error' "$(cat kcat.log)" ''

must sandbox make old 1 1
must sandbox commit 1 old
batch delete --topic old --operate --execute --expect-count 1 --expect-cluster "$(batch status --json | jq -r .cluster_id)" --wait >/dev/null
has_group() { [ -n "$(items .group groups)" ]; }
if grep -q 'without a topic: group-0' batch.log; then
    ok 'a group that the deletion of its topic names can be deleted' batch delete --group group-0 --operate --execute
fi
ok 'no group stays' poll eval '! has_group'
done_testing
