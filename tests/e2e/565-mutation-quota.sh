#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Changes wait for the controller's quota, and then send only what was confirmed. $1 is a version 4.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=groups-lib.sh
. "$(dirname "$0")/groups-lib.sh"

# change ARG...: prints the exit status, and how many items have each action.
change()
{
    sandbox sync >&2
    isolated "$KAFOPS" "$@" "${connect[@]}" --operate --execute --output tsv >"$scratch/items.log" 2>"$scratch/said.log"
    echo "$? $(grep -oP '\t\K(requested|added|refused|failed)(?=\t)' "$scratch/items.log" | sort | uniq -c | xargs)"
}
delete() { change delete --topic "$1" --expect-cluster "$cluster" "${@:2}"; }
kafkas_topics() { sandbox kafka topics --list | xargs; }
quota() { must sandbox kafka configs --alter --add-config "controller_mutation_rate=$1" --entity-type clients --entity-name kafops; }

groups_cluster "${1:-4.4.0}" 1 --set '*:controller.quota.window.num=2'
cluster=$(batch topics --json | jq -r '.cluster_id[:6]')
quota 3
printf '%s\n' a{1..24}' 1 1' b{1..2}' 18 1' 'c 1 1' | must sandbox make

is 'without --wait, the quota refuses some topics' "$(delete 'a.*' --expect-count 24 | cut -c1)" 5
read -ra advice < <(sed -n 's/.*run the command with: //p' "$scratch/said.log")
is '... and the advice deletes the rest' "$(delete 'a.*' "${advice[@]}")" "0 ${advice[1]:-} requested"
ok '... after a wait' grep -q 'Waiting until .* quota' "$scratch/said.log"

console_start "${connect[@]}" --operate --view topics
wait_text b2
keys '*'
answer 'b.*'
wait_text '2 topics selected'
keys D
wait_appraised
answer 2
wait_text 'short id'
answer "$cluster"
ok 'the console waits for the quota' wait_text "Waiting for the controller's quota"
ok '... and continues' wait_text '2 topics deleted or moved'
ok '... and lists no refusal' screen_lacks refused
is 'new partitions wait too' "$(change add-partitions --topic c --total 91 --wait)" '0 90 added'
is '--for ends the wait' "$(change add-partitions --topic c --total 92 --wait --for 1s)" '1 1 refused'
is "Kafka's tool lists only the other topic" "$(kafkas_topics)" c
done_testing
