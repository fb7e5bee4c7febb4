#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The check of a deletion, while the coordinator can't read the offsets of share groups.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_with "$(<"$top_srcdir/tests/peer/share-groups.jq")"

# harm_of TOPIC ARG...: prints the exit status of the deletion, and the running groups that stop it.
harm_of()
{
    answer_of '[.items[].findings[] | select(.kind == "running-group").text | split(".")[0]]' \
        delete --topic "$@" --operate --execute --expect-count 1 --expect-cluster script
}

is 'a running share group protects its topic' "$(harm_of jobs)" '3 ["Still read by group queue"]'
ok '... and all groups are checked' eval '! warns "Checked [0-9] of"'

given '{brokers: {"2": {up: false}}}'
forget_requests
is 'so does a share group whose state is offline' "$(harm_of jobs)" '3 ["Still read by group queue"]'
ok '... and the check names what it lacks' warns 'Checked 2 of 4 consumer groups.*__share_group_state is offline'
is '... and sends no request that would hang' "$(requests share-offsets)" 0

# Without the right to describe this topic, kafops can't know that it is offline.
inject '{request: "metadata", subject: "__share_group_state", fail: 29}'
is 'a request that hangs hides no other reader, even with a long --timeout' \
    "$(harm_of orders --timeout 1m) $(requests share-offsets)" '3 ["Still read by group healthy and 1 more group"] 1'
ok '... and the check says what has happened' warns 'Checked 2 of 4 .*its coordinator is waiting for another broker'
ok '... and blames no broker' eval '! warns "[Bb]roker 1|not all brokers"'

given '{share_retry_seconds: 0.2}'
is 'a late answer with the offset -1 still names the reader' \
    "$(answer_of '[.items[] | [.group, .state, .lag, .why]]' groups --topic mails)" \
    '0 [["stopped",null,null,"Kafka reports no lag for mails 0"]]'
is '... and wait counts no records for it' \
    "$(answer_of '.items[].why' wait --until caught-up --group queue --for 4s)" '4 "queue: the lag of jobs-0 is unknown"'
done_testing
