#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_with '{brokers: {"1": {}, "2": {}},
    settings: ({"log.retention.hours": "168", "log.retention.bytes": "-1", "log.cleanup.policy": "delete"}
        | map_values({value: .})),
    topics: {pairs: {partitions: {"0": {replicas: [2, 1], leader: 1, size: 6000000, end: 600,
        logs: {"2": {size: 1000000, start: 484}}}}}}}'

inject '{request: "offsets", broker: 1, delay: 7, times: 2}'
is 'a slow ListOffsets refuses no election' "$(answer_of .complete elect --topic pairs)" '0 true'
ok '... and its answer counts' warns 'already deleted 484'

no_faults
inject '{broker: 2, delay: 3.2}'
is 'a broker that needs 3 s for each answer is slow, and no alarm' \
    "$(answer_of '.items[] | [.status, any(.findings[]; .kind == "broker-slow")]' status)" '0 ["ok",true]'
no_faults

given '{kraft: true}'
inject '{request: "quorum", drop: true, times: 1}'
is 'a broker that closes its connection is no lost controller' "$(answer_of .complete topics)" '0 true'

given '{topics: {late: {listed: false, partitions: {"0": {replicas: [1, 2]}}}}}'
inject '{request: "dirs", broker: 2, executed: true, times: 1, then: {topics: {late: null}}}'
is 'a topic that is deleted between two answers is not hidden' "$(answer_of .verdict safe-to-stop 2)" '0 "safe"'

forget_requests
alone moves --json --watch --for 8s >"$scratch/answer.log" 2>&1 &
watcher=$!
poll has_requests metadata 2
inject '{delay: 1.3}'
ok 'slow brokers leave the data usable' wait "$watcher"
is '... and no controller or broker is blamed' "$(sed -n '/may be old/p' "$scratch/answer.log")" ''

no_faults
given '{brokers: {"3": {}}}'
inject '{delay: 1.3}'
inject '{request: "quorum", hold: true, broker: 2}'
inject '{request: "quorum", hold: true, broker: 3}'
is 'other slow brokers that have just lost the controllers are no alarm' "$(answer_of '.items[].status' status)" '0 "ok"'
no_faults
inject '{delay: 1.3}'
inject '{request: "quorum", hold: true, broker: 1}'
is '... nor is the bootstrap server' "$(answer_of '.items[].status' status --timeout 20s)" '0 "ok"'
given '{controller_hangs: true}'
is '... but lost controllers are' "$(answer_of '.items[].status' status)" '2 "critical"'
done_testing
