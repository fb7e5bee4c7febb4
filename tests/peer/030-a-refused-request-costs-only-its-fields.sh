#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

fields() { answer_of '.items[0] | [.partitions, .size_bytes, .moving, .overrides, .under_min_isr]' topics; }

# costs STATE FIELDS WARNING
costs()
{
    state "$1"
    is "$1: the other fields stay" "$(fields)" "5 $2"
    ok '... and a warning gives the reason' warns "$3"
    ok '... and the data is not stale' test "$(grep -c 'may be old' "$scratch/answer.log")" = 0
}

brokers_up 3
is 'with all rights, all is known' "$(fields)" '0 [1,2000,false,{},0]'
costs forbid-dirs '[1,null,false,{},0]' 'needs DESCRIBE on the cluster'
costs lack-dirs '[1,null,false,{},0]' "DescribeLogDirs: the broker doesn't support it"
costs forbid-reassignments '[1,2000,null,{},0]' 'reassignments.*needs DESCRIBE on the cluster'
costs forbid-settings '[1,2000,false,{},null]' 'needs DESCRIBE_CONFIGS on the cluster'
costs forbid-configs '[1,2000,false,null,null]' 'needs DESCRIBE_CONFIGS on the topic'
costs lack-configs '[1,2000,false,null,null]' "DescribeConfigs: the broker doesn't support it"
state lack-reassignments
is 'before Kafka 2.4, moves are unknown' "$(fields)" '0 [1,2000,null,{},0]'
ok '... and the table says why' grep -q 'from Kafka 2.4 on' <(alone topics 2>&1)

state forbid-dirs forbid-reassignments forbid-settings forbid-configs
forget_requests
console_start --bootstrap-server "$address"
poll has_requests configs 1
ok 'a login that may only describe topics sees them in sync' wait_text '3 topics, 3 partitions: all in sync'
poll has_requests metadata 5
ok '... in a console that is not stale' screen_lacks -E 'stale|STALE|no working controller|may be down'
# A refused request is retried after 30 s, which a loaded machine can reach.
ok '... and is not refused each second' test "$(requests reassignments)" -le 2 -a "$(requests configs)" -le 2
done_testing
