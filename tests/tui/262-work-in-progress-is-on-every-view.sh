#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# The progress pane shows deletions and moves below other views, and Enter leads to them.
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

console_start 100x30 KAFOPS_NO_PANES= replay --view journal "$top_srcdir/tests/model/traces/dead-broker-2.8.2.trace" --at 11
ok 'a blocked deletion has its ineligible replicas and its attempt' \
    wait_text -E 'delete +t +━.*─ +4 of 6 replicas +2 ineligible, try 1: broker 1 down'
keys Tab Enter
ok 'Enter opens its page' screen_has 'ReplicaDeletionIneligible'
is '... which has the bar once' "$(screen | grep -c ━)" 1
keys 4
is '... as the list with its details has' "$(screen | grep -c ━)" 1

console_start 100x30 KAFOPS_NO_PANES= replay --view journal "$TRACES/moves.trace" --at 65
ok 'log-dir moves have their rate and time' wait_text -E 'log dir +broker 1, d1 to d2 .* MiB/s, .* left'
keys Tab Down Enter
ok 'Enter on several moves opens their list at the first' cursor_is audit.log
ok '... and the pane does not repeat that list' screen_lacks 'In progress'
keys 2
resize 80 24
ok 'a small terminal has the stuck work in one line' message_has -E 'reassign .* 1 stuck: broker 3 is down +\+1 more'
done_testing
