#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# `kafops demo` plays its built-in recording. A new recording must pass this test, too.
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

console_start KAFOPS_CLUSTER=missing KAFOPS_COMMAND_CONFIG=missing demo
ok "the demo plays, whatever cluster the user's variables name" wait_text audit.archive
ok '... and says where to look' message_has 'Press 2'
keys C-c
poll console_has_ended
is '... and writes no file' "$(find "$scratch" -path '*/kafops/*' -type f)" ''

console_start 160x50 KAFOPS_NO_PANES= demo --at 20s --view overview
ok 'there is traffic' first_line_has -E ' in [1-9][0-9]* KiB/s'
ok '... a log-dir move' screen_has -E 'log dir .*━.*─ .* audit.archive-0'
ok '... and a blocked deletion' screen_has 'try 1: brokers 4 and 5 down'
is 'each of the two brokers is named as its cause' "$(screen | grep -c 'It blocks the deletion')" 2
ok '... and no summary repeats the causes' screen_lacks '2 brokers down'
ok 'work is not listed under Partitions' screen_lacks -E '^  (Deletions|Moves|Throttles) '
keys ']' ']'
ok 'the deletion is retried' screen_has 'try 2: broker 5 down'
ok 'a group is stuck' screen_has 'orders-indexer is stuck'
keys ']' ']' ']' ']'
ok 'after a minute, the cluster is healthy' first_line_has -E '^ HEALTHY .*end of replay'
keys 4
ok '... and the deletion is done' screen_has -E 'legacy.clicks +done'
keys 2 '*'
answer 'team12\..*'
keys D
answer 2
ok 'a confirmed change is only practice' screen_has 'this is a recording'

ok 'kafops without a cluster offers the demo' says_once 'try: kafops demo' 2 "$KAFOPS"
ok 'the demo takes no cluster' says_once "--cluster doesn't work with kafops demo" 2 "$KAFOPS" demo --cluster prod
ok "the README's pictures can be drawn" "$top_srcdir/scripts/pictures" "$scratch"
is '... and it shows each of them' "$(grep -oP '\(pictures/\K[^)]+' "$top_srcdir/README.md" | sort)" \
    "$(basename -a "$scratch"/*.svg)"
done_testing
