#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# busy_trace.py says what happens in the trace.
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

trace=$scratch/busy.trace
python3 -B "$top_srcdir/tests/tui/busy_trace.py" "$trace" || bail_out "no trace was made"

# overview_at SIZE MINUTE OPTION...
overview_at()
{
    console_start "$1" KAFOPS_VIEW=overview KAFOPS_NO_PANES= replay "$trace" --at "$2m" "${@:3}"
    poll first_line_has "03:$2:00" || bail_out "the replay did not get there"
}

overview_at 160x50 14 --operate
ok 'a healthy cluster shows its traffic and its groups' golden living-160x50
ok '... and needs nobody' screen_lacks 'Needs you'
keys Tab Down Enter
ok 'Enter opens the busiest topic' screen_has -E 'web.clicks +6 partitions'
keys Escape Tab Down Enter
ok '... a broker' screen_has 'broker 2   up since'
keys Escape Tab Enter
ok '... and a group' screen_has 'billing-1'
keys 0 x
ok 'a skip guesses no partition of a healthy group' message_has 'Choose a partition, then press x.'

overview_at 120x30 23
ok 'an incident leaves room for each pane' golden living-incident-120x30
keys Tab Enter
ok 'Enter opens the topics of a counter' screen_has '/offline/'

overview_at 120x30 26 --ascii --no-color
ok 'stale data, in ASCII' golden living-stale-120x30

python3 -B "$top_srcdir/tests/tui/busy_trace.py" "$trace" 3 mailer || bail_out "no trace was made"
overview_at 160x50 14 --operate
keys 0 && choose 'view next'
ok 'the list of groups leads to the record of a stuck group' screen_has 'mailer in mail.outbound 0'
keys 0 /nothing Enter v
ok '... and needs a row for that' message_has 'No row is under the cursor.'
done_testing
