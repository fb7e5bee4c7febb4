#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Throttles that Kafka's own tool sets: they serve the move while it runs, and are left over when it has ended.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

command -v jq >/dev/null || skip_all "jq is not installed"

throttles() { "$KAFOPS" throttles --zookeeper "$KAFOPS_ZK" --from zookeeper --json; }
# all_of JQ: the items pass it.
all_of() { throttles >"$scratch/throttles"; jq -ne "input | $1" "$scratch/throttles" >/dev/null; }

# reassign ARG...: the plan, by the tool.
reassign() { sandbox kafka reassign-partitions --reassignment-json-file "$scratch/plan" "$@" >"$scratch/tool" 2>&1 || { diag <"$scratch/tool"; return 1; }; }

kafka_up 2.8.2 2
sandbox make e2e.throttled 1 1
leader=$("$KAFOPS" describe --zookeeper "$KAFOPS_ZK" --json | jq '.items[] | select(.topic == "e2e.throttled") | .replicas[0]')
other=$((3 - leader))
sandbox fill e2e.throttled 20000000 >/dev/null
printf '{"version":1,"partitions":[{"topic":"e2e.throttled","partition":0,"replicas":[%d]}]}\n' "$other" >"$scratch/plan"
"$KAFOPS" throttles --zookeeper "$KAFOPS_ZK" >"$scratch/out" 2>"$scratch/err"
is 'without throttles that is said' "$?,$(cat "$scratch/out" "$scratch/err")" '0,kafops: no throttle is set'

"$KAFOPS" throttles --zookeeper "$KAFOPS_ZK" --from brokers >"$scratch/out" 2>"$scratch/err"
is '... also with --from brokers' "$?,$(cat "$scratch/out" "$scratch/err")" '0,kafops: no throttle is set'
"$KAFOPS" throttles --bootstrap-server "$KAFOPS_BOOTSTRAP" >"$scratch/out" 2>"$scratch/err"
is '... and without ZooKeeper' "$?,$(cat "$scratch/out" "$scratch/err")" '0,kafops: no throttle is set'

ok 'the tool begins a move that is throttled' reassign --execute --throttle 1000
ok 'two rates a broker and two lists are found' eval 'poll all_of "[.items[] | .scope] == [\"broker\",\"broker\",\"broker\",\"broker\",\"topic\",\"topic\"]"'
ok 'the source is served by its leader rate' all_of \
    '.items[] | select(.name == "'"$leader"'" and (.setting | startswith("leader"))) | .serves == [{topic: "e2e.throttled", partition: 0, broker: '"$leader"'}] and .value == "1000"'
ok 'the target by its follower rate' all_of \
    '.items[] | select(.name == "'"$other"'" and (.setting | startswith("follower"))) | .serves == [{topic: "e2e.throttled", partition: 0, broker: '"$other"'}]'
ok 'nothing is left over while it runs' all_of 'all(.items[]; .leftover == false)'

ok 'the tool sets it free' reassign --execute --additional --throttle 100000000
ok 'when it has ended all is left over' eval 'poll all_of "(.items | length) == 6 and all(.items[]; .leftover == true and .serves == [])"'
jq -c '.items[] | [.scope, .name, .setting, .value, .serves, .leftover]' "$scratch/throttles" | diag

# A throttle that stayed holds back a follower that was down: the cause is named, and the command given removes it.
held_by() { "$KAFOPS" throttles --zookeeper "$KAFOPS_ZK" --json | jq -c '[.items[] | select(.holds_back != []) | .setting] | unique'; }
isr_size_is() { [ "$("$KAFOPS" describe --zookeeper "$KAFOPS_ZK" --json | jq -c '.items[] | select(.topic == "e2e.held") | .isr | length')" = "$1" ]; }
sandbox make e2e.held 1 "@$leader,$other"
sandbox kafka configs --alter --entity-type topics --entity-name e2e.held --add-config "follower.replication.throttled.replicas=0:$other" >"$scratch/tool" 2>&1
sandbox kafka configs --alter --entity-type brokers --entity-name "$other" --add-config follower.replication.throttled.rate=10000 >"$scratch/tool" 2>&1
sandbox stop-broker "$other" >/dev/null
sandbox fill e2e.held 150000000 >/dev/null
sandbox start-broker "$other" >/dev/null
ok 'a throttle that holds back a follower names it' eval 'poll eval "held_by | grep -q throttled.replicas"'
ok '... and is not leftover' all_of 'all(.items[] | select(.holds_back != []); .leftover == false)'
ok 'the follower stays out of sync' isr_size_is 1
sandbox kafka configs --alter --entity-type topics --entity-name e2e.held --delete-config follower.replication.throttled.replicas >"$scratch/tool" 2>&1
ok 'without the list it catches up' poll isr_size_is 2
done_testing
