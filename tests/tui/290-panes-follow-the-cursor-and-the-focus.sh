#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

console_env+=(KAFOPS_NO_PANES=)

rules() { screen | grep '^─'; }
details_are() { screen_has -E "(┬|^)─ $1"; }

console_start 220x50 replay "$TRACES/cluster.trace" --at 13
ok 'the first topic has its details' details_are tmp.load-test
keys Down
ok 'the details follow the cursor' details_are mail.outbound
keys Down Down Tab Down
ok 'after Tab, keys move in the details, also if they come at once' screen_has -E '│> +2 '
ok '... which are those of the row that was reached' details_are web.sessions
typed ':sort leader' && keys Enter
ok 'the details have their own order' screen_has -E '│.*LEADER[↑↓]'
keys / under
resize 80 24
ok 'a prompt keeps its pane in a small terminal' screen_has -E '^─ /under/ web.sessions'
resize 20 5
resize 220 50
keys Enter
ok '... and filters only that pane' screen_has -E '^─ [^/].*┬─ /under/ web.sessions'
keys Escape Escape Up
ok 'Esc clears the filter, and then returns to the list' details_are web.clicks
keys Tab P Tab ']' ']' ']'
ok 'a paused pane says so' details_are 'PAUSED web.clicks'
ok '... and stands while the list goes on' screen_has -E '│.* under '
ok '... where the topic is in sync again' screen_has -E '^> web.clicks [^│]* ok '
keys Tab P Tab '|'
ok '| hides the panes' screen_lacks '│'
keys '|' ']' ']' ']'
is 'each pane says that it is stale' "$(rules | grep -o '─ STALE' | wc -l)" 3

console_start 160x50 replay "$TRACES/cluster.trace" --at 13 --view brokers
ok "a broker's details are below the list" details_are 'broker 3 '
line=$(screen | grep -nE '^ +audit.log +0 ' | cut -d: -f1)
click 10 "$line"
ok 'a click moves the focus and the cursor' screen_has -E '^> audit.log'
keys Enter
ok '... and Enter opens that row' details_are audit.log
keys Escape 3 Down
ok "the view's digit returns to its list" details_are 'broker 1 '

console_start 160x50 replay "$TRACES/moves.trace" --at 60
for view in 5 6 9; do
    keys "$view"
    title=$(rules | sed -n 2p)
    keys Enter
    is "the details in view $view are what Enter opens" "$title" "$(rules | head -n 1)"
done

console_start 220x50 replay "$TRACES/cluster.trace" --at 35 --ascii
ok 'rules are ASCII if need be' screen_has -E '^- .*-\+- '
keys 4
ok 'a deletion has its details' screen_has -E '^- team12.clicks.v1'

console_start 220x50 replay "$TRACES/cluster.trace" --at 35 --view overview
typed ":write $scratch/overview.txt" && keys Enter
ok 'the overview is written as a whole' grep -q Controller "$scratch/overview.txt"
keys P
before=$(screen | sed '1,2d; $d')
keys ']'
is '... and paused as a whole' "$(screen | sed '1,2d; $d')" "$before"

keys P 2
titles() { screen | grep -m 1 -oE '^ +TOPIC .* AGE' | xargs; }
for size in '80 24' '120 24' '120 35' '150 24' '160 50'; do
    resize "${size% *}" "${size#* }"
    is "no pane costs the topics a column at ${size/ /x}" "$(titles)" 'TOPIC PARTS RF STATE FOR URP OFFL SIZE AGE'
done
done_testing
