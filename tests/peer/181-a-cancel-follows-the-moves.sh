#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Moves begin and end while the operator reads the page before a cancel.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

moving='{replicas: [1002, 1001], adding: [1002], removing: [1001], isr: [1001], leader: 1001}'
moved='{replicas: [1002], adding: [], removing: [], isr: [1002], leader: 1002}'
topic() { echo "$1: {partitions: {\"0\": $2}}"; } # NAME PARTITION
listed() { screen | sed -nE 's/.* ([a-z]+) 0 \(.* stays on ([0-9,]+).*/\1:\2/p' | xargs; }

brokers_with "{brokers: {\"1001\": {}, \"1002\": {}}, controller: 1001, ends_moves: false, topics: {
    $(topic audit '{replicas: [1001]}'), $(topic billing "$moving"), $(topic clicks "$moving"),
    $(topic later '{replicas: [1001]}'), $(topic orders "$moving")}}"
folder=$XDG_STATE_HOME/kafops/runs/scripted
mkdir -p "$folder"
jq -n --argjson now "$(now_ms)" '{version: 5, id: "drain", ended_at: 0, cluster_id: "scripted",
    started_at: $now, mode: "active", log_dir_sizes: [], rates: [], lists: [], notes: [],
    partitions: [{topic: "audit", state: "waiting"}, {topic: "billing", state: "copying"}
        | . + {partition: 0, replicas: [1002], from: [1001]}]}' >"$folder/drain.json"

console_env+=(XDG_STATE_HOME="$XDG_STATE_HOME")
console_start 100x30 --operate --bootstrap-server "$address" --view moves
wait_text -E 'orders +0 ' && wait_text 'Run drain'
keys K && wait_text 'Cancel the move of 4 partitions'
is 'moving partitions come first' "$(listed)" 'billing:1001 clicks:1001 orders:1001 audit:1001'

keys Enter 4
given "{topics: {$(topic billing "$moved"), $(topic clicks "$moved"), $(topic later "$moving")}}"
ok 'the count follows the moves' wait_text 'Cancel the move of 2 partitions'
ok '... and the page says why' screen_has '1 partition stopped moving'
ok "... also for a run's partition" screen_has '1 partition has moved already'
is 'no moved partition is said to stay on its old broker, and no new move joins' \
    "$(listed)" 'orders:1001 audit:1001'
given "{topics: {$(topic audit "($moving + {isr: [1002], leader: 1002})")}}"
ok 'a new finding appears' wait_text 'REFUSED'
keys Enter
ok '... and needs another Enter' screen_has 'The check has a new finding'
is '... before anything is sent' "$(requests 'reassign\b')" 0
ok 'the typed count survives' screen_has 'to cancel: 4'
keys Enter
ok '... and confirms the rest' poll has_requests 'reassign\b' 1
done_testing
