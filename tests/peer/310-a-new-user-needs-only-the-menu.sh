#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Everyday jobs with digits, arrows, Enter, Esc, Tab, the menu and typed values.
# e2e/784-*.sh adds those that need real brokers.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_up "t0,t1,$(seq -s, -f 'tmp.load-test.%g' 1 9)"
state kraft movable groups configurable all-stopped
console_start --bootstrap-server "$address" --operate
wait_text -E 't0 .* KiB'

keys Down a
ok 'the menu names its row, and each verb has its key' eval "screen_has 'Actions for t0' && screen_has -E '  delete +D'"
typed 'elect l'
ok 'typing narrows it, and an obstacle is named' eval "screen_lacks delete && screen_has -E '> elect leaders +E +All leaders are'"
keys Escape E
ok '... which the key names, too' message_has 'All leaders are the preferred ones.'

choose retention
ok 'the question has the present retention' wait_text 'Now: 7d'
answer 30d
wait_text 'Press Enter to send it'
keys 1
ok 'a digit does not drop a change that Enter confirms' message_has 'needs no typed answer'
keys Enter
ok 'the result names the key that works here' wait_message 'To undo that, press u.'
choose undo
wait_text 'Restore the config'
ok 'the command of an undo has the id in the journal' grep -qE -- '--undo [0-9a-f]{16}' <<<"$(shown_command)"
keys Escape
choose 'change config'
answer max.message.bytes=2000000
wait_text 'Press Enter to send it' && keys Enter && wait_message 'is changed'
choose undo
wait_text 'Press Enter to send it' && keys Enter
ok 'an undo says that it undid' wait_message 'The change is undone'

keys 0 && wait_text billing
choose filter && answer billing
choose reset && answer 41
wait_text '40 -> 41' && answer 1
ok 'a reset reminds of the consumers' wait_message 'Start the consumers again.'

keys 3 && choose settings && wait_text 'c all brokers' && choose compare
ok 'the last line drops a key that has done its work' screen_lacks 'c all brokers'

keys 7 && choose filter && answer hand
ok 'the goals have a filter' screen_lacks Balance
keys Enter Enter && choose matrix && keys Down && choose type && answer 1,1
ok 'a list with a broker twice stays open' screen_has 'Broker 1 is in the list twice'
ok '... and its finding is whole' screen_has 'error: broker 1 twice'
keys BSpace 3 Enter
choose matrix
ok 'the matrix has the edit of the list' screen_has -E 't0 +0 .* L.* -.*\+R'
choose run && answer 10MB
choose save && answer "$scratch/plan.json"
command=$(shown_command)
ok 'the command of a run passes its check' run_shown "${command/--execute/}"
confirm_run
ok 'an edited plan runs' wait_text 'u undo'

keys 2
choose pattern && answer 'tmp.*'
choose delete
wait_text 'Type how many topics'
command=$(shown_command)
run_shown "${command/--execute/--json}"
is 'a pattern over several lines selects the same topics' "$(grep -v '^kafops: ' "$scratch/answer.log" | jq '.items | length')" 9
answer 9 && answer script
ok 'topics are deleted by a pattern' wait_text '9 topics deleted or moved'

state kraft movable groups growth-ignored
keys 2 && choose filter && answer t0 && choose 'add part' && answer 2
wait_text -E '^Type ' && answer 1
ok 'the advised reset stays after partitions are added' eval "wait_text Finished && screen_has 'kafops reset-offsets'"
done_testing
