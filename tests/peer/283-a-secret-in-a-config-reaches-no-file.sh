#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

edit() { answer_of '.items[] | [.value, .target, .action]' configs --operate --execute --expect-count 1 "$@"; }
set_note() { edit --topic orders --add-config "note=$1"; }
last_id() { jq -r .id "$XDG_STATE_HOME/kafops/journal" | tail -n 1; }

brokers_up orders
state kraft movable groups configurable plug-in
console_start --bootstrap-server "$address" --operate --view topics --record "$scratch/trace"
wait_text orders
keys End c
wait_text retention.ms

is 'a value with a secret is set, and masked' "$(set_note https://u:hunter2@a.example)" '0 [null,"(hidden)","set"]'
ok '... after a warning' warns "this setting can't be undone"
is '... and has no undo' "$(edit --undo "$(last_id)" | cut -c1)" 3
ok 'the console masks it' wait_text -E 'note +\(hidden\)'
is 'the real values are compared' "$(set_note https://u:hunter2@b.example)" '0 ["(hidden)","(hidden)","set"]'
is 'the mask is never sent' "$(set_note '(hidden)' | cut -c1) $(requests alter-configs)" '3 2'
for value in https://u:hunter2/x@a.example '{"password":"hunter2"}' 'https://a.example?token=hunter2' \
    'Uid=ops;Pwd=hunter2'; do
    is "$value is a secret too" "$(set_note "$value")" '0 ["(hidden)","(hidden)","set"]'
done
for key in sink.password s3.secret.key; do
    is "$key is a secret by its name" "$(edit --topic orders --add-config "$key=hunter2")" '0 [null,"(hidden)","set"]'
done
ok '... also in the console' wait_text -E 's3.secret.key +\(hidden\)'
is 'a harmless setting is shown' "$(edit --topic orders --add-config sink.partition.key=id)" '0 [null,"id","set"]'
is '... and has an undo' "$(edit --undo "$(last_id)" | cut -c1)" 0
keys q
answer ':set sink.password=hunter2b'
wait_text 'Change the config'
keys Tab
ok 'the batch command of a change has no secret' wait_text 'sink.password=(hidden)'
keys : quit Enter
ended_with 0
{
    alone configs --topic orders
    alone topics --topics-with-overrides --json
    alone report
    alone events --json
    alone configs --broker 1 --add-config 'store=Name=a;AccountKey=hunter2'
    alone configs --topic orders --add-config 'retention.ms=1d;Pwd=hunter2'
    alone configs --topic orders --add-config note=a AccountKey=hunter2
    alone configs --add-config sink.password hunter2
    alone configs --alter --entity-type topics --entity-name orders --add-config sink.password=hunter2
    jq -r '.body64 // empty | @base64d' "$scratch/trace"
} >"$scratch/outputs" 2>&1
is 'no output and no file has the secret' "$(grep -rl hunter2 "$scratch/outputs" "$XDG_STATE_HOME")" ''

grep -rlF '(hidden)' "$XDG_STATE_HOME" |
    xargs sed -i '/orders sink.password/{s/(hidden)/hunter2/;n;/^row/s/(hidden)/hunter2/}; s/(hidden)/Pwd=hunter2/g'
{ alone report; alone events --json; isolated "$KAFOPS" journal --json; } >"$scratch/outputs" 2>&1
ok 'files in which an older kafops left a secret are read' grep -q 'sink.password.*hidden' "$scratch/outputs"
is '... without the secret' "$(grep hunter2 "$scratch/outputs")" ''
done_testing
