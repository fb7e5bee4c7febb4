#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
cd "$scratch" || exit

say() { alone "$@" >answer.log 2>&1; }
colleague() { say "$@" --runs-dir "$scratch/other-runs"; }
replicas() { answer_of '[.items[].replicas]' describe --topic t; }
start() { say reassign --reassignment-json-file plan.json --operate --execute --expect-partitions "$@"; }
# plan REPLICAS...: one list for each partition of t.
plan() { jq -n "{goal: \"edit\", partitions: [$(IFS=, && echo "$*")] | to_entries | map({topic: \"t\", partition: .key, replicas: .value})}" >plan.json; }
fresh()
{
    interrupt_runs
    rm -rf "$XDG_STATE_HOME/kafops/runs" plan.json
    given '{topics: {"*": null}, brokers: {"*": {cordoned: false, settings: {"*": null}}}}'
    given "$1"
}

brokers_with '{kraft: true, apis: {dirs: [0, 5]},
    brokers: {"1": {log_dirs: {"/d": "share", "/e": "share"}}, "2": {}, "3": {}, "4": {}}}'

# ---- a drain ----

drain()
{
    fresh "{kraft: $1, topics: {t: {partitions: {\"0\": {replicas: [4, 2]}}}}}"
    must alone plan --drain 4 --any-log-dir --output-file plan.json
    start 1 --throttle none
}
drain false
ok 'with ZooKeeper, the report of a drain ends with the stop' warns 'Kafka forgets a stopped broker'
drain true
ok 'on KRaft, it also has the check' warns "kafops safe-to-stop --bootstrap-server $address 4"
retire=$(grep 'kafops unregister' answer.log)
given '{brokers: {"4": {up: false}}}'
ok '... and a command that retires the stopped broker' run_shown "$retire"
is '... by its request' "$(requests 'unregister 4')" 1

# ---- one log dir ----

fresh '{topics: {t: {partitions: {
    "0": {replicas: [1, 2], logs: {"1": {dir: "/d"}}}, "1": {replicas: [1, 2], logs: {"1": {dir: "/e"}}}}}}}'
must alone plan --demote 1:/e --output-file plan.json
start 1 --throttle none
is '--demote moves only the leaders of that log dir' "$? $(replicas)" '0 0 [[1,2],[2,1]]'
say plan --demote 1:/f
ok '... and names an unknown log dir' warns 'Broker 1 has no log dir /f'

say dirs --log-dir-size 1:/f=1GB
ok '... as dirs does for a size' warns "the size for 1:/f isn't used"

# ---- a cancel ----

fresh '{ends_moves: false, brokers: {"3": {cordoned: true}}, topics: {t: {partitions: {"0": {replicas: [3, 1]}}}}}'
plan '[1, 2]'
start 1 --throttle none --no-wait
say reassign --cancel edit
ok 'the preview of a cancel warns of a cordon' warns "can't restore the order 3,1"
say reassign --cancel edit --operate --execute
is '... which keeps another order' "$? $(replicas)" '5 0 [[1,3]]'
given '{brokers: {"3": {cordoned: false}}}'
say reassign --cancel edit --operate --execute
is 'without the cordon, the repeat restores the order' "$? $(replicas)" '0 0 [[3,1]]'

fresh '{topics: {t: {partitions: {"0": {replicas: [3, 1]}, "1": {replicas: [3, 1]}}}}}'
plan '[1, 2]' '[1, 2]'
forget_requests
start 2 --throttle 1MB --parallel 2 --detach
poll has_requests 'change order' 1
for command in throttles moves; do
    colleague $command
    ok "$command suspects the run of another account" warns "Another account's run may be unfinished.*--runs-dir"
done
say throttles
ok '... but not its own run' eval '! warns "Another account"'
inject '{request: "reassign", executed: true, times: 1, delay: 2}'
colleague reassign --cancel --operate --execute --expect-partitions 2
ok "a colleague's cancel counts the moves that have ended" warns '2 cancelled, 0 finished before the cancel, 0 not cancelled'

# ---- a balance ----

fresh '{ends_moves: true, brokers: {"4": {up: true}, "5": {}}, topics: ([
    {__share_group_state: {partitions: ([range(15) |
        {"\(.)": {replicas: [[1, 2, 3], [2, 3, 4], [3, 4, 1], [4, 1, 2]][. % 4], size: 0}}] | add)}},
    (range(400) | {"t\(.)": {partitions: {"0": {replicas: [[1, 2], [2, 3], [3, 4], [4, 1]][. % 4], size: 1000000}}}})] | add)}'
is 'a new broker gets its share of the share coordinators' \
    "$(answer_of '[.items[] | select(.topic == "__share_group_state" and .target_replicas[0] == 5)] | length' plan --add 5)" '0 3'

# Bytes and replicas are even, but only broker 1 has the topics with one replica.
fresh '{brokers: {"5": null}, topics: ([
    (range(27) | {"s\(.)": {partitions: {"0": {replicas: [1]}}}}),
    (range(30) | {"t\(.)": {partitions: {"0": {replicas: [[2, 3, 4], [3, 4, 2], [4, 2, 3]][. % 3]}}}}),
    {solo: {partitions: ([range(3) | {"\(.)": {replicas: [1]}}] | add)}}] | add | .[].partitions[].size = 1000000)}'
say plan --rebalance
advice=$(xargs -d '\n' <answer.log | tr -s ' ' | grep -oP 'To even it out, \Kplan .*?(?= afterwards)')
is 'a balance names the lopsided topic, with its plan' "$advice" 'plan --rebalance --topic solo'
# shellcheck disable=SC2086  # several words
is '... which moves leaders off the busy broker' \
    "$(answer_of '[.items[] | select(.target_replicas[0] != 1)] | length' $advice)" '0 2'
done_testing
