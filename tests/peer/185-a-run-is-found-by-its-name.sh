#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Batch commands take the name that the console shows for a run.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
cd "$scratch" || exit

# Leaves an open run.
begin()
{
    alone reassign --reassignment-json-file plan.json --operate --execute --expect-partitions 1 \
        --additional --for 1ms >>begin.log 2>&1
}
plan_of() { echo "{$2\"partitions\":[{\"topic\":\"$1\",\"partition\":0,\"replicas\":[1,3]}]}" >plan.json; }
runs() { answer_of '[.items[] | .name] | sort' reassign --runs; }

brokers_up 2
state kraft movable
plan_of t0 '"goal":"drain 2",' && begin
plan_of t1 '' && begin
is '--runs has the names' "$(runs)" '0 ["drain-2","plan"]'
ok '... also in its table' grep -q '^drain-2  *drain-2-2' <(alone reassign --runs)
is 'status has the runs as a minor finding' \
    "$(answer_of '[.items[].findings[] | select(.kind == "run-unfinished") | .severity, .count]' status)" '0 ["info",2]'
ok '... and names them in its text' grep -q '^  Run drain-2 is ' <(alone status)
is '--cancel RUN has only the partitions of that run' "$(answer_of '[.items[].topic]' reassign --cancel drain-2)" '0 ["t0"]'
is 'a name may be that of a command' "$(answer_of '[.items[].topic]' reassign --resume plan)" '0 ["t1"]'
is 'an unknown name cancels nothing' "$(answer_of .items reassign --cancel drain --operate --execute)" '1 []'
ok '--cancel RUN ends the run' alone reassign --cancel drain-2 --operate --execute
is '... and leaves the other run open' \
    "$(answer_of '[.items[] | select(.ended_at == null).name]' reassign --runs)" '0 ["plan"]'

id=$(alone reassign --runs --json | jq -r '.items[] | select(.name == "drain-2").run')
folder=$XDG_STATE_HOME/kafops/runs/scripted
(umask 077 && sed "s/$id/drain-2-20260102-030405/" "$folder/$id.json" >"$folder/drain-2-20260102-030405.json")
is 'the name of two runs is refused' "$(answer_of .items reassign --undo drain-2)" '1 []'
ok '... with both ids' warns "$id.*drain-2-20260102-030405"
is 'an id still works' "$(answer_of '[.items[].topic]' reassign --report "$id")" '0 ["t0"]'
done_testing
