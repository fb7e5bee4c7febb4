#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Four jobs with only digits, arrows, Enter, Esc, Tab, the menu and typed values. $1 is the version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=groups-lib.sh
. "$(dirname "$0")/groups-lib.sh"

groups_cluster "${1:-2.8.2}" 2
printf '%s\n' 'hot 1 @1' 'orders 1 @1' 'tmp.a 1 @1' 'tmp.b 1 @2' | sandbox make
sandbox fill hot 200000 >/dev/null
printf '%s\n' first poison second | kcat -P -b "$KAFOPS_BOOTSTRAP" -p 0 -t orders
start_billing() { sandbox consume billing orders picky log="$scratch/processed"; }
start_billing
poll group_is billing '.lag == 2'

prints() { [ "$(items "${@:2}" | xargs)" = "$1" ]; } # TEXT FILTER ARG...
find_row() { choose filter && answer "$1"; }
run_plan()
{
    wait_text '[Plan]' && choose run
    cursor_is Confirm || answer 10MB
    confirm_run && wait_text 'u undo'
}

console_start 160x50 KAFOPS_NO_PANES= KAFOPS_VIEW=overview "${connect[@]}" --operate
keys 2 && wait_text -E 'hot .* KiB'
choose pattern && answer 'tmp.*' && choose delete
wait_text 'Type how many topics' && wait_appraised && answer 2
screen_lacks "Type the cluster's" || answer "$(screen | sed -nE 's/.*Delete 2 topics in ([^ ?]+).*/\1/p')"
ok 'topics are deleted by a pattern' poll prints '' 'select(.topic | startswith("tmp")).topic' topics
wait_gone 'Delete 2 topics'

keys 2 && find_row hot && choose retention
ok 'the question has the present retention' wait_text 'Now: 7d'
keys Escape && choose move && find_row hand && keys Enter Enter && choose matrix && keys Enter && answer 2 && run_plan
ok 'an edited plan runs' poll prints 2 '.replicas[]' describe --topic hot

poll prints 2 .broker dirs --replicas --topic hot
from=$(items .log_dir dirs --replicas --topic hot)
keys 6 && find_row "broker:2 ${from##*/}" && keys Tab && find_row hot && wait_text -E '> hot +0 '
choose move && keys Enter && run_plan
ok 'a replica moves to the other log dir' poll prints '2 true' ".broker, .log_dir != \"$from\"" dirs --replicas --topic hot

keys 0 && wait_text -E 'orders +0 ' && keys Tab && choose 'view next'
ok 'the bad record is shown' wait_text poison
choose skip
sandbox consume billing stop
wait_text '1 -> 2' && answer 1
ok 'the skip ends with a reminder' wait_text 'Start the consumers again.'
start_billing
poll group_is billing '.lag == 0'
is '... and the group misses only that record' "$(xargs <"$scratch/processed")" 'first second'
done_testing
