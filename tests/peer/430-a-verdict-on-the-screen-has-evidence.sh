#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The claims of the simulator's histories (tests/sim/README, "Evidence"), on a real terminal and a slow link.
# The console starts at broker 1, which is also the controller, and whose cache freezes.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

# shows TEXT: also keeps each screen that it sees.
shows() { screen >"$scratch/screen" && cat "$scratch/screen" >>"$scratch/screens" && grep -qF -- "$1" "$scratch/screen"; }
seen() { grep -ohE -- "$1" "${@:2}" | sort -u; }
isr() { given "{topics: {t19: {partitions: {\"99\": {isr: $1}}}}}"; }
invented='[1-9][0-9]* (partitions? )?offline|[Bb]roker [0-9] (is down|was down|doesn.t answer)'
invented+='|no (working )?controller'

for is_kraft in false true; do
    mode=$($is_kraft && echo KRaft || echo ZooKeeper)
    brokers_with '{
        kraft: '$is_kraft', link: {delay: 0.1},
        brokers: {"1": {}, "2": {}, "3": {}},
        settings: ({"log.retention.hours": "168", "log.retention.bytes": "-1", "log.cleanup.policy": "delete",
            "min.insync.replicas": "1", "inter.broker.protocol.version": "2.8"} | map_values({value: .})),
        topics: ([range(10) | {key: "t\(10 + .)", value: {partitions:
            ([range(100) | {key: tostring, value: {replicas: [2, 3]}}] | from_entries)}}] | from_entries)
    }'
    : >"$scratch/screens"
    console_start --bootstrap-server "$address" --view overview
    ok "$mode: a healthy cluster gets HEALTHY" poll shows ' HEALTHY'
    answer ':safe-to-stop 2'
    ok '... and SAFE' poll shows 'SAFE   You can stop broker 2'
    is '... and no invented fault' "$(seen "UNHEALTHY|AT RISK|$invented" "$scratch/screens")" ''

    given '{brokers: {"1": {frozen: true}}}'
    isr '[2]'
    ok 'a SAFE on the screen ends if an ISR shrinks behind an old cache' poll shows 'WAIT   '
    keys q
    mv "$scratch/screens" "$scratch/earlier"
    answer ':safe-to-stop 2'
    poll shows 'WAIT   '
    is '... and the next question gets no SAFE' "$(seen 'SAFE   You' "$scratch/screens")" ''

    isr null
    given '{brokers: {"1": {frozen: false}}}'
    ok 'SAFE returns after the repair' poll shows 'SAFE   You can stop broker 2'
    ok '... and HEALTHY' poll shows ' HEALTHY'
    is 'line 1 has named no outage meanwhile' "$(seen "^ [A-Z]{2}.*($invented)" "$scratch"/{earlier,screens})" ''
    terminals_stop
    is 'the events have no outage that never happened' \
        "$(answer_of '[.items[] | select(.offline > 0 or (.event | test("^broker-")))]' events)" '0 []'
    kill "$brokers_pid"
    rm -rf "$XDG_STATE_HOME/kafops" && lasting_state "$XDG_STATE_HOME"
done
done_testing
