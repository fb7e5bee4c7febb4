#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Each option and key that steers a run gives its order, and the run's file shows the order.
# The broker is tests/peer/controller. The run's move never ends, because its target is down.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

CLUSTER_ID=kNv3pXoQTmuHx2d0aFqZxw
run_file=$scratch/.local/state/kafops/runs/$CLUSTER_ID/grow.json

peer_answers() { IFS= read -r -t 60 _ <&"${PEER[0]}" || bail_out "the controller doesn't answer"; }

write_paused_run()
{
    mkdir -p "${run_file%/*}"
    jq -n --arg cluster "$CLUSTER_ID" --argjson now "$(now_ms)" --argjson czxid "$czxid" '{
        version: 1, id: "grow", ended_at: 0, cluster_id: $cluster, started_at: $now, mode: "paused",
        throttle: 5000000, log_dir_throttle: 7000000, log_dir_sizes: [], rates: [], lists: [], notes: [],
        partitions: [{topic: "t.00", partition: 0, replicas: [1, 2], from: [1], czxid: $czxid, bytes: 1000,
            copied: 400, state: "copying", accepted: true}]
    }' >"$run_file"
}

saved() { jq -r '"\(.mode) \(.throttle // 0) \(.log_dir_throttle // 0)"' "$run_file"; }

saved_is() { [ "$(saved)" = "$1" ]; }

# reassign OPTION...: prints the exit status, the mode and the two throttles.
reassign()
{
    local status=0
    isolated "$KAFOPS" reassign --zookeeper "$KAFOPS_ZK" --operate "$@" >"$scratch/output" 2>&1 || status=$?
    diag <"$scratch/output" >&2
    echo "status $status: $(saved)"
}

control() { reassign --execute --control grow "$@"; }

zk_up
coproc PEER { exec "$top_builddir/tests/peer/controller" "$KAFOPS_ZK" "$scratch/peer.log"; }
peer_pid=$!
peer_answers
echo 'topics t 1' >&"${PEER[1]}"
peer_answers
czxid=$(($(sandbox zk-4lw srvr | sed -n 's/^Zxid: //p'))) # the last transaction has created the topic
printf 'set\t/brokers/topics/t.00\t%s\n' \
    '{"version":3,"partitions":{"0":[1,2]},"adding_replicas":{"0":[2]},"removing_replicas":{}}' |
    sandbox zk-batch >&2

write_paused_run
is '--runs has the progress of the run, and no time left at a pause' \
    "$(isolated "$KAFOPS" reassign --zookeeper "$KAFOPS_ZK" --runs --json |
        jq -c '.items[0] | [.done, .moving, .bytes_done, .bytes_total, .seconds_left]')" '[0,1,400,1000,null]'
is '--continue is refused if no process drives the run' "$(control --continue)" 'status 3: paused 5000000 7000000'

console_start --zookeeper "$KAFOPS_ZK" --operate
wait_text 'Run grow is'
keys :runs Enter Enter c
ok 'c continues a paused run that no process drives' poll saved_is 'active 5000000 7000000'

is '--control without --execute changes nothing' \
    "$(reassign --control grow --throttle 1MB --pause)" 'status 0: active 5000000 7000000'
is '--throttle sets only the throttle between brokers' "$(control --throttle 1MB)" 'status 0: active 1000000 7000000'
is '--replica-alter-log-dirs-throttle sets only the throttle between log dirs' \
    "$(control --replica-alter-log-dirs-throttle 2MB)" 'status 0: active 1000000 2000000'
is 'one command sets both throttles and pauses the run' \
    "$(control --throttle 3MB --replica-alter-log-dirs-throttle 4MB --pause)" 'status 0: paused 3000000 4000000'
is '--continue ends the pause' "$(control --continue)" 'status 0: active 3000000 4000000'
is '--stop stops the run' "$(control --stop)" 'status 0: stopping 3000000 4000000'

wait_text STOPPING
keys c
ok 'c continues a run that is stopping' poll saved_is 'active 3000000 4000000'
keys t 8MB/s Enter
ok 't keeps a different throttle between log dirs' poll saved_is 'active 8000000 4000000'
keys p
ok 'p pauses the run' poll saved_is 'paused 8000000 4000000'
keys x
ok 'x stops the run' poll saved_is 'stopping 8000000 4000000'
terminals_stop

peer_input=${PEER[1]}
exec {peer_input}>&-
wait "$peer_pid"
done_testing
