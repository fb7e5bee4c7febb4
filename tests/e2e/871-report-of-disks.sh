#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The report names the log dirs of a move, and the history has a failed log dir within seconds.
# A log dir with the metadata log isn't called empty.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

cd "$scratch" || exit
kraft_up "${1:-4.4.0}" 1
alone() { "$KAFOPS" "$@" --bootstrap-server "$KAFOPS_BOOTSTRAP" </dev/null; }
is_recorded() { grep -qs "^event.$1" "$XDG_STATE_HOME"/kafops/events/*.events; }
# The broker creates a log only after the controller has confirmed the topic.
has_log() { compgen -G "$KAFOPS_SANDBOX_DIR/broker-1/d[12]/$1" >/dev/null; }

must sandbox make orders 4 1
poll has_log orders-0
from=1 to=2
[ -d "$KAFOPS_SANDBOX_DIR/broker-1/d1/orders-0" ] || from=2 to=1
printf '{"partitions":[{"topic":"orders","partition":0,"replicas":[1],"log_dirs":["%s"]}]}' \
    "$KAFOPS_SANDBOX_DIR/broker-1/d$to" >plan
must alone reassign --reassignment-json-file plan --throttle 10MB --operate --execute --expect-partitions 1
ok 'a move within a broker has its log dirs' grep -q "orders:0 from 1:/.*/d$from to 1:/.*/d$to" <(alone report)

"$KAFOPS" events --watch --bootstrap-server "$KAFOPS_BOOTSTRAP" >events.log 2>&1 </dev/null &
at_exit "kill $!"
poll is_recorded gap
must sandbox fail-dir 1 "$from"
poll is_recorded '\(isr-shrunk\|leader-changed\|dir-offline\)'
began=$(now_ms)
poll is_recorded dir-offline
ok 'the failed log dir follows its partitions into the history' in_time 'the event' $(($(now_ms) - began)) 3000
ok '... and is the cause' grep -q "What broke:.. Log dir /.*/d$from of broker 1 failed" <(alone report)

node=$KAFOPS_SANDBOX_DIR/broker-1
cluster_down
kraft_up "${1:-4.4.0}" 1 --set "1:metadata.log.dir=$node/d1"
must sandbox make kept 2 1
poll has_log kept-0
poll has_log kept-1
is 'the other log dir gets no warning' "$(alone plan --free "1:$node/d2=all" --json | jq 'any(.findings[]; .kind == "metadata-log")')" false
must alone plan --free "1:$node/d1=all" --output-file free.json
result=$(alone reassign --reassignment-json-file free.json --operate --execute --expect-partitions 1 2>&1 | xargs -d'\n' | tr -s ' ')
ok 'the emptied log dir keeps the metadata log' test -d "$node/d1/__cluster_metadata-0"
ok '... and the result says so' grep -q 'has no replicas. The KRaft metadata log .* stays in' <<<"$result"
must sandbox stop-broker 1
mv "$node/d1" "$node/metadata"
must sandbox start-broker 1 --set "1:metadata.log.dir=$node/metadata" --set "1:log.dirs=$node/d2"
ok 'after the advice, the topic works' sandbox fill kept 1000
is '... with all its partitions' "$(alone describe --topic kept --json | jq '.items | length')" 2
done_testing
