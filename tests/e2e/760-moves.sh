#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# kafops follows a throttled reassignment and a log-dir move that Kafka's own tool has started.
# MOVES_KAFKA selects another Kafka version. MOVES_TRACE records the console.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

command -v jq >/dev/null || skip_all "jq is not installed"
version=${MOVES_KAFKA:-2.8.2}

ask() { "$KAFOPS" "$@" --zookeeper "$KAFOPS_ZK" --json; }
# watched TOPIC JQ: tests the list of the topic's items that --watch has printed.
watched() { jq -se "map(select(.topic == \"$1\") | .item) | $2" "$scratch/watch" >/dev/null; }
reaches() { WAIT=45 poll watched "$1" "any($2)" || { diag <"$scratch/watch"; return 1; }; }
controller_finished() { sandbox controller-log 'partition orders-0.*(caught up|finish)|caught up.*orders-0' | grep -q .; }
# reassign RATE [ARG...]: starts the plan, or changes its throttles.
reassign()
{
    local rate=$1
    shift
    [ "$version" != 2.5.1 ] || set -- --zookeeper "$KAFOPS_ZK"
    sandbox kafka reassign-partitions --bootstrap-server "$KAFOPS_BOOTSTRAP" --execute "$@" \
        --reassignment-json-file "$scratch/plan" --throttle "$rate" \
        --replica-alter-log-dirs-throttle "$rate" >"$scratch/tool" 2>&1 || diag <"$scratch/tool"
}

plan 14
kafka_up "$version" 2
source=$(sandbox controller)
target=$((3 - source))
printf '%s 1 @%d\n' orders "$source" audit.log "$source" | sandbox make
sandbox fill orders 40000000 >/dev/null
sandbox fill audit.log 40000000 >/dev/null
from=$(ask dirs --replicas --topic audit.log | jq -r '.items[0].log_dir')
to=${from%?}$((3 - ${from: -1}))
cat >"$scratch/plan" <<END
{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[$target]},
 {"topic":"audit.log","partition":0,"replicas":[$source],"log_dirs":["$to"]}]}
END
is 'a topic without moves is no error' "$("$KAFOPS" moves --zookeeper "$KAFOPS_ZK" --topic orders 2>&1),$?" \
    'kafops: no move is in progress,0'

"$KAFOPS" moves --zookeeper "$KAFOPS_ZK" --watch >"$scratch/watch" &
watcher=$!
e2e_pids="$e2e_pids $watcher"
E2E_VIEW=moves console_start --zookeeper "$KAFOPS_ZK" ${MOVES_TRACE:+--record "$MOVES_TRACE"}
reassign 300000
ok 'the copy is followed' reaches orders ".phase == \"copying\" and .adding_replicas == [$target] and .bytes_done > 0"
ok 'so is the log-dir move' reaches audit.log ".from_dir == \"$from\" and .to_dir == \"$to\" and .offset_lag > 0"
is '--topic selects moves' "$(ask moves --topic audit.log | jq -c '[.items[].kind]')" '["log-dir"]'

sandbox kill-broker "$target" >/dev/null
ok 'a dead target blocks the move' reaches orders ".phase == \"stuck\" and .waiting_for == $target and .seconds_left == null"
ok 'the console names the broker' wait_text "orders .*stuck.*broker $target is"
sandbox start-broker "$target" >/dev/null
ok 'the copy continues after a restart' poll watched orders 'last.phase == "copying"'
ok 'the rate is near the throttle' reaches audit.log '.bytes_per_s > 100000 and .bytes_per_s < 700000 and .seconds_left_min < .seconds_left_max'
ok 'the controller has not finished the move' eval '! controller_finished'

reassign 1000000000 --additional
ok 'the reassignment is done' reaches orders '.phase == "done" and .bytes_done == .bytes_total'
ok "the controller's log agrees" poll controller_finished
ok 'the log-dir move is done' reaches audit.log '.phase == "done"'
ok 'bytes never fall or exceed the total' watched orders 'all(.bytes_done <= .bytes_total) and (map(.bytes_done) | . == sort)'
kill "$watcher"
wait "$watcher"
is 'SIGTERM ends --watch' $? 143
