#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

resize() { given "{topics: {$1: {partitions: {\"0\": {size: ($2 * 1024 * 1024)}}}}}"; }
whole_reports() { requests 'dirs$'; }

# shellcheck disable=SC2016  # jq expands it
brokers_with '{kraft: true, brokers: {"1": {}, "2": {}}, topics: ([range(200) as $n | {"t\($n + 100)": {
    partitions: ([range(25) as $p | {"\($p)": {replicas: [$p % 2 + 1], size: 0}}] | add)}}] | add)}'
console_start 120x35 KAFOPS_NO_PANES= --bootstrap-server "$address" --view topics --record "$scratch/trace"
WAIT=90 ok 'the console requests only some sizes' poll has_requests 'dirs named' 1

forget_requests
resize t100 7
ok 'a topic on view shows its new size' wait_text -E '^> t100 .* 7\.0 MiB'
is '... without a whole report' "$(whole_reports)" 0

resize t100 3
ok 'a log that shrinks shows its size too' wait_text -E '^> t100 .* 3\.0 MiB'
ok '... by a whole report of its broker' grep -qx '1 dirs' "$scratch/requests"

resize t299 9
keys End
ok 'so does a topic that comes into view' wait_text -E '^> t299 .* 9\.0 MiB'
keys q q
ended_with 0

console_start 120x35 replay "$scratch/trace" --view topics --speed 1000
keys End
ok 'a replay shows that size' wait_text -E '^> t299 .* 9\.0 MiB'
done_testing
