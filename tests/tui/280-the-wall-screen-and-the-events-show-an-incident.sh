#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# long_trace.py says what happens in the trace.
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

trace=$scratch/incident.trace
python3 -B "$top_srcdir/tests/tui/long_trace.py" incident "$trace" || bail_out "no trace was made"

# overview_at SIZE TIME OPTION...
overview_at()
{
    console_start "$1" KAFOPS_VIEW=overview KAFOPS_NO_PANES= replay "$trace" --at "${@:2}" &&
        poll first_line_has "03:${2%m}:00"
}

# ---- five minutes after the incident ----
overview_at 200x60 40m || bail_out "the replay did not get there"
for size in 200x60 160x50 120x40 80x24; do
    resize "${size%x*}" "${size#*x}"
    ok "the wall screen at $size" golden "wall-$size"
done
ok 'the headline remembers' screen_has 'HEALTHY   1 partition was offline from 03:30 to 03:33; broker 3 was down'
keys G Enter
ok 'Enter opens an event of the overview' screen_has -E '^(─|-) broker-down +03:30:00'

overview_at 120x40 32m --ascii --no-color || bail_out "the replay did not get there"
ok 'the incident, in ASCII and without colour' golden wall-ascii-120x40
ok 'an event that kafops did not see has its sign' screen_has ' r tmp.load-test was created'
keys Tab Tab Tab Enter
ok 'Enter opens a broker of the table' screen_has -E '^(─|-) broker 3 '

# ---- view 9 ----
overview_at 80x24 40m || bail_out "the replay did not get there"
typed :events
keys Enter
ok 'the list of events' golden events-80x24
keys /
typed 'offline broker-down load-test'
keys Enter
ok 'the filter finds an event by its kind and a topic that it changed' screen_has -E '^> 03:30:00 +! Broker 3 went down'
keys Enter
ok 'Enter lists its partitions' golden event-80x24
keys / web.clicks Enter Down
partition=$(screen | awk '/^> / { print $3 }')
keys Enter
ok 'Enter opens the topic at the partition' screen_has -E "^> +$partition +1\* +3 1 "
keys Escape
ok 'Esc returns to the row' screen_has -E "^> web.clicks +$partition "
keys b
ok 'b opens the broker' screen_has -E '^(─|-) broker 3 '
keys Escape Escape Escape t
ok 't needs a single topic' message_has 'not about a single topic'
keys Escape / retention Enter t
ok 't opens the topic of an event' screen_has -E '^─ audit.log +1 partition'
keys Escape Escape w C-u
typed "$scratch/events.tsv"
keys Enter
ok 'w writes the events, with their dates' grep -q 'broker-down.*2026-03-14T03:30:00' "$scratch/events.tsv"
keys / retention Enter w C-u
typed "$scratch/events.txt"
keys Enter
ok 'w counts one row' message_has '1 row written'
ok '... and pads no text beyond the longest' grep -Eq '86400000 {1,9}[-0]  2026-' "$scratch/events.txt"
keys Escape

# ---- from event to event ----
keys '{' '{' '{'
ok '{ goes back one event each time' first_line_has '03:30:00'
ok '... names it' message_has 'Broker 3 went down'
ok '... and the later events are gone' screen_lacks '03:33:00'
keys '}'
ok '} goes to the next event' message_has 'Broker 3 came up'
keys '}' '}'
ok '... and after the last one to the end' message_has 'no later event'
keys 1
ok 'after an hour, the headline has forgotten' screen_lacks 'was offline'

# ---- line 2 ----
console_start replay "$TRACES/cluster.trace" --at 13
keys P
ok 'marks fit next to the names of ten views' screen_has -E '^ 1 home 2 topics! 3 brokers!( [0-9] [a-z]+){7}$'
ok '... and PAUSED fits in line 1' first_line_has PAUSED
done_testing
