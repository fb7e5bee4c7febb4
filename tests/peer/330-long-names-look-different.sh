#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The lists and the deletion, with the names and sizes of production.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

ledger=payments-settlement-ledger-prod
store=KSTREAM-AGGREGATE-STATE-STORE-0000000003-changelog

# names: prints the first column of the rows on the screen.
names() { screen | sed -nE 's/^[ >*]{2}([^ ]*…[^ ]*) .*/\1/p'; }
# count_names PAGES: prints the number of different short names on so many pages, except ambiguous ones.
count_names() { for _ in $(seq "$1"); do names && keys PgDn; done | grep -v '^?' | sort -u | wc -l; }
titles() { screen | grep -m 1 ' TOPIC ' | sed 's/│.*//' | tr -s ' ' '\n' | sort; }
unwrapped() { screen | tr -d ' \n'; }

production_up
console_start KAFOPS_NO_PANES= --bootstrap-server "$address" --view overview --operate
wait_text '1 deletion waiting'

keys 2 '|' && resize 80 300
is 'each topic has its own short name at 80 columns' "$(count_names 8)" 1999
keys 0 && wait_text '200 groups'
is '... and so has each group' "$(count_names 1)" 200
keys '|' && resize 80 24
keys 5 && wait_text '6 moves'
is '... and each move' "$(count_names 1)" 6
ok 'a move shows its target log dir' screen_has '1007: nvme-d1 > nvme-d10'

keys 2 && resize 120 35
before=$(titles)
resize 160 50
is 'a larger terminal has no fewer columns' "$(comm -23 <(echo "$before") <(titles) | xargs)" ''
resize 80 24

before=$(keys /ledger-prod-v1 Enter && names | head -n 1)
ok "the cursor's row has its whole name on the screen" grep -qF "$ledger-v1-$store" <<<"$(unwrapped)"
keys 3 2
ok 'the list of topics keeps its filter' screen_has /ledger-prod-v1/
keys 2 /ledger Enter
ok 'a short name is the same with another filter' screen_has -F "$before "

keys 6 /1001 Enter && wait_text nvme-d
keys s d
is 'log dirs sort by their numbers' "$(screen | sed -nE 's/^[ >] +1001 .*[…-](d[0-9]+).*/\1/p' | xargs)" 'd1 d2 d3 d10 d11 d12'
done_testing
