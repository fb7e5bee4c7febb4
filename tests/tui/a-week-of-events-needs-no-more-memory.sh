#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# The trace has 50,400 events with 12 partitions each. The history is full after 67 hours.
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

python3 -B "$top_srcdir/tests/tui/long_trace.py" week "$scratch/week.trace" || bail_out "no trace was made"

# play_until TIME CLOCK: shows the wall screen until then.
play_until()
{
    WAIT=100 console_start 160x50 KAFOPS_VIEW=overview replay "$scratch/week.trace" --at "$1" &&
        WAIT=100 wait_text -E "^. $2 .* joined the ISR"
}

peak_kib() { awk '/^VmHWM:/ { print $2 }' "/proc/$(console_pid)/status"; }

play_until 70h 01:00:00 || bail_out "the replay did not get there"
first=$(peak_kib)
keys 9
ok 'the history is full after 70 hours' screen_has '20,000 events'
play_until 7d '03:00:00' || bail_out "the replay did not get there"
wait_text 'end of replay' || bail_out "the replay did not get there"
last=$(peak_kib)
diag "peak after 70 hours $first KiB, after a week $last KiB"
ok 'a week needs no more memory, within 3 % for the allocator' test "$last" -le $((first * 103 / 100))
done_testing
