#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# What `kafops delete --wait` reports for each end of a deletion. The broker is tests/peer/controller.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

peer_answers() { IFS= read -r -t 60 _ <&"${PEER[0]}" || bail_out "the controller doesn't answer"; }

peer()
{
    printf '%s\n' "$*" >&"${PEER[1]}"
    peer_answers
}

# delete PATTERN OPTION...: requests one deletion. Prints the summary of --wait and the exit status.
delete()
{
    local status=0
    isolated "$KAFOPS" delete --config "$scratch/config" --cluster k --operate --execute --expect-count 1 \
        --topic "$@" >"$scratch/output" 2>&1 || status=$?
    diag <"$scratch/output" >&2
    echo "$(grep -oE '[0-9]+ topics? deleted.*' "$scratch/output"); status $status"
}

# follow QUEUED NEW: waits for a queued topic and a new one, in the background. kafops has read the
# marker of the queued topic when the controller gets the request for the new one.
follow()
{
    peer topics "$2" 1
    delete "$1.00,$2.00" --wait --for 60s >"$scratch/result" &
    following=$!
    poll grep -q " arrived .* $2.00=" "$scratch/peer.log"
    peer idle
}

result_is() { wait "$following"; is "$1" "$(cat "$scratch/result")" "$2"; }

zk_up
coproc PEER { AUTO_CREATE=$scratch/auto-create exec "$top_builddir/tests/peer/controller" "$KAFOPS_ZK" "$scratch/peer.log"; }
peer_pid=$!
peer_answers
printf '[profile k]\nzookeeper = %s\nmany-percent = 100\n' "$KAFOPS_ZK" >"$scratch/config"
peer plan 0 0 keep
peer topics other 9

peer topics slow 1
is 'a topic that is still queued after --for is not deleted yet' \
    "$(delete slow.00 --wait --for 100ms)" '0 topics deleted, 1 not deleted yet; status 4'

follow slow first
peer clear first
peer clear slow
peer topics slow 1
result_is 'a deleted topic and a recreated topic count as deleted' '2 topics deleted; status 0'

peer topics kept 1
delete kept.00 >/dev/null
follow kept second
peer clear second
printf 'delete\t/admin/delete_topics/kept.00\n' | sandbox zk-batch >&2
result_is "a topic whose marker is removed won't be deleted, and the command fails" \
    "1 topic deleted, 1 won't be deleted; status 5"
ok '... and names the topic and its state' grep -qE 'kept\.00.*(marker-removed|refused)' "$scratch/output"

touch "$scratch/auto-create"
peer topics back 1
delete back.00 --wait --for 60s --json >"$scratch/result" &
following=$!
poll grep -q " arrived .* back.00=" "$scratch/peer.log"
peer idle
peer clear back
peer topics back 1
wait "$following"
ok 'a topic that a client creates again fails the command' grep -q 'status 5$' "$scratch/result"
ok '... and JSON has its state' grep -qE '"state": ?"recreated"' "$scratch/output"

peer_input=${PEER[1]}
exec {peer_input}>&-
wait "$peer_pid"
done_testing
