#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

# repeat COUNT GAP BYTE...: sends the bytes, given in hex, so many times. The gap is the input.
repeat()
{
    local commands=() i
    for ((i = 0; i < $1; i++)); do commands+=(\; run-shell -d "$2" \; send-keys -H "${@:3}"); done
    tmx "${commands[@]:1}"
}

# shellcheck disable=SC2016  # jq expands it
brokers_with '{kraft: true, brokers: {"1": {}, "2": {}, "3": {}}, topics: ([range(150) as $n | {"orders-\($n + 100)": {
    partitions: ([range($n * 7 % 12 + 1) as $p | {"\($p)": {replicas: [($n + $p) % 3 + 1], size: ($n * $p * 997)}}] | add)}}] | add)}'
console_start 120x35 KAFOPS_NO_PANES= --bootstrap-server "$address"
wait_text 'orders-100   1 partition'
before=$(stat -c %s "$pane/raw") begun=$(now_ms)
repeat 96 0.03 1b 4f 42
poll raw_has 'kafops 96 '
sent=$(($(stat -c %s "$pane/raw") - before)) ms=$(($(now_ms) - begun))
diag "$sent bytes in $ms ms"
ok 'a held arrow key fits a link of 64 kbit/s' test "$sent" -lt $((ms * 8 + 4000))
topic=$(screen | sed -n '/^> /{s/^> *\([^ ]*\).*/\1/p;q}')
is '... and the second pane follows when the cursor rests' "$(screen | grep -cF " $topic")" 2

keys '*' 'orders.*'
tmx send-keys -H 1b \; run-shell -d 0.06 \; send-keys -H 5b 44
poll console_has_drawn 106
keys X
ok 'an arrow key in two parts is an arrow key, and the pattern stays' screen_has 'orders.X*'
done_testing
