#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Without a majority of the KRaft controllers, kafops never calls the frozen cluster healthy, and changes
# nothing. $1 is the version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"

cd "$scratch" || exit
# Each of these exits with 0 on the healthy cluster.
queries=(topics describe brokers deletions moves dirs throttles events info groups rescue transactions
    'reset-offsets --group group-0 --all-topics --to-latest'
    'peek --topic users --partition 0 --offset 0' report
    'configs --topic orders' 'configs --topic orders --add-config retention.ms=1h' 'add-partitions --topic orders --total 2'
    'delete --topic orders' 'elect --topic orders' 'plan --drain 1' 'throttles --clear-leftover'
    'reassign --reassignment-json-file plan' 'reassign --verify --reassignment-json-file unchanged' 'reassign --list'
    'moves --watch --for 1s' 'deletions --watch --for 1s')
changes=('delete --topic orders --expect-count 1' 'elect --topic orders' 'throttles --clear-leftover' 'unregister 7'
    'reset-offsets --group group-0 --all-topics --to-latest --expect-partitions 20'
    'configs --topic orders --add-config retention.ms=1h --expect-count 1' 'add-partitions --topic orders --total 2'
    'delete-records --topic orders --all --expect-count 1'
    'reassign --reassignment-json-file plan --expect-partitions 1' 'reassign --cancel --expect-partitions 1')
changes=("${changes[@]/%/ --operate --execute}")

# untried_commands: those in --help that neither list has. `journal`, `replay` and `demo` need no
# cluster, and `status`, `wait` and `safe-to-stop` have exit statuses of their own.
untried_commands()
{
    "$KAFOPS" --help | sed -n '/^Inspect/,/^$/s/^[A-Za-z]* \+\([a-z-]*\) .*/\1/p' |
        grep -vxF -f <(printf '%s\n' journal replay demo status wait safe-to-stop "${queries[@]%% *}" "${changes[@]%% *}")
}

# all_exit_with REGEX COMMAND...: runs the commands in parallel, because each waits for the controllers.
all_exit_with()
{
    local commands=("${@:2}") pids=() i status=0
    for i in "${!commands[@]}"; do
        # shellcheck disable=SC2086  # a command with its options
        batch ${commands[i]} >"output.$i" 2>&1 &
        pids+=($!)
    done
    for i in "${!commands[@]}"; do
        wait "${pids[i]}"
        [[ $? =~ ^($1)$ ]] || { diag "kafops ${commands[i]}: the exit status isn't $1"; diag <"output.$i"; status=1; }
    done
    return "$status"
}

# all_blame_controllers COMMAND...: in their output of all_exit_with.
all_blame_controllers()
{
    local i=0 command
    for command; do
        grep -qi "the controllers don't answer" "output.$i" || { diag "kafops $command:"; diag <"output.$i"; return 1; }
        i=$((i + 1))
    done
}

plan_for() { echo "{\"partitions\":[{\"topic\":\"orders\",\"partition\":0,\"replicas\":[$1]}]}"; }

kraft_up "${1:-4.4.0}" 2 --separate-controllers --set '*:offsets.topic.num.partitions=1'
# With so many other partitions, a deletion of orders doesn't need the cluster's name.
printf '%s\n' 'orders 1 @1' 'users 20 @2' '__consumer_offsets 1 @2 cleanup.policy=compact' | must sandbox make
must sandbox sync
must sandbox fill users 20000
must sandbox commit 1 users
plan_for 2 >plan
plan_for 1 >unchanged
is 'this test tries every command' "$(untried_commands)" ''

console_start --bootstrap-server "$KAFOPS_BOOTSTRAP" --operate
wait_cursor __consumer_offsets
keys Down
wait_cursor orders
keys Space 1

# Kafka 3.3 keeps a leader without a majority. That is the harder case, so the followers go.
read -r first second < <(printf '%s\n' 101 102 103 | grep -vx "$(poll sandbox controller)" | xargs)
must sandbox kill-controller "$first"
ok 'a lost controller is unhealthy' wait_text -E "UNHEALTHY +controller $first lost"
ok '... but two of three controllers give complete answers' all_exit_with 0 "${queries[@]}"
ok '... and status is a warning' exits_with 1 status
wait_text -E '^ [A-Z]+ .* live '

pid=CONTROLLER${second}_PID
kill -KILL "${!pid}"
killed_at=$(now_ms)
PAUSE=0.05 ok 'without a majority, the console is stale' wait_text 'STALE: '
ok '... within 3 s' in_time 'from the loss of the majority to the frame' $(($(now_ms) - killed_at)) 3000
ok '... and says why' wait_text "STALE: the controllers don't answer"
ok '... and does not say HEALTHY' screen_lacks -E '\bHEALTHY'
keys 2 D
ok '... and refuses a deletion' wait_text 'Nothing can be sent until the errors are resolved'

# By the leader's clock, a controller is lost after 5 s.
poll prints false eval 'batch topics --json 2>/dev/null | jq .complete'
ok 'every query is incomplete or refused' all_exit_with '3|5' "${queries[@]}"
ok '... and says why' all_blame_controllers "${queries[@]}"
ok 'no broker is safe to stop' all_exit_with '3|5' 'safe-to-stop 1'
ok 'status is critical' exits_with 2 status
ok 'wait reaches no state' all_exit_with 4 'wait --until '{healthy,deleted,moved}' --for 8s'
ok 'every change is refused' all_exit_with 3 "${changes[@]}"
ok '... and says why' all_blame_controllers "${changes[@]}"
is 'no change has reached the journal' "$(journal 'map(select(.phase == "intent")) | length')" 0

must sandbox start-controller "$first"
ok 'the console is live again with the majority' wait_text -E '^ [A-Z]+ .* live '
must sandbox sync
ok '... and the cluster is unchanged' poll partitions_are "$(printf '%s\n' '__consumer_offsets-0 2 2' 'orders-0 1 1' users-{0..19}' 2 2')"
ok '... and a batch answer is complete' poll exits_with 0 topics
done_testing
