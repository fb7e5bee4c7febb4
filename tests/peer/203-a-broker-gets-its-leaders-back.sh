#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Broker 3 has restarted, and no election has followed. Broker 2 lacks one leader, and 4 prefers none.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_with '{kraft: true, brokers: {"1": {}, "2": {}, "3": {}, "4": {}}, topics: {orders: {partitions: {
    "0": {replicas: [3, 1], leader: 1}, "1": {replicas: [3, 2], leader: 2}, "2": {replicas: [2, 1, 4], leader: 1},
    "3": {replicas: [2]}}}}}'

console_start 120x35 KAFOPS_NO_PANES= --operate --bootstrap-server "$address" --view overview
ok 'the overview names the broker' wait_text -E 'Not preferred +3 +broker 3 leads nothing'
ok 'without a profile, line 1 names the server' wait_text -E "^ HEALTHY +script +$address "
# Tab skips a pane that has no rows yet.
poll eval 'keys Tab && screen_has -E "^> +1 +up"'
go_down_to '3 +up' && keys E
ok 'E works on its row of the overview' wait_text 'Elect 2 preferred leaders'

console_start --operate --bootstrap-server "$address" --view brokers
ok 'the list of brokers names it too' wait_text 'Broker 3 leads nothing. Press E on its row'
wait_text ' HEALTHY' && keys E
ok 'a broker that has its leaders needs no election' wait_text 'leads all partitions that prefer it'
go_down_to '3 ' && keys E
wait_text 'Elect 2 preferred leaders' && answer yes
poll has_requests 'change elect' 1
is "E elects only this broker's leaders" "$(changes)" 'elect orders=3 orders=3'
keys 3
ok '... and the line disappears' wait_gone 'leads nothing'
given '{brokers: {"4": {up: false}}}'
wait_text '1 down' && keys g E
ok 'a broker that is down gets no election' wait_text 'This broker is down'
done_testing
