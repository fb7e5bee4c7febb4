#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# In ZooKeeper mode, a new command can't see a broker that has stopped without replicas. A console agrees.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_with '{
    brokers: {"1": {}, "2": {}, "3": {}, "4": {}, "5": {}},
    topics: {orders: {partitions: {"0": {replicas: [1, 2, 4, 5]}}}}
}'
console_start 80x24 --bootstrap-server "$address" --view overview
wait_text -E 'Log dirs +5$'
given '{brokers: {"3": {up: false}}}'
ok 'the overview notes that the empty broker has left' wait_text -E 'Brokers +4/4 +all up; broker 3 left, without replicas'
ok '... and stays healthy' screen_has -E '(^| )HEALTHY'
is '... as a new command does' "$(answer_of '.items[].status' status)" '0 "ok"'

given '{brokers: {"4": {up: false}}}'
ok 'a broker that stops with its replicas is a fault' wait_text 'Start broker 4'
ok '... and the only one' screen_lacks 'Start broker 3'
given '{brokers: {"4": {up: true}}}'
wait_text 'broker 4 was down'
given '{brokers: {"5": {up: false}}}'
ok 'the red row names the broker that is down now, before an earlier outage' \
    wait_text -E 'Brokers +3/4 .* broker 5 down; broker 4 was down'
done_testing
