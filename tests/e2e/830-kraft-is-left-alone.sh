#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# kafops doesn't support KRaft. It opens such a cluster, says so, and changes nothing.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"

need_kafka 3.9.1
must sandbox prepare --kafka 3.9.1
java=(env LD_PRELOAD= java -Xmx256m -XX:TieredStopAtLevel=1
    -cp "${KAFOPS_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/kafops}/jars/3.9.1/*")
read -r broker quorum < <(python3 -c '
import socket
print(*["127.0.0.1:%d" % s.getsockname()[1] for s in [socket.create_server(("127.0.0.1", 0)) for _ in "ab"]])')
printf '%s\n' process.roles=broker,controller node.id=1 "controller.quorum.voters=1@$quorum" \
    "listeners=PLAINTEXT://$broker,CONTROLLER://$quorum" controller.listener.names=CONTROLLER \
    "log.dirs=$scratch/d1,$scratch/d2" log.cleaner.enable=false >"$scratch/server.properties"
must "${java[@]}" kafka.tools.StorageTool format -t 9lkx3AmZTqWkXrJVxXnI8g -c "$scratch/server.properties"
"${java[@]}" kafka.Kafka "$scratch/server.properties" >"$scratch/broker.log" 2>&1 &
at_exit "kill -KILL $!; wait $! 2>/dev/null"

batch() { isolated timeout 60 "$KAFOPS" "$@" --bootstrap-server "$broker" </dev/null; }

# is_refused ARG...
is_refused() { exits_with 3 "$@" --operate --execute && grep -q 'runs in KRaft mode' "$scratch/batch.log"; }

ok 'info has the mode' poll prints kraft items 'select(.name == "mode").value' info
must "${java[@]}" org.apache.kafka.tools.TopicCommand --bootstrap-server "$broker" --create --topic orders
ok 'a command lists the topics' poll prints orders items .topic topics
ok '... with a warning' grep -q 'KRaft is not supported' <(batch topics 2>&1)

console_start --bootstrap-server "$broker" --operate
ok 'the console warns' wait_message 'KRaft is not supported'
ok '... and is read-only in spite of --operate' screen_has READ-ONLY
keys 1 3 Enter 4 5 6 Enter 7 8 2 Enter
ok '... and opens every view' wait_text 'orders   1 partition'

ok 'a deletion is refused' is_refused delete --topic orders --expect-count 1
from=$(items .log_dir dirs --replicas --topic orders)
echo "{\"partitions\":[{\"topic\":\"orders\",\"partition\":0,\"replicas\":[1],\"log_dirs\":[\"${from%?}$((3 - ${from: -1}))\"]}]}" >"$scratch/plan"
ok 'a run is refused' is_refused reassign --reassignment-json-file "$scratch/plan" --expect-partitions 1 \
    --replica-alter-log-dirs-throttle 1MB
is 'no change has reached the journal' "$(journal 'map(select(.phase == "intent")) | length')" 0
done_testing
