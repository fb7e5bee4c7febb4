#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
cd "$scratch" || exit

brokers_up 2
state kraft movable alter-hangs
echo '{"partitions":[{"topic":"t0","partition":0,"replicas":[1,3]}]}' >plan.json
# The terminal closes when the input ends.
poll has_requests alter-configs 1 | isolated python3 -c '
import os, pty, sys
pid, terminal = pty.fork()
if pid == 0:
    os.execv(sys.argv[1], sys.argv[1:])
sys.stdin.read()
os.close(terminal)
sys.exit(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))' "$KAFOPS" reassign --bootstrap-server "$address" \
    --reassignment-json-file plan.json --throttle 1MB --operate --execute --expect-partitions 1 --json
is 'a run that loses its terminal exits with 129' $? 129
done_testing
