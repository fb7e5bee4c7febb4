#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# kafops follows a throttled reassignment and a log-dir move that Kafka's own tool has started.
# Then the console drains a broker and a log dir by keys.
# $1 is the Kafka version. MOVES_TRACE records the console.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

command -v jq >/dev/null || skip_all "jq is not installed"
version=${1:-2.8.2}
rate=300000

ask() { "$KAFOPS" "$@" --zookeeper "$KAFOPS_ZK" --json; }
# watched TOPIC JQ: tests the list of the topic's items that --watch has printed.
watched() { jq -se "map(select(.topic == \"$1\") | .item) | $2" "$scratch/watch" >/dev/null; }
reaches() { poll watched "$1" "any($2)" || { diag <"$scratch/watch"; return 1; }; }
controller_finished() { sandbox controller-log 'partition orders-0.*(caught up|finish)|caught up.*orders-0' | grep -q .; }
reassign()
{
    [ "$version" != 2.5.1 ] || set -- --zookeeper "$KAFOPS_ZK"
    sandbox kafka reassign-partitions --bootstrap-server "$KAFOPS_BOOTSTRAP" --execute "$@" \
        --reassignment-json-file "$scratch/plan" --throttle "$rate" >"$scratch/tool" 2>&1 || diag <"$scratch/tool"
}

enter() { keys C-u && typed "$1" && keys Enter; }
confirm() { keys Enter && wait_text 'Type how many' && answer "$1"; }
throttles() { ask throttles | jq -r '.items[] | "\(.name) \(.setting) \(.value)"'; }
has_rate() { throttles | grep -qxE "$source follower.replication.throttled.rate ($1|$(($1 - 3)))"; }
place() { ask dirs --replicas --topic "$1" | jq -r '[.items[] | "\(.broker):\(.log_dir)"] | join(" ")'; }
is_at() { [[ $(place "$1") =~ ^$2$ ]]; }
lag() { screen | sed -n 's/^ *LAG *\([0-9,]*\) offset.*/\1/p' | tr -d , | grep .; }
lag_is_below() { [ "$(lag || echo "$1")" -lt "$1" ]; }

WAIT=90
# Each fetch of 1 MB takes 0.1 s. So a copy outlasts a broker that applies its throttle late.
kafka_up "$version" 2 --set '*:replica.fetch.min.bytes=9000000' --set '*:replica.fetch.wait.max.ms=100'
source=$(sandbox controller)
target=$((3 - source))
printf '%s 1 @%d\n' orders "$source" audit.log "$source" | sandbox make
sandbox fill orders 40000000 >/dev/null
sandbox fill audit.log 40000000 >/dev/null
from=$(ask dirs --replicas --topic audit.log | jq -r '.items[0].log_dir')
to=${from%?}$((3 - ${from: -1}))
cat >"$scratch/plan" <<END
{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[$target]}]}
END
is 'a topic without moves is no error' "$("$KAFOPS" moves --zookeeper "$KAFOPS_ZK" --topic orders 2>&1),$?" \
    'kafops: no move is in progress,0'

# An unthrottled log-dir move ends within a second.
sandbox kafka configs --alter --entity-type brokers --entity-name "$source" \
    --add-config "replica.alter.log.dirs.io.max.bytes.per.second=$rate" 2>&1 | grep -v SLF4J | diag
wait_config "$source" "brokers/$source" log.dirs.io.max

"$KAFOPS" moves --zookeeper "$KAFOPS_ZK" --watch >"$scratch/watch" &
watcher=$!
at_exit "[ -z \"\$watcher\" ] || kill $watcher"
console_start KAFOPS_VIEW=moves --operate --zookeeper "$KAFOPS_ZK" ${MOVES_TRACE:+--record "$MOVES_TRACE"}
reassign
# Kafka's tool would also reassign the partition. That can stop the copy for good (KAFKA-9087).
sandbox move-dir audit.log "$source" "$to"
ok 'the copy is followed' reaches orders ".phase == \"copying\" and .adding_replicas == [$target] and .bytes_done > 0"
ok 'so is the log-dir move' reaches audit.log ".from_dir == \"$from\" and .to_dir == \"$to\" and .offset_lag > 0"
keys 6
ok 'view 6 shows the copy in its target dir' wait_text -E "${to##*/} +online .*[0-9]% audit.log"
keys 5
is '--topic selects moves' "$(ask moves --topic audit.log | jq -c '[.items[].kind]')" '["log-dir"]'

sandbox kill-broker "$target" >/dev/null
ok 'a dead target blocks the move' reaches orders ".phase == \"stuck\" and .waiting_for == $target and .seconds_left == null"
ok 'the console names the broker' wait_text -E "orders .*stuck.*broker $target is"
sandbox start-broker "$target" >/dev/null
ok 'the copy continues after a restart' poll watched orders 'last.phase == "copying"'
ok 'the rate is near the throttle' reaches audit.log '.bytes_per_s > 100000 and .bytes_per_s < 700000 and .seconds_left_min < .seconds_left_max'
ok 'the controller has not finished the move' eval '! controller_finished'

for topic in orders audit.log; do
    keys / && enter "$topic" && keys t && enter 1GB/s
    wait_text -E 'Nothing has been sent yet' && keys Enter
    ok "t raises the throttle of $topic" wait_text -E "> $topic .* done"
done
ok 'the reassignment is done' reaches orders '.phase == "done" and .bytes_done == .bytes_total'
ok "the controller's log agrees" poll controller_finished
ok 'the log-dir move is done' reaches audit.log '.phase == "done"'
ok 'bytes never fall or exceed the total' watched orders 'all(.bytes_done <= .bytes_total) and (map(.bytes_done) | . == sort)'
kill "$watcher"
wait "$watcher"
is 'SIGTERM ends --watch' $? 143
watcher=

# The throttles of Kafka's tool stay. The runs must leave them as they are.
before=$(throttles)
[ -n "$before" ] || bail_out "Kafka's tool has left no throttle"
poll is_at orders "$target:[^ ]*"    # the source deletes its replica after the move
home=$(place orders)
plan_drain "$target"
wait_text -E '1 partition changes, .* to copy; 0 errors'
keys c && enter 50KiB/s
ok 'the start says that it is safe to stop' wait_text 'You can pause'
is '... and has sent nothing' "$(throttles)" "$before"
confirm_run
ok 'the drain runs' wait_text -E "RUNNING +drain-$target: 0 of 1 done, 1 moving"
ok '... with its throttle' poll has_rate 51200
keys Enter
ok 'view 5 has the run' wait_text -E "Run drain-$target, running"
keys / && enter orders && wait_text -E "> orders +0 +$target > $source" && keys t && enter 100KiB/s
ok 't raises the throttle in place' poll has_rate 102400
keys r p
ok 'p pauses the run' poll has_rate 1000
keys :quit Enter
ok 'quitting warns of the pause' wait_text -E "isn't finished. If you leave it, it stays paused"
enter no && keys c
ok 'c continues the run' poll has_rate 102400

keys :quit Enter && enter interrupt
ended_with 0
console_start KAFOPS_VIEW= --operate --zookeeper "$KAFOPS_ZK"
ok 'after an interrupt, the console offers the run' wait_text -E "Run drain-$target is unfinished"
keys 7
ok '... and 7 opens it' wait_text 'No process drives this run'
keys c
ok 'the run is resumed' wait_text 'RUNNING '
keys t && enter none
ok '... and finishes' wait_text -E "DONE +drain-$target: 1 of 1 done"
ok 'the run checks the goal' wait_text -E "GOAL +Broker $target is empty"
ok 'the brokers agree' poll is_at orders "$source:[^ ]*"
is 'the throttles are as before' "$(throttles)" "$before"
keys r w && enter "$scratch/report" && wait_text -E 'Saved to'
ok 'w saves the report' grep -q "Broker $target is empty" "$scratch/report"

keys q u && enter none && confirm_run
ok 'u plans the undo, which runs like any plan' wait_text -E 'DONE +undo-drain'
ok '... and restores broker and log dir' poll is_at orders "$home"

# drain_dir: moves audit.log back, and opens the move.
drain_dir()
{
    keys Enter && wait_text '[Plan]'
    wait_text -E '1 partition changes, .* to copy; 0 errors'
    keys c && enter 200KiB/s && confirm_run
    wait_text -E 'RUNNING +free' && keys Enter
    wait_text -E '> audit.log +0 .*(copying|queued|stuck)' && keys Enter
}
keys 6 / && enter "broker:$source ${to##*/}" && keys R && drain_dir
ok 'a log-dir move names its run' wait_text -E 'STARTED +run free'
keys C && wait_text -E 'Cancel the move of 1 '
ok 'a cancel warns that retention stays off' screen_has 'retention and compaction stay'
confirm 1
ok 'C cancels it' wait_text -E 'Run free.*: cancelled'
ok '... and names the replica without retention' screen_has 'audit.log 0: Retention'
ok '... and the replica stays' poll is_at audit.log "$source:$to"
keys 7 && wait_text -E CANCELLED && keys R && drain_dir
ok 'the lag falls' poll lag_is_below "$(poll lag)"
keys t && enter none && keys :runs Enter
ok 'the log dir is drained' wait_text -E '> free.* done +1 of 1 done'
ok 'the broker agrees' poll is_at audit.log "$source:$from"
is 'the throttles are as before again' "$(throttles)" "$before"
terminals_stop

# The cluster is put into the state in which the earlier release left its run.
sandbox add-broker >/dev/null
echo 'shipments 3 @1' | sandbox make
sandbox fill shipments 24000000 >/dev/null
sandbox kafka configs --alter --entity-type brokers --entity-name 3 \
    --add-config follower.replication.throttled.rate=100000 2>&1 | diag
sandbox kafka configs --alter --entity-type topics --entity-name shipments \
    --add-config follower.replication.throttled.replicas=1:3 2>&1 | diag
echo '{"version":1,"partitions":[{"topic":"shipments","partition":1,"replicas":[3]}]}' >"$scratch/plan"
ask reassign --operate --execute --reassignment-json-file "$scratch/plan" --expect-partitions 1 --no-wait \
    --runs-dir "$scratch/forgotten" | diag
czxid=$(($(sandbox zk stat /brokers/topics/shipments 2>&1 | sed -n 's/^cZxid = //p')))
sed -E "s/orders/shipments/; s|/data/broker-|${from%/broker-*}/broker-|g; s/\"czxid\":76/\"czxid\":$czxid/" \
    "$top_srcdir/tests/released/78d5035/unfinished.json" |
    jq --arg id "$(ask brokers | jq -r .cluster_id)" --argjson now "$(now_ms)" \
        '.cluster_id = $id | .started_at = $now' >"$scratch/released.json"
is 'the move of the earlier release is in progress' "$(ask moves | jq -r '.items[].topic')" shipments
ask reassign --operate --execute --resume "$scratch/released.json" --throttle 20MB >"$scratch/resumed"
is 'its run resumes and ends' "$?: $(jq -r '[.items[].state] | join(" ")' "$scratch/resumed")" '0: done done done'
is '... with the throttles restored' "$(throttles)" "$before"
done_testing
