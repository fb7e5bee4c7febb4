#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# `kafops demo` plays its built-in recording. A new recording must pass this test, too.
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

console_start 120x35 KAFOPS_NO_PANES= KAFOPS_VIEW= KAFOPS_CLUSTER=missing KAFOPS_COMMAND_CONFIG=missing demo --speed 0.01
ok "the demo plays, whatever cluster the user's variables name" wait_text audit.archive
ok '... and says where to look' message_has 'Press 4'
ok '... and opens with traffic' wait_text -E '│ +iot.telemetry .*KiB/s'
ok '... and with groups' wait_text -E '│ +billing '
keys C-c
poll console_has_ended
ok '... and ends with the next step' stderr_has 'kafops --bootstrap-server'
is '... and writes no file' "$(find "$scratch" -path '*/kafops/*' -type f -mmin -60)" ''

console_start 160x50 KAFOPS_NO_PANES= demo --at 20s --view overview
ok 'there is traffic' first_line_has -E ' in [1-9][0-9]* KiB/s'
ok '... a log-dir move' screen_has -E 'log dir .*━.*─ .* audit.archive-0'
ok '... and a blocked deletion' screen_has 'try 1: brokers 4 and 5 down'
ok 'the first broker is named as its cause' screen_has 'It blocks the deletion'
keys Down
ok '... and so is the second, under the cursor' grep -q 'It blocks the deletion' <(screen | grep -A2 '^> Broker 5')
keys Up
ok '... and no summary repeats the causes' screen_lacks '2 brokers down'
ok 'work is not listed under Partitions' screen_lacks -E '^  (Deletions|Moves|Throttles) '
keys ']' ']'
ok 'the deletion is retried' screen_has 'try 2: broker 5 down'
ok 'a group is stuck' screen_has 'orders-indexer is stuck'
keys 0 Enter
ok '... and its advice needs no record' screen_has -E "in the member's log.$"
keys v
ok '... and v says why' message_has 'A recording has no records.'
keys ']' ']' ']' ']'
ok 'after a minute, the cluster is healthy' first_line_has -E '^ HEALTHY .*end of replay'
keys 4
ok '... and the deletion is done' screen_has -E 'legacy.clicks +done'
keys 2 '*'
answer 'team12\..*'
keys D
ok 'a change has its preview' screen_has 'Delete 2 topics'
ok '... and asks for nothing' screen_lacks 'Type '

ok 'kafops without a cluster offers the demo' says_once 'try: kafops demo' 2 "$KAFOPS"
ok 'the demo takes no cluster' says_once "--cluster doesn't work with kafops demo" 2 "$KAFOPS" demo --cluster prod
ok "the README's pictures can be drawn" "$top_srcdir/scripts/pictures" "$scratch"
is '... and it shows each of them' "$(grep -oP '\(pictures/\K[^)]+' "$top_srcdir/README.md" | sort)" \
    "$(basename -a "$scratch"/*.svg)"
done_testing
