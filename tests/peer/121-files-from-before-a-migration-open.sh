#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# A release wrote these files for a cluster with ZooKeeper. A migration keeps the cluster's id.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

released=$top_srcdir/tests/released/78d5035
id=drain-1-20261226-141024
(
    umask 077
    mkdir -p "$XDG_STATE_HOME/kafops/runs/scripted"
    sed 's/"cluster_id":"[^"]*"/"cluster_id":"scripted"/; s/"orders"/"t0"/' "$released/unfinished.json" \
        >"$XDG_STATE_HOME/kafops/runs/scripted/$id.json"
    cat "$released/journal" >"$XDG_STATE_HOME/kafops/journal"
)

brokers_up 1
state kraft
is 'the journal opens whole' "$(isolated "$KAFOPS" journal --json | jq '.items | length')" "$(wc -l <"$released/journal")"
is 'the run is listed' "$(answer_of '[.items[].run]' reassign --runs)" "0 [\"$id\"]"
ok '... and has its report' grep -q 't0 1: 1 -> 3' <(alone reassign --report "$id")
alone reassign --resume "$id" >"$scratch/answer.log" 2>&1
ok '... and can be resumed, once the operator has confirmed its topics' warns --same-topics
done_testing
