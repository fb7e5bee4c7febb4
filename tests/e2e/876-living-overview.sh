#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The overview shows real producers and consumers, and its rows lead to their views.
# $1 is the version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=groups-lib.sh
. "$(dirname "$0")/groups-lib.sh"

block='(▁|▂|▃|▄|▅|▆|▇|█)'
WAIT=180 # a producer that starts slowly catches up before its rate is steady

groups_cluster "${1:-4.4.0}" 2
printf '%s\n' 'web.clicks 12 2' 'orders 6 2' 'audit 3 2' | must sandbox make
load web.clicks 300
load orders 100
must sandbox consume billing orders
must sandbox consume clickstream web.clicks slow=50

console_start 160x50 KAFOPS_VIEW=overview KAFOPS_NO_PANES= "${connect[@]}" --record "$scratch/overview.trace"
ok 'the busiest topic has the rate of its producer' wait_text -E '│ +web.clicks +(2[6-9]|3[0-3])[0-9] KiB/s +━'
ok '... and so has the next' wait_text -E '│ +orders +(8|9|10|11)[0-9] KiB/s +━'
ok '... and an idle topic is left out' screen_lacks -E '│ +audit '
ok 'the chart shows their sum' wait_text -E "│ +(3[5-9]|4[0-4])[0-9] KiB/s +$block"
ok 'a broker has its rate and its disk' screen_has -E '^. +2 +up .*[0-9] KiB .* [0-9]+ %'
WAIT=240 ok 'a slow group has a rising chart' wait_text -E "│ +clickstream +slow .*(▄|▅|▆).*▇"
ok '... and needs you' screen_has -E '^> Group clickstream is slow: reads '
ok 'the other group keeps up' wait_text -E "│ +billing +ok "
show_screen

keys Tab Tab Down Enter
ok 'Enter opens the busiest topic' screen_has -E 'web.clicks +12 partitions'
keys Escape Tab Tab Enter
ok '... and the slow group' screen_has -E 'WHY +reads [0-9]+/s of [0-9]+/s'
done_testing
