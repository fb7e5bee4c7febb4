#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# A target's defaults can change after the check of the plan.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

cd "$scratch" || exit
brokers_with '{
    kraft: true,
    brokers: {"1": {}, "2": {}},
    settings: ({"log.retention.hours": "168", "log.retention.bytes": "-1", "log.cleanup.policy": "delete",
        "log.retention.check.interval.ms": "1000"} | map_values({value: .})),
    topics: ({clips: {}, tiny: {size: 1000}, own: {}, accepted: {}, old: {}, first: {size: 9000000}, second: {}}
        | map_values({partitions: {"0": ({replicas: [1], size: 6000000, end: 600} + .)}}))
}'
given '{topics: {own: {configs: {"retention.bytes": "-1"}}}}'
readonly folder=$XDG_STATE_HOME/kafops/runs/scripted
readonly states='[.items[] | .topic + " " + .state] | join(", ")'

moved() { sed -n 's/^. change order //p' "$scratch/requests" | grep -oE '[a-z]+' | sort -u | xargs; }

jq -n '{partitions: [("first", "second") | {topic: ., partition: 0, replicas: [2]}]}' >plan.json
inject '{request: "reassign", times: 1, executed: true, then: {brokers: {"2": {up: false}}}}'
alone reassign --reassignment-json-file plan.json --parallel 1 --operate --execute --expect-partitions 2 >run.log 2>&1 &
runner=$!
poll grep -q 'Broker 2 is down' run.log
# The target's new settings arrive after the news of its return.
inject '{request: "settings", broker: 2, delay: 1}'
given '{brokers: {"2": {up: true, settings: {"log.retention.bytes": {value: "1000000", source: 4}}}}}'
wait "$runner"
is 'no partition starts after its target has restarted with a shorter retention' "$? $(moved)" '5 first'
ok '... and the run names the loss and its cause' \
    grep -q 'Retention on broker 2 can delete about 500 of 600 records.*log.retention.bytes=1000000' run.log
no_faults

# resume ID FILTER TOPIC...: resumes a run whose partitions haven't started. FILTER edits its file.
resume()
{
    jq -n --arg id "$1" --argjson now "$(now_ms)" '{id: $id, ended_at: 0, cluster_id: "scripted", started_at: $now,
        mode: "active", log_dir_sizes: [], rates: [], lists: [], notes: [],
        partitions: [$ARGS.positional[] | {topic: ., partition: 0, replicas: [2], from: [1], state: "waiting"}]}
        | '"$2" --args "${@:3}" >"$folder/$1.json"
    answer_of "$states" reassign --resume "$1" --same-topics --operate --execute
}

is 'a resumed run leaves out only the partition with a loss that is not accepted' \
    "$(resume later '. + {version: 9, refuses_losses: true} | .partitions[0].accepts_loss = true' accepted clips own tiny)" \
    '5 "accepted done, clips failed, own done, tiny done"'
is 'a run of an earlier release has no record of a consent, and goes on' "$(resume earlier '. + {version: 8}' old)" '0 "old done"'
ok '... with a warning' grep -q 'log.retention.bytes=1000000, unlike broker 1' "$folder/earlier.json"
done_testing
