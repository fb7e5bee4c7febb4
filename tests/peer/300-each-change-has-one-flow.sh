#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Walks commands.def, and makes each change in batch and by key. A row without a case fails.
# unit/app/test_every_change.c shows read-only mode and the order of journal and request.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
# shellcheck source=changes.sh
. "$(dirname "$0")/changes.sh"

readonly journal_file=$XDG_STATE_HOME/kafops/journal
readonly lax=(--config "$scratch/config" --cluster lax) strict=(--config "$scratch/config" --cluster strict)
printf '[profile %s]\nprotected = .*\nprotected-by-hand = %s\nleftover-minutes = 0\n' lax yes strict no >"$scratch/config"

cluster()
{
    rm -rf "$scratch/address" "$scratch/unregistered" "$XDG_STATE_HOME/kafops"
    lasting_state "$XDG_STATE_HOME"
    brokers_up 3
    state "$@"
}

has_intent() { grep -qs '"phase":"intent"' "$journal_file"; }
# intent: prints the command, its items, and the errors and warnings of its check.
intent()
{
    grep -m1 '"phase":"intent"' "$journal_file" |
        jq -c '[.command, .effect, (.findings[]? | select(.severity != "info") | [.kind, .topic, .text])]' |
        sed 's/up to [0-9,]*/up to N/g' # a forecast depends on the time
}

by_key()
{
    console_start --bootstrap-server "$address" "${lax[@]}" --operate --view overview
    keys : "${console[0]}" Enter
    wait_text -E "${console[1]}"
    keys "${console[@]:2}"
    wait_text -E 'Enter (continue|accept) +.*Tab batch'
    shown=$(shown_command)
    screen_has 'Enter accept' || keys Enter
    for text in "${answers[@]}"; do
        answer "$text"
    done
    poll has_intent
    terminals_stop
}

compare()
{
    local of_batch status=0

    "${peer[@]}"
    [ -z "$guarded" ] || status=3
    alone "${batch[@]}" "${strict[@]}" >"$scratch/answer.log" 2>&1
    is "$1: with protected topics, the exit status is $status" $? $status
    alone "${batch[@]}" "${lax[@]}" --operate --execute >"$scratch/answer.log" 2>&1
    of_batch=$(intent)
    is '... batch journals the change' "$(jq -r '.[0]' <<<"$of_batch")" "${1//_/-}"
    "${peer[@]}"
    by_key
    is '... and the console has the same items and findings' "$(intent)" "$of_batch"
    local old_address=$address
    "${peer[@]}"
    run_shown "${shown//$old_address/$address}"
    is '... as has the command that the console shows' "$(intent)" "$of_batch"
}

# has_both_ways ID: both the console and batch name the command.
has_both_ways()
{
    grep -rqE "&command_$1\b|, $1, on_" "$top_srcdir/ui" && grep -rq "&command_$1\b" "$top_srcdir/src/batch"
}

mapfile -t rows < <(sed -n 's/^COMMAND(\(.*\))/\1/p' "$top_srcdir/include/core/change/commands.def")
ok 'the table has rows' test "${#rows[@]}" -gt 0
for id in "${rows[@]}"; do
    single='' guarded='' answers=()
    if ! "case_$id"; then
        ok "$id has a case in changes.sh" false
    elif [ -n "$single" ]; then
        ok "$id: $single" eval "! has_both_ways $id"
    else
        compare "$id"
    fi
done
done_testing
