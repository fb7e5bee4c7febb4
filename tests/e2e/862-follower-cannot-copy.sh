#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# A leader has a damaged record, so no follower gets past it. One reading claims no progress, and
# the advised sample shows the stall. Another topic has a batch that exceeds its segments.
# $1 is the version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=groups-lib.sh
. "$(dirname "$0")/groups-lib.sh"

command -v kcat >/dev/null || skip_all 'kcat is not installed'

status_says() { batch status "${@:2}" >"$scratch/status.log"; grep -qF -- "$1" "$scratch/status.log"; }
has_bytes() { batch moves --json | jq -e '.items[0].bytes_done > 0' >/dev/null; }
sampled() { jq -r ".items[] | select(.topic == \"$1\") | $2" "$scratch/moves.log"; }
set_segment() { must sandbox kafka configs --alter --topic wide --add-config "segment.bytes=$1"; }
reassign() { must sandbox kafka reassign-partitions "$1" --reassignment-json-file "$scratch/plan.json"; }
has_moved() { batch describe --topic wide --json | jq -e '.items[0].replicas == [2]' >/dev/null; }

groups_cluster "${1:-2.8.2}" 2
must sandbox make <<<$'lags 1 @1,2\nmoves 1 @1\nwide 1 @1 max.message.bytes=3000000'
printf '%2500000s\n' x | LD_PRELOAD='' must kcat -P -b "$KAFOPS_BOOTSTRAP" -t wide -X message.max.bytes=3000000
set_segment 1048576
must sandbox stop-broker 2
for topic in lags moves; do
    must sandbox fill $topic 3000000
    segment=$(echo "${BROKER1_DIR:?}"/d?/$topic-0/*.log)
    must dd of="$segment" bs=1 seek=$(($(stat -c %s "$segment") - 20)) conv=notrunc <<<damaged
done
must sandbox start-broker 2

jq -n '{version: 1, partitions: [{topic: ("moves", "wide"), partition: 0, replicas: [2]}]}' >"$scratch/plan.json"
reassign --execute
poll has_bytes
ok 'one reading of a move claims no progress' grep -qE ' started +progress unknown' <(batch moves)
read -ra advice < <(batch moves >/dev/null; sed -n 's/.*stalled copies, add //p' "$scratch/batch.log")
batch moves "${advice[@]}" --json >"$scratch/moves.log" &
sampling=$!

ok 'one reading of a follower names the sample that can tell' status_says 'catches up, add --sample 10s.'
ok '... which finds no copy' status_says 'The cause is unknown' --sample 10s
wait $sampling
is 'the advised sample shows that the move is stuck' "$(sampled moves .phase)" stuck
is '... and names segment.bytes only where a batch can exceed it' \
    "$(sampled wide '.why | test("segment.bytes")') $(sampled moves '.why | test("segment.bytes")')" 'true false'
set_segment 3000000
reassign --cancel
reassign --execute
ok '... and its advice ends that move' poll has_moved
done_testing
