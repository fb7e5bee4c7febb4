#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Cordoned log dirs and eligible leader replicas, against Kafka's own tools. $1 is the version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"

kraft_up "${1:-4.4.0}" 3 --controllers 1 --set '*:max.request.partition.size.limit=2'
server=127.0.0.1:$BROKER1_PORT

batch() { isolated timeout 60 "$KAFOPS" "$@" --bootstrap-server "$server" </dev/null; }
cordon() { must sandbox kafka configs --alter --entity-type brokers --entity-name "$1" --add-config "cordoned.log.dirs=$2"; }
cordoned() { items 'select(.cordoned).log_dir' dirs | xargs; }
# plan TOPIC REPLICAS [LOG-DIRS]
plan() { echo "{\"version\":1,\"partitions\":[{\"topic\":\"$1\",\"partition\":0,\"replicas\":[$2]${3:+,\"log_dirs\":[$3]}}]}" >"$scratch/plan"; }
finds() { batch plan --reassignment-json-file "$scratch/plan" --json 2>/dev/null | grep -q "\"$1\""; }
execute() { sandbox kafka reassign-partitions --reassignment-json-file "$scratch/plan" --execute >"$scratch/tool.log" 2>&1; }
kafka_refuses() { ! execute && grep -q "$1" "$scratch/tool.log"; }
planned() { batch plan "$@" --output plan 2>"$scratch/batch.log" | tee "$scratch/plan" | jq -r '[.partitions[] | .replicas[], .log_dirs[]] | join(" ")'; }
kafops_eligible()
{
    items 'select(.leader < 0) | "\(.topic) \(.partition) \(.eligible_leader_replicas | sort | join(",")) \(.last_known_elr | join(","))"' \
        describe --replicas
}
kafka_eligible()
{
    sandbox kafka topics --describe --unavailable-partitions --bootstrap-server "$server" |
        sed -nE 's/.*Topic: (\S+)\s+Partition: ([0-9]+).*\sElr: ([0-9,]*)\s+LastKnownElr: ([0-9,]*).*/\1 \2 \3 \4/p' | sed 's/ 3,2 / 2,3 /' | sort
}
waiting() { items '"\(.topic):\(.waiting_for | join(","))"' describe --unavailable-partitions | uniq | xargs; }

printf '%s\n' 'kept 1 @3' 'moved 1 @1' 'safe 5 @2,3 min.insync.replicas=2' | must sandbox make
cordon 3 '*'
cordon 2 "$BROKER2_DIR/d1"
ok 'dirs shows the cordoned log dirs' poll prints "$BROKER2_DIR/d1 $BROKER3_DIR/d1 $BROKER3_DIR/d2" cordoned
console_start --bootstrap-server "$server"
keys 6
ok '... and so does the console' wait_text '0 offline, 3 cordoned'

plan moved 2 "\"$BROKER2_DIR/d1\""
ok 'the check refuses a cordoned log dir' finds dir-cordoned
plan moved 3
ok 'the check refuses a broker whose log dirs are all cordoned' finds broker-cordoned
plan kept 3 # changes nothing, until a heartbeat has told the controller about the cordon
poll kafka_refuses 'are cordoned'
plan kept 3,1
ok '... also if it only keeps its replica' finds broker-cordoned
ok '... as Kafka does' kafka_refuses 'all its log directories are cordoned'
ok 'a goal moves that replica too' prints '1,2' items '.target_replicas | sort | join(",")' plan --topic kept --replication-factor 2
ok 'a drain avoids both' prints "2 $BROKER2_DIR/d2" planned --drain 1
ok '... and Kafka accepts that plan' execute
ok '... and ends it' poll prints "$BROKER2_DIR/d2" items .log_dir dirs --replicas --topic moved
plan moved 2 "\"$BROKER2_DIR/d1\""
ok 'Kafka refuses a move into a cordoned log dir' kafka_refuses 'is cordoned\|InvalidReplicaAssignment'

must sandbox stop-broker 2
must sandbox kill-broker 3
ok 'offline partitions wait for their eligible replicas' poll prints 'kept:3 moved:2 safe:2,3' waiting
ok '... which are those of kafka-topics, on all pages' agree kafops_eligible kafka_eligible
must sandbox start-broker 3
ok 'a broker that was killed is no longer eligible' poll prints 'moved:2 safe:2' waiting
keys 1
ok 'the overview names the broker to start, and the risk' wait_text 'Type :rescue before you start broker 2'
ok '... and the rescue finds nothing to cut' grep -q '^To lose the least, start broker 2' <(batch rescue 2>&1)
must sandbox start-broker 2
ok '... and that broker gives all partitions a leader' wait_text -E 'Offline +0'
done_testing
