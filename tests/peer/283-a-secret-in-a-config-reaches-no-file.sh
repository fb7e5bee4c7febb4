#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

edit() { answer_of '.items[] | [.value, .target, .action]' configs --operate --execute --expect-count 1 "$@"; }
set_note() { edit --topic orders --add-config "note=$1"; }
last_id() { jq -r .id "$XDG_STATE_HOME/kafops/journal" | tail -n 1; }

brokers_up orders
state kraft movable groups configurable
console_start --bootstrap-server "$address" --view topics --record "$scratch/trace"
wait_text orders
keys End c
wait_text retention.ms

is 'a value with a secret is set, and masked' "$(set_note https://u:hunter2@a.example)" '0 [null,"(hidden)","set"]'
ok '... after a warning' warns "this setting can't be undone"
is '... in a format that an older kafops skips' "$(jq .v "$XDG_STATE_HOME/kafops/journal" | sort -u)" 5
is '... and has no undo' "$(edit --undo "$(last_id)" | cut -c1)" 3
ok 'the console masks it' wait_text -E 'note +\(hidden\)'
is 'the real values are compared' "$(set_note https://u:hunter2@b.example)" '0 ["(hidden)","(hidden)","set"]'
is 'the mask is never sent' "$(set_note '(hidden)' | cut -c1) $(requests alter-configs)" '3 2'
for value in https://u:hunter2/x@a.example '{"password":"hunter2"}' 'https://a.example?token=hunter2'; do
    is "$value is a secret too" "$(set_note "$value")" '0 ["(hidden)","(hidden)","set"]'
done
keys : quit Enter
ended_with 0
{
    alone configs --topic orders
    alone topics --topics-with-overrides --json
    alone report
    jq -r '.body64 // empty | @base64d' "$scratch/trace"
} >"$scratch/outputs" 2>&1
is 'no output and no file has the secret' "$(grep -rl hunter2 "$scratch/outputs" "$XDG_STATE_HOME")" ''
done_testing
