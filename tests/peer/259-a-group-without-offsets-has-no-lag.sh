#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

caught_up() { answer_of .items[].reached wait --until caught-up --group "$@"; }
status() { answer_of .items[].status status --group "$@"; }

brokers_with '{
    brokers: {"1": {}},
    topics: {orders: {partitions: {"0": {}}}},
    groups: {billing: {offsets: {orders: {"0": 100}}}, "A-mm2": {protocol: "connect", members: {worker: {}}},
        dead: {protocol: "connect"}, fresh: {members: {app: {}}}}
}'
is 'a group without offsets has no state, lag or age' \
    "$(answer_of '[.items[] | .state, .lag, .seconds_behind] | unique' groups --group A-mm2,dead,fresh)" '0 [null]'
is 'wait does not succeed on Connect workers alone' "$(caught_up A-mm2,dead)" '5 false'
is '... and skips them next to another group' "$(caught_up A-mm2,billing)" '0 true'
ok '... by name' warns 'skipped.* A-mm2'
is 'a consumer group without offsets stays pending' "$(caught_up fresh,billing --for 1s)" '4 false'
is 'the status of workers alone is unknown' "$(status A-mm2 --max-behind 1m)" '3 "unknown"'
is '... also after their end' "$(status dead)" '3 "unknown"'
is 'next to a healthy group, they change no status' "$(status '.*' --max-behind 1m)" '0 "ok"'
ok '... and are named' grep -q 'lag of A-mm2, dead, fresh is unknown' <(alone status --group '.*' 2>&1)
done_testing
