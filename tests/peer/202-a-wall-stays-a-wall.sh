#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# A wall of the run's account and a wall of another account watch a drain and a broker's outage.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
# shellcheck source=../lib/walls.sh
. "$top_srcdir/tests/lib/walls.sh"
cd "$scratch" || exit

steer() { must alone reassign --operate --execute "$@"; }
arrive() { given "{topics: {$1: {partitions: {\"0\": {replicas: [3], isr: [3], adding: [], removing: []}}}}}"; }

brokers_with '{kraft: true, ends_moves: false, brokers: {"1": {}, "2": {}, "3": {}, "4": {}},
    topics: (({first: 0, second: 0, third: 0} | map_values({partitions: {"0": {replicas: [2], size: 50000000}}}))
        + {lonely: {partitions: {"0": {replicas: [4]}}}}),
    groups: {billing: {offsets: {first: {"0": 40}}}}}'
walls_open --bootstrap-server "$address"

jq -n '{goal: "drain", partitions: [{topic: ("first", "second", "third"), partition: 0, replicas: [3]}]}' >plan.json
steer --reassignment-json-file plan.json --expect-partitions 3 --throttle 1MB --parallel 1 --detach
ok 'its own wall has the run as one line of work' wall_awaits own '^. run +drain '
ok '... and in line 1' wait_text -E '^ HEALTHY .* run drain [0-9]+%'
ok 'the other wall has the moves' wall_awaits other '^. reassign +first-0 .*more may follow'
ok '... without a time for the whole' screen_lacks -E 'reassign .* left'

wall_open late --bootstrap-server "$address"
ok 'a wall that starts during the run stays on the overview' wall_awaits late '^. run +drain '

console_also 160x50 KAFOPS_NO_PANES= --bootstrap-server "$address"
wait_text -E '^ HEALTHY .* run drain' && keys 7
ok 'the page of the run has the health next to it' wait_text -E '│. Offline +0 '
ok '... and the lag' wait_text -E '│. billing .* 60$'
send C-c

for rate in 2MB 3MB 4MB; do steer --control drain --throttle $rate; done
arrive first
poll has_requests 'change order second=' 1
given '{brokers: {"4": {up: false}}}'
for wall in own other; do
    ok "the $wall wall shows the outage" wall_awaits $wall '^. Broker 4 .*is down'
done
for rate in 5MB 6MB; do steer --control drain --throttle $rate; done
for wall in own other; do
    ok "the $wall wall keeps the outage among its events" wall_awaits $wall '! Broker 4 went down'
    ok '... next to at most five lines of the run' has_few_run_events
done

given '{brokers: {"4": {up: true}}}'
arrive second
poll has_requests 'change order third=' 1
arrive third
poll has_no_run_process
ok 'its own wall has the end of the run' wall_awaits own 'A move ended for run drain.*3 done'
ok 'the other wall counts the moves in one line' wall_awaits other 'Moves since .*: 3 ended, [0-9]+ throttle changes'
for wall in own other late; do
    ok "the $wall wall still shows the overview, with the outage" wall_awaits $wall 'Broker 4 was down'
    ok '... and at most five lines of the run' has_few_run_events
done
must wall_awaits other 'Moves since'
keys 9
ok 'view 9 keeps each event' screen_has 'follower.replication.throttled.rate'
done_testing
