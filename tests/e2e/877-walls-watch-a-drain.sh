#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# A wall of the run's account and a wall of another account watch a drain and a broker's outage.
# $1 is the version; Kafka 4 runs in KRaft mode.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"
# shellcheck source=../lib/walls.sh
. "$(dirname "$0")/../lib/walls.sh"
cd "$scratch" || exit

steer() { batch reassign --operate --execute "$@" >batch.log 2>&1 || { diag <batch.log; return 1; }; }

version=${1:-2.8.2}
if [[ $version == 4* ]]; then
    kraft_up "$version" 3 --controllers 1 --separate-controllers
    cluster=(--bootstrap-server "$KAFOPS_BOOTSTRAP") victim=3
else
    kafka_up "$version" 3
    cluster=(--zookeeper "$KAFOPS_ZK") victim=3
    [ "$(sandbox controller)" != 3 ] || victim=1
fi
target=$((4 - victim))
printf '%s\n' 'orders 3 @2' 'clicks 3 @2' "lonely 1 @$victim" | must sandbox make
must sandbox fill orders 90000000
must sandbox fill clicks 90000000
must batch wait --until healthy --for 60 >batch.log
XDG_STATE_HOME=$scratch/.local/state walls_open "${cluster[@]}" # the state folder of batch

# The low throttle keeps the run open until the outage has ended.
jq -n --argjson to "$target" '{goal: "drain", partitions: [{topic: ("orders", "clicks"), partition: range(3), replicas: [$to]}]}' >plan.json
must steer --reassignment-json-file plan.json --expect-partitions 6 --throttle 300KB --parallel 2 --detach
ok 'its own wall has the run as one line of work' wall_awaits own '^. run +drain '
ok 'the other wall has the moves' wall_awaits other '^. reassign .*more may follow'
ok '... without a time for the whole' screen_lacks -E 'reassign .* left'
for rate in 400KB 200KB 300KB; do must steer --control drain --throttle $rate; done

must sandbox kill-broker "$victim"
for wall in own other; do
    ok "the $wall wall shows the outage" wall_awaits $wall "^. Broker $victim .*is down"
    ok '... and its event' wall_awaits $wall "! Broker $victim went down"
    ok '... next to at most five lines of the run' has_few_run_events
    show_screen
done
must sandbox start-broker "$victim"

must batch wait --until healthy --for 90 >batch.log
must steer --control drain --throttle 20MB
must batch wait --until moved --run drain --for 150 >batch.log
ok 'its own wall has the end of the run' wall_awaits own 'A move ended for run drain.*6 done'
ok 'the other wall counts the moves in one line' wall_awaits other 'Moves since .* ended, [0-9]+ throttle changes'
for wall in own other; do
    ok "the $wall wall still shows the overview, with the outage" wall_awaits $wall "Broker $victim was down"
    ok '... and at most five lines of the run' has_few_run_events
    show_screen
done
done_testing
