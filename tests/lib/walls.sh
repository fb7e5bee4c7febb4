# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154  # harness.sh sets the variables
#
# Read-only consoles that get no key. The wall "other" has its own state folder, like another account.

declare -A wall_panes

# wall_open NAME ARG...
wall_open()
{
    local state=$XDG_STATE_HOME
    [ "$1" != other ] || state=$scratch/other-account
    console_also 120x45 KAFOPS_VIEW= KAFOPS_NO_PANES= XDG_STATE_HOME="$state" "${@:2}"
    wall_panes[$1]=$pane
    wait_text -E '^ HEALTHY'
}

walls_open() { wall_open own "$@" && wall_open other "$@"; }

# wall_awaits NAME PATTERN: makes the wall the current terminal. It must show the text on the overview.
wall_awaits()
{
    pane=${wall_panes[$1]}
    wait_text -E "$2" && screen_has '─ Partitions ─'
}

has_few_run_events()
{
    local lines
    lines=$(screen | sed -n '/^─ Events/,$p' | grep -E '^. [ ≤]?[0-9:]{8} ' | grep -ciE 'run |move|throttle|leader changed')
    [ "$lines" -ge 1 ] && [ "$lines" -le 5 ] && return
    screen | diag
    return 1
}
