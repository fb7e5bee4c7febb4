#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Chooses a drain in the form, edits one row in the matrix, changes the goal's targets, and runs the
# plan. No broker id or path is typed. $1 is the Kafka version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

version=${1:-2.8.2}
racks=(--set 1:broker.rack=a --set 2:broker.rack=b --set 3:broker.rack=a --set 4:broker.rack=c)
if [[ $version == 2.* ]]; then
    kafka_up "$version" 4 "${racks[@]}"
    connect=(--zookeeper "$KAFOPS_ZK")
else
    kraft_up "$version" 4 "${racks[@]}"
    connect=(--bootstrap-server "$KAFOPS_BOOTSTRAP")
fi
echo 'orders 3 @2,1' | sandbox make
sandbox fill orders 24000000 >/dev/null

# Both print "PARTITION BROKER:DIR" for the replicas that aren't on broker 2.
listed() { screen | sed -nE 's/^. orders +([0-9]) .* > ([34]) (d[12]).*/\1 \2:\3/p' | sort; }
on_disks()
{
    find "$KAFOPS_SANDBOX_DIR"/broker-[134]/d[12] -maxdepth 1 -name 'orders-[0-9]' |
        sed -E 's|.*broker-(.)/(d.)/orders-(.)|\3 \1:\2|' | sort
}
disks_have() { [ "$(on_disks)" = "$1" ]; }
leaders_are()
{
    [ "$(sandbox kafka topics --describe --topic orders | grep -oP 'Leader: \K[0-9]+' | xargs)" = "$1" ]
}
dir_under_cursor() { screen | grep -oP '\[\+[LR] \Kd[12]'; }

console_start 100x30 --operate "${connect[@]}"
wait_text ' 4/4 brokers ' && wait_text -E 'orders .* [KM]iB'
keys 7 Right Down Space Down Down Down Right Space
ok 'the result follows the boxes' wait_text -E '3 partitions change, .* to copy; 0 errors'
keys Enter && wait_text '[Plan]'
keys ':sort topic' Enter g    # the partitions differ in size by chance
ok 'the goal says why it chose the broker' screen_has -E 'Broker 3 +rack a .*chosen: no other fits'

keys Enter 4 Enter L
proposed=$(dir_under_cursor)
keys d
chosen=$(dir_under_cursor)
ok 'the row gets another log dir' test "$chosen" != "$proposed"
keys Down p Escape && go_down_to '3\b' && keys Right Space Down Space Enter
ok 'other targets are planned around the pins' wait_text 'around 2 pinned rows'
keys m
planned=$(listed)
ok '... so only the third row changes' grep -qE "^0 4:$chosen 1 3:d. 2 4:d.\$" <(xargs <<<"$planned")

keys c 50KiB/s && confirm_run
ok "the run's page lists a moving partition" wait_text -E 'orders [0-2] +1 > [34] .* [0-9]+% of '
keys t C-u && answer none
ok 'the run ends with its verification' wait_text -E 'VERIFIED +3 partitions'
ok "the brokers' disks agree with the screen" poll disks_have "$planned"
ok '... and so do the leaders' poll leaders_are '4 2 2'
done_testing
