#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Brokers 1 to 3 are in two racks and have all replicas. Broker 4 is new.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
cd "$scratch" || exit

shows() { grep -qE -- "$1" shown.log; }
lacks() { [ -s shown.log ] && ! shows "$1"; }
plan() { alone plan "$@" >shown.log 2>&1; }
carry_out()
{
    rm -f plan.json
    plan "$@" --output-file plan.json
    alone reassign --reassignment-json-file plan.json --throttle none --operate --execute \
        --expect-partitions "$(jq '.partitions | length' plan.json)" >shown.log 2>&1
}

brokers_with '{
    kraft: true,
    brokers: {"1": {rack: "a"}, "2": {rack: "b"}, "3": {rack: "a"}, "4": {rack: "b"}},
    topics: {t: {partitions: ([range(48) | {"\(.)": {
        replicas: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 3, 2], [2, 1, 3], [3, 2, 1]][. % 6], size: 1000000
    }}] | add)}}
}'
plan --add 4
ok 'a plan shows the replicas, leaders, bytes and led bytes before and after' shows '^ +4 +0>3[4-8] +0>12 +0>3.M +0>11M$'
ok '... and says that it ends even' shows '^Result +even in bytes, replicas and leaders$'
ok '... and nothing about racks that it uses' lacks 'could span'
plan --add 4 --max-bytes 5MB
ok 'a plan that is cut short is not called even' lacks '^Result'

given '{brokers: {"4": {rack: "c"}}}'
plan --add 4
ok 'a new rack gets a note about the partitions that stay on two racks' \
    shows 'NOTE +After the plan, [0-9]+ partitions could span more of the 3 racks'

carry_out --add 4 --max-bytes 5MB
ok 'the result of a run names the measures that stay uneven' shows 'Still uneven: bytes, replicas'
alone reassign --report "$(alone reassign --runs --json | jq -r '.items[].run')" >shown.log 2>&1
ok '... and its report has the fair share and the cause' shows 'but its fair share is'
ok '... and the partitions that stay on two racks' shows '4[3-8] partitions could span'
done_testing
