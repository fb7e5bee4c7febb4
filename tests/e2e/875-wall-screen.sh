#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# After a broker has died and returned, the wall screen alone says what happened, and view 9 leads
# to the partitions. $1 is the version; Kafka 4 runs in KRaft mode.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"

version=${1:-3.9.1}
clock='[0-9]{2}:[0-9]{2}:[0-9]{2}'

if [[ $version == 4* ]]; then
    kraft_up "$version" 2 --separate-controllers
    cluster=(--bootstrap-server "$KAFOPS_BOOTSTRAP") victim=2
else
    kafka_up "$version" 2
    cluster=(--zookeeper "$KAFOPS_ZK") victim=$((3 - $(sandbox controller)))
fi
printf '%s\n' "lonely 3 @$victim" 'orders 4 @1,2' | must sandbox make

console_start 160x50 KAFOPS_VIEW=overview KAFOPS_NO_PANES= "${cluster[@]}"
must wait_text -E '7 in 2 topics'
must wait_text -E '^ HEALTHY'
must sandbox kill-broker "$victim"
ok 'the first pane shows the incident' wait_text -E "^. Broker $victim .*is down"
ok '... and its harm' wait_text '3 offline: lonely'
ok '... as unhealthy' screen_has -E '^ UNHEALTHY'
ok '... and so does the table of brokers' wait_text -E "^ +$victim +down"
# The headline forgets an outage of under 2 s. The history lists the partitions after 5 s.
poll grep -rqs --include='*.events' '^row.leader-changed.*lonely' "$scratch"
must sandbox start-broker "$victim"

ok 'after the recovery, the headline remembers' \
    wait_text -E "^. 3 partitions were offline (from|for) .*; broker $victim was down"
ok '... and the cluster is healthy' wait_text -E '^ HEALTHY'
ok 'an event names the cause' screen_has -E "$clock +Broker $victim was down for [0-9ms]+: 3 partitions offline"
ok '... and another the return' screen_has -E "$clock +Broker $victim came up"
ok 'the sparkline shows the peak' screen_has -E '^. Offline +0 .*▇.* max 3'
show_screen

keys 9 /
typed 'broker-down lonely'
keys Enter Enter
ok 'the event opens into its partitions, the offline ones first' screen_has -E '^> lonely +[0-2] '
keys Enter
ok 'Enter opens the topic' screen_has -E '^─ lonely +3 partitions'
keys Escape b
ok 'b opens the broker' screen_has -E "^─ broker $victim "

console_start 80x24 KAFOPS_VIEW=overview "${cluster[@]}"
ok 'a console that opens later remembers too, also at 80x24' \
    wait_text -E '^ HEALTHY +3 partitions were offline'
show_screen
done_testing
