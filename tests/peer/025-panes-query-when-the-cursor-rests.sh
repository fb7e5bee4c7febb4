#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

console_env+=(KAFOPS_NO_PANES=)

# hold KEY KEY: presses both 30 times, each with its own frame. tmux sets the pace, so that no
# process has to start in time.
hold()
{
    local key commands=()
    for _ in $(seq 30); do
        for key; do commands+=(send-keys "$key" \; run-shell -d 0.02 \;); done
    done
    console_input 60 "${commands[@]}"
}

# is_rare REQUEST: a few are regular, or follow a pause of a busy machine.
is_rare()
{
    diag "$(requests "$1") requests: $1"
    [ "$(requests "$1")" -le 6 ]
}

brokers_up 300
state groups
console_start 240x30 --bootstrap-server "$address" --view groups --operate
wait_text -E '^─ .*2 groups.*┬─ '
forget_requests
hold Down Up
ok 'a cursor that passes over groups starts no round for each' is_rare groups
wait_text 'earlier commits are unknown'
resize 82 40
ok 'a line that fills the details is not wrapped twice' screen_has -E 'PAST .* needs READ on __consumer_offsets$'
resize 240 30

keys 2
wait_text '┬─ '
forget_requests
hold Down Down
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
console_start 240x30 --bootstrap-server "$address" --view groups
wait_text 'permission'
ok 'a list that is refused has no details' screen_lacks '│'
done_testing
