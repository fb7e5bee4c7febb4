#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The console without ZooKeeper. mktrace.py says what happens in the trace.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

# at SIZE SECONDS
at() { console_start "$1" replay --view overview "$TRACES/brokers-only.trace" --at "$2"; }

# looks NAME KEY...
looks()
{
    keys "${@:2}"
    ok "$1 at $size" golden "polled-$1-$size"
}

for size in 80x24 160x50; do
    at "$size" 3
    looks overview 1
    looks topics 2
    looks topic Enter
    looks brokers 3
    looks broker Enter
    looks dirs 6
    looks dir Enter
    at "$size" 13
    looks overview-unwell 1
    at "$size" 31
    looks overview-forbidden 1
    looks dirs-forbidden 6
done

at 80x24 1
ok 'until a broker answers, the screen has the error' screen_has 'last error  kafka01.example:9092: connection refused'
ok '... and does not mention ZooKeeper' screen_lacks ZooKeeper

at 160x50 3
keys 3
ok 'view 3 names the controller' screen_has '; controller 1'
ok '... without an epoch' screen_lacks 'controller epoch'
keys 6 Enter /
answer not-listed
ok 'a filter finds the replicas whose topic is not listed' screen_has '8 of 49 shown'
ok '... which are no orphans' screen_lacks orphan
keys Enter
ok 'a topic that is not listed may still exist' screen_has -E '^ team12.clicks.v1 +not listed'

at 80x24 21
ok 'without a controller, the data is stale' screen_has 'STALE: no working controller'
at 80x24 54
ok 'without an answer, the data is stale' screen_has 'STALE: no answer from the brokers'
ok '... and has its age' screen_has 'STALE 14 s'
ok '... and the last error' message_has 'NO BROKER ANSWERS since 03:00:40: kafka01.example:9092: connection refused'

ok '--from zookeeper needs ZooKeeper' says_once '--from zookeeper needs --zookeeper' 2 \
    "$KAFOPS" --bootstrap-server b1.invalid:9092 --from zookeeper
ok '... and changes nothing' says_once "--operate doesn't work with --from zookeeper" 2 \
    "$KAFOPS" --zookeeper zk1.invalid:2181 --from zookeeper --operate
ok 'without a cluster, the message names both options' says_once ', or --bootstrap-server kafka1:9092' 2 "$KAFOPS"

console_start 120x35 KAFOPS_NO_PANES= replay --view overview "$TRACES/brokers-only.trace" --at 3
wait_text -E '^ HEALTHY'
ok 'no pane has half of the headline' screen_lacks 'as the brokers report it'
done_testing
