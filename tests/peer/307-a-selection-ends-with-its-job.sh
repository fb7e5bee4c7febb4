#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

select_topics() { keys 2 '*' "$1" Enter && wait_text -E "$2 topics? selected"; }
# A message can cover the count, so this also looks for the rows' stars.
has_no_selection() { screen_lacks -E '^>?\*|(topic|partition)s? selected'; }
has_changed() { poll has_requests "change $1" 1; }

brokers_with 'def topic: {partitions: ({"0": 0, "1": 0} | map_values({replicas: [1, 2], leader: 2}))};
    {kraft: true, ends_moves: false, topic_defaults: {"retention.ms": "604800000"},
     brokers: {"1": {}, "2": {}, "3": {}},
     topics: ({"live.a": 0, "live.b": 0, "old.a": 0, "old.b": 0, "rows": 0} | map_values(topic)),
     groups: {billing: {offsets: {rows: {"0": 40, "1": 40}}}}}'
console_start --operate --bootstrap-server "$address"
wait_text -E 'old\.b .*KiB'

select_topics 'live.*' 2
keys '*' 'old.*'
ok 'the preview counts the topics that were selected before' wait_text -E 'Select 2 more, 4 topics in all .* 8 partitions'
is '... and lists them' "$(screen | sed -nE 's/^([*+]) ([^ ]*).*/\1\2/p' | paste -sd' ')" '*live.a *live.b +old.a +old.b'
keys C-u 'live.a'
ok '... each once' wait_text -E 'Select 0 more, 2 topics in all .* 4 partitions'
keys C-u nothing
ok '... but not as matches' wait_text 'No topic matches'
keys Escape

keys E && wait_text 'Elect 4 preferred leaders' && keys Escape
ok 'a change that is abandoned leaves the selection' screen_has '2 topics selected'
keys ':topic rows' Enter E && wait_text 'Elect 1 preferred leader' && keys Enter
wait_text '1 leader is elected' && keys 2
ok '... and so does a change that does not use it' wait_text '2 topics selected'
keys E && wait_text 'Elect 4 preferred leaders' && keys Enter
wait_text '4 leaders are elected' && keys 2
ok 'an election ends the selection of topics' has_no_selection
keys U

keys ':topic old.a' Enter A && wait_text '2 partitions selected'
keys E && wait_text 'Elect 2 preferred leaders' && keys Enter
wait_text '2 leaders are elected' && keys Down
ok '... and of partitions' has_no_selection

select_topics 'live.*' 2
keys t 30d Enter && wait_text -E 'Enter (continue|accept)'
keys Enter
wait_text '2 settings are changed' && keys Down
ok 'a change of configs ends the selection' has_no_selection
keys U

keys 0 && wait_text billing && keys Enter && wait_text -E 'rows +1 ' && keys A && wait_text '2 partitions selected'
keys o earliest Enter && wait_text -E 'Enter (continue|accept)'
screen_has 'Enter accept' || keys Enter
answer 2
wait_text -E 'rows +1 .* 100 .*100' && wait_gone -E 'Enter (continue|accept)'
ok '... and so does a reset of offsets' has_no_selection

select_topics old.b 1
keys R && wait_text '[Goal]' && keys 2
ok 'the selection stays while you plan' screen_has '1 topic selected'
# The move never ends, because the leader is not in its target.
echo '{"partitions":[{"topic":"old.b","partition":0,"replicas":[3,1]}]}' >"$scratch/move.json"
keys ":plan $scratch/move.json" Enter && wait_text '1 partition changes' && keys c 1MB && confirm_run
has_changed 'order old.b=' && keys 2
ok '... and ends when the run starts' has_no_selection
keys U

keys ':topic old.b' Enter && wait_text -E '^. +0 .*3' && keys A && wait_text '2 partitions selected'
keys C && wait_text 'Cancel the move' && keys Enter && answer 1
wait_text 'Cancel requested' && keys Down
ok 'a cancel ends the selection' has_no_selection
done_testing
