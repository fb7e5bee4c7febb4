# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154  # scripts/demo sets the variables
#
# The demo without a terminal: --shot and --record. The console runs in tmux, through the library
# of the tests. That library cleans up on exit, so use this file in a subshell.

# shellcheck disable=SC2034  # the library reads it
KAFOPS=$program
# shellcheck source=../tests/lib/harness.sh
. "$kafops_top/tests/lib/harness.sh"
export KAFOPS_SANDBOX_DIR=$folder

open_console() { console_start 160x50 KAFOPS_VIEW= KAFOPS_NO_PANES= "$address" --operate "$@"; }

# capture_live PATTERN: sets `shown`, so that the screen that was checked is also printed.
capture_live()
{
    shown=$(screen) && [[ ${shown%%$'\n'*} = *' live '* ]] && grep -Eq -- "$1" <<<"$shown"
}

# print_screen NAME PATTERN: prints the screen in two sizes, when it is live and has PATTERN.
print_screen()
{
    local size shown
    for size in 80x24 160x50; do
        resize "${size%x*}" "${size#*x}"
        poll capture_live "$2" || die "the screen '$1' didn't appear"
        printf '%s, %s\n%s\n\n' "$1" "${size/x/ x }" "$shown"
    done
}

# Each step waits for its screen instead of for the clock.
print_incident()
{
    move_log_dir >&2
    block_deletion >&2
    if [ "$kraft" = no ]; then
        keys 4
        print_screen blocked 'legacy\.clicks .*brokers 4'
        retry_deletion >&2
        keys Enter
        print_screen retried '12 of 18'
    else
        retry_deletion >&2
    fi
    keys 5
    print_screen moves 'audit\.archive.* [1-9][0-9]? ?%'
    keys 0
    print_screen groups 'orders-indexer +stuck'
    recover >&2
    if [ "$kraft" = no ]; then
        keys 4
        print_screen deleted 'legacy\.clicks +done'
    fi
}

print_screens()
{
    open_console
    wait_text -E '^ HEALTHY'
    print_incident
    keys 1
    wait_text -E '^. +5 +up .*[0-9] [KM]iB'
    wait_gone 'In progress'
    print_screen overview '^ HEALTHY'
    keys 2
    print_screen topics 'audit\.access'
    keys /orders.events Enter
    keys Enter
    print_screen topic 'LEADER +REPLICAS'
    keys 3
    print_screen brokers ' 3 +127\.0\.0\.1:'
    keys '?'
    print_screen help 'KEY +MEANS'
}

# record_incident FILE
record_incident()
{
    open_console --record "$scratch/trace"
    wait_text -E '^ HEALTHY'
    # A recording has only what the console has queried.
    keys 3 c
    wait_text broker.rack
    keys 1
    play_incident >&2
    wait_text -E '^ HEALTHY'
    wait_gone 'In progress'
    sleep 15 # for the rates of the brokers that have returned
    terminals_stop
    end_after_fault
    install -m 644 "$scratch/trace" "$1"
}
