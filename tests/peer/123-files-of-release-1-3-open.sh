#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Release 1.3 has left these files in the state folder. See tests/released/README.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

released=$top_srcdir/tests/released/4e71ef1e
folder=$XDG_STATE_HOME/kafops
run=$folder/runs/scripted/$(jq -r .id "$released/unfinished.json").json
umask 077
mkdir -p "$run.d"
put() { cat "$released/$1" >"$2"; }
resume() { answer_of '.runs[0].timetable' reassign --resume drain-1 --operate --execute --for 1m; }

brokers_with '{kraft: true, brokers: {"1": {}, "2": {}, "3": {}},
    topics: {orders: {partitions: {"0": {replicas: [1, 2]}, "1": {replicas: [2, 1]}, "2": {replicas: [1, 2]}}},
             t1: {partitions: {"0": {replicas: [3]}}}}}'

put unfinished.json "$run"
put unfinished.lock "$run.d/lock"
is 'a fresh lock keeps the run with its driver' "$(resume | cut -c1)" 3
ok '... and names that driver' warns 'process [0-9]+ on h1'

touch -d '2 minutes ago' "$run.d/lock"
put timetable.order "$run.d/001799580385028-4711.order"
given '{topics: {orders: {partitions: {"0": {replicas: [3, 2]}}}}}'
is 'an old lock is free, and the run takes the order that was waiting' "$(resume)" '0 "Sat-Sun=3MB"'
is '... and moves the other partitions' "$(jq -c '[.partitions[].state]' "$run")" '["done","done","done"]'
done_testing
