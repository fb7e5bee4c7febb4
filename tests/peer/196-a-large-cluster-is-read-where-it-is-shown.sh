#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

size_of() { echo "{topics: {$1: {partitions: {\"0\": {size: ($2 * 1024 * 1024)}}}}}"; }

# shellcheck disable=SC2016  # jq expands it
brokers_with '{kraft: true, brokers: {"1": {}, "2": {}}, topics: ([range(200) as $n | {"t\($n + 100)": {
    partitions: ([range(25) as $p | {"\($p)": {replicas: [$p % 2 + 1], size: 0}}] | add)}}] | add)}'
console_start 120x35 KAFOPS_NO_PANES= --bootstrap-server "$address" --view topics --record "$scratch/trace"
WAIT=90 ok 'the console requests only some sizes' poll has_requests sizes 1

# A whole report can come at any time, and never has the new size.
inject "{request: \"dirs\", broker: 1, then: $(size_of t100 0)}"
inject "{request: \"sizes\", broker: 1, then: $(size_of t100 7)}"
ok 'a topic on view shows its new size without a whole report' wait_text -E '^> t100 .* 7\.0 MiB'

no_faults
given "$(size_of t100 3)"
ok 'a log that shrinks shows its new size' wait_text -E '^> t100 .* 3\.0 MiB'

given "$(size_of t299 9)"
keys End
ok 'a topic that comes into view shows its new size' wait_text -E '^> t299 .* 9\.0 MiB'
keys q q
ended_with 0

console_start 120x35 replay "$scratch/trace" --view topics --speed 1000
keys End
ok 'a replay shows that size' wait_text -E '^> t299 .* 9\.0 MiB'
done_testing
