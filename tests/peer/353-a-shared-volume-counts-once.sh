#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Broker 1 has 600 GB to give away. Broker 2 has two log dirs with 200 GB each, and reports 1 TB for each.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
cd "$scratch" || exit

peaks() { answer_of '[.forecast.brokers[] | select(.broker == 2).log_dirs[] | .peak_bytes / 1e9]' "$@"; }
errors() { answer_of '[.. | objects | select(.severity == "error").kind] | unique' "$@"; }
# moves N: writes a plan that moves so many partitions to broker 2, and uses both log dirs.
moves()
{
    jq -n --argjson n "$1" '{version: 1, partitions: [range($n) |
        {topic: "given", partition: ., replicas: [2], log_dirs: [["/d", "/e"][. % 2]]}]}' >plan.json
}

brokers_with '{
    kraft: true,
    apis: {dirs: [0, 4]},
    brokers: {"1": {}, "2": {volume_bytes: 1000000000000, log_dirs: {"/d": "share", "/e": "share"}}},
    topics: {
        given: {partitions: ([range(6) | {"\(.)": {replicas: [1], size: 100000000000}}] | add)},
        kept: {partitions: ([range(4) | {"\(.)": {
            replicas: [2], size: 100000000000, logs: {"2": {dir: ["/d", "/e"][. % 2]}}
        }}] | add)}
    }
}'
is 'separate disks with equal figures each take their half' "$(peaks plan --drain 1)" '0 [500,500]'

given '{brokers: {"2": {has_one_volume: true}}}'
is 'a goal does not overfill a shared volume' "$(errors plan --drain 1)" '3 ["cannot-place"]'
moves 6
is 'the check refuses a file that does' "$(errors reassign --reassignment-json-file plan.json)" '3 ["dir-full"]'
moves 2
is 'the forecast adds the copies of both log dirs' "$(peaks reassign --reassignment-json-file plan.json)" '0 [600,600]'
is 'a move inside the volume frees no space' \
    "$(answer_of '[.items[].target_replicas[]] | unique' plan --free 2:/d=100GB)" '0 [1]'
errors plan --free 2:/d=100GB --exclude-brokers 1 >/dev/null
ok '... and a refusal says so' warns 'A move inside the volume would free nothing'
is '... but it empties a log dir' "$(answer_of '[.items[].target_replicas[]] | unique' plan --free 2:/d=all)" '0 [2]'
is 'a smaller size of the operator is that of each log dir' \
    "$(peaks reassign --reassignment-json-file plan.json --log-dir-size 2=400GB)" '0 [300,300]'

given '{brokers: {"2": {has_one_volume: false, other_bytes: 50000000000}}, topics: {kept: null}}'
is 'empty disks that are alike stay separate' "$(peaks plan --drain 1)" '0 [350,350]'
done_testing
