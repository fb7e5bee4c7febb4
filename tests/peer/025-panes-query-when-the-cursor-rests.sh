#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

console_env+=(KAFOPS_NO_PANES=)

# hold_down ROWS: each key gets its own frame. tmux sets the pace, so no process has to start in time.
hold_down()
{
    local commands=()
    for _ in $(seq "$1"); do commands+=(send-keys Down \; run-shell -d 0.02 \;); done
    console_input "$1" "${commands[@]}"
}

# is_rare REQUEST: a few are regular, or follow a pause of a busy machine.
is_rare()
{
    diag "$(requests "$1") requests: $1"
    [ "$(requests "$1")" -le 10 ]
}

brokers_up 300
state groups late-groups
console_start 160x30 --bootstrap-server "$address" --view groups --operate
wait_text -E '^─ .*602 groups.*┬─ '
forget_requests
hold_down 60
ok 'Down over 60 groups starts no round for each' is_rare offsets

keys 2
wait_text '┬─ '
forget_requests
hold_down 60
ok 'Down over 60 topics reads no config for each' is_rare configs
ok '... and no offsets' is_rare offsets
ok '... and no sizes' is_rare dirs
keys / t0 Enter
ok 'the details are queried when the cursor rests' wait_text -E '│.*billing'

keys Tab D
ok "the list's changes don't work in the details" screen_has '┬─ t0'
keys Tab D
ok 'a confirmation fills the screen' wait_gone '│'

state groups forbid-groups
console_start 160x30 --bootstrap-server "$address" --view groups
wait_text 'permission'
ok 'a list that is refused has no details' screen_lacks '│'
done_testing
