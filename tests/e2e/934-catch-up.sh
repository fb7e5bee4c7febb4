#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# A broker is wiped and started under a throttle. After 30 s, the time left is within 25 %.
# $1 is the version. RECORD names a trace to write.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=groups-lib.sh
. "$(dirname "$0")/groups-lib.sh"

command -v kcat >/dev/null || skip_all 'kcat is not installed'

is_in_sync()
{
    kcat -L -J -b "127.0.0.1:$BROKER1_PORT" -t orders | jq -e '.topics[0].partitions | all(.isrs | length == 2)' >/dev/null
}

groups_cluster "${1:-4.4.0}" 2
sandbox make orders 2 @1,2 'follower.replication.throttled.replicas=*'
# kcat's large batches are much faster than `sandbox fill`.
for partition in 0 1; do
    yes "$(printf %050000d 0)" | head -n 3600 | kcat -P -b "$KAFOPS_BOOTSTRAP" -t orders -p "$partition" -X linger.ms=100 ||
        bail_out "can't fill the topic"
done
sandbox kafka configs --alter --entity-type brokers --entity-name 2 \
    --add-config follower.replication.throttled.rate=3145728 >"$scratch/tool.log" 2>&1
load orders 100

console_start 160x50 KAFOPS_NO_PANES= "${connect[@]}" --view topics ${RECORD:+--record "$RECORD"}
wait_text orders
sandbox stop-broker 2
rm -r "${BROKER2_DIR:?}"/d[12]/{orders-*,*-checkpoint}
sandbox start-broker 2
started=$SECONDS
ok 'the progress pane shows the catch-up' wait_text -E 'catch-up +broker 2 '
sleep $((SECONDS < started + 30 ? started + 30 - SECONDS : 0))
row=$(screen | grep 'catch-up')
measured=$SECONDS
diag "after $((measured - started)) s: $row"
ok '... with bytes, rate and throttle' grep -qE 'MiB of [0-9]+ MiB +[0-9.]+ MiB/s, .*limited by its follower throttle, 3.0 MiB/s' <<<"$row"
[[ $row =~ ([0-9]+)-([0-9]+)s\ left ]] || bail_out 'the row has no time left'
forecast=$(((BASH_REMATCH[1] + BASH_REMATCH[2]) / 2))

keys 3 End
ok "the broker's page shows it too" wait_text -E 'Catching up ━.* MiB of '
screen | diag

WAIT=240 PAUSE=1 poll is_in_sync
took=$((SECONDS - measured))
ok "the middle of the range, $forecast s, is within 25 % of $took s" \
    test $((4 * forecast >= 3 * took && 4 * forecast <= 5 * took)) = 1
ok 'then the catch-up is gone' wait_gone -E 'catch-up|Catching up'
done_testing
