#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# A paused run without a process copies t-0 to broker 3. Another tool moves u-0 between log dirs.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
cd "$scratch" || exit

brokers_with '{kraft: true, ends_moves: false,
    brokers: {"1": {log_dirs: {"/d": "share", "/e": "share"}}, "2": {},
        "3": {settings: {"follower.replication.throttled.rate": {value: "1000", source: 2}}}},
    topics: {
        t: {configs: {"follower.replication.throttled.replicas": "0:3"}, partitions: {"0": {replicas: [3, 2],
            adding: [3], removing: [2], isr: [2], size: 50000000, logs: {"3": {size: 1000000}}}}},
        u: {partitions: {"0": {logs: {"1": {dir: "/d", future_dir: "/e"}}}}}}}'
folder=$XDG_STATE_HOME/kafops/runs/scripted
mkdir -p "$folder"
jq -n --argjson now "$(now_ms)" '{version: 5, id: "drain", ended_at: 0, cluster_id: "scripted", started_at: $now,
    mode: "paused", throttle: 1000000, log_dir_sizes: [], rates: [], lists: [], notes: [], partitions: [
    {topic: "t", partition: 0, replicas: [3], from: [2], bytes: 50000000, state: "copying", sent_at: $now}]}' \
    >"$folder/drain.json"

is 'a paused move has no time left' "$(answer_of '.items[].seconds_left_max' moves --topic t)" '0 null'

jq -n '{partitions: [{topic: "u", partition: 0, replicas: [1]}]}' >plan.json
cancel() { answer_of '.items[].state' reassign --cancel --reassignment-json-file plan.json --operate --execute "$@"; }
mkdir broken && touch broken/scripted
is 'a move between log dirs continues if its cancel is not saved' "$(cancel --runs-dir broken)" '5 "unknown"'
ok '... and kafops names a way out' warns 'repeat --cancel with another --runs-dir'

console_env+=(XDG_STATE_HOME="$XDG_STATE_HOME")
console_start --operate --bootstrap-server "$address"
wait_text 'Press 7 to resume it' && keys 7
ok '7 opens a run that no process drives' wait_text -E 'PAUSED +drain: 0 of 1 done'
keys c
ok 'c resumes it without a question' wait_text -E '(RUNNING|WAITING) +drain'

jq -n '{partitions: [{topic: "t", partition: 0, replicas: [3]}]}' >plan.json
# Kafka raises the leader epoch for a cancel. Without that, kafops waits a minute for newer facts.
inject '{request: "reassign", times: 1, then: {topics: {t: {partitions: {"0": {epoch: 1}}}}}}'
is "with another folder, --cancel ends a run's move" "$(cancel --runs-dir spare)" '0 "cancelled"'
done_testing
