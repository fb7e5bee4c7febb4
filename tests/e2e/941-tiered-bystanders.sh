#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# 300 idle tiered partitions get a replica, while another topic uses the same fetcher. $1 is the version.
#
# shellcheck disable=SC2317  # poll calls the functions

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=production-lib.sh
. "$(dirname "$0")/production-lib.sh"

count=300
local_bytes() { cat "$BROKER1_DIR"/d?/tiered-*/*.log 2>/dev/null | wc -c; }
isr_shrinks() { grep -c 'other-0.*Shrinking ISR' "$BROKER1_DIR/broker.log"; }

# slowest_write PID: writes with acks=all while that process runs, and prints the longest time in ms.
slowest_write()
{
    local began
    while kill -0 "$1" 2>/dev/null; do
        began=${EPOCHREALTIME/[.,]/}
        echo record | client other -P -X acks=all || echo 999999
        echo $(((${EPOCHREALTIME/[.,]/} - began) / 1000))
    done | sort -n | tail -1
}

# add_replica TOPIC: sets $slowest, $seconds and $forecast.
add_replica()
{
    local options=(--reassignment-json-file "$1.json" --throttle 10MB) began
    jq -n "{partitions: [range($count) | {topic: \"$1\", partition: ., replicas: [1, 2]}]}" >"$1.json"
    read -ra forecast < <(batch plan "${options[@]}" --json | jq -r '.forecast | "\(.seconds_min) \(.seconds_max)"')
    began=$SECONDS
    isolated "$KAFOPS" reassign "${options[@]}" --bootstrap-server "$KAFOPS_BOOTSTRAP" --operate --execute \
        --expect-partitions $count --for 10m </dev/null >"$1.log" 2>&1 &
    slowest=$(slowest_write $!)
    ok "the $1 partitions get their replica" wait $!
    seconds=$((SECONDS - began))
    diag "$1: $seconds s, forecast ${forecast[0]} to ${forecast[1]} s; slowest write $slowest ms"
}

production_up "${1:-4.4.0}" 2 --tiered
must sandbox make <<END
other 1 @1,2 min.insync.replicas=2
plain $count @1
tiered $count @1 remote.storage.enable=true local.retention.ms=1000
END
for topic in plain tiered; do
    seq $((count * 20)) | must client $topic -P -p -1 -X sticky.partitioning.linger.ms=0
done
WAIT=300 poll prints 0 local_bytes
must sandbox slow-remote

add_replica plain
limit=$((slowest > 1000 ? 2 * slowest : 2000))
add_replica tiered
is 'the other topic stays in sync' "$(isr_shrinks)" 0
ok '... and its writes take under 2 s, or twice as long as next to plain partitions' test "$slowest" -lt $limit
ok 'the forecast allows for the slower pace' test "$seconds" -ge "${forecast[0]}" -a "$seconds" -le "${forecast[1]}"
done_testing
