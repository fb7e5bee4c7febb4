#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The report names the log dirs of a move, and the history has a failed log dir within seconds.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

cd "$scratch" || exit
kraft_up "${1:-4.4.0}" 1
alone() { "$KAFOPS" "$@" --bootstrap-server "$KAFOPS_BOOTSTRAP" </dev/null; }
is_recorded() { grep -qs "^event.$1" "$XDG_STATE_HOME"/kafops/events/*.events; }

must sandbox make orders 4 1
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
done_testing
