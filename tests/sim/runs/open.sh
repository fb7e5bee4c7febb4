#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Simulations that show an open fault of kafops. Remove a seed when it passes.

# shellcheck source=../../lib/harness.sh
. "$(dirname "$0")/../../lib/harness.sh"

# An old list of throttled replicas makes a lasting rate look like the throttle of another tool's move.
ok 'seed 2716652 still leaves an earlier rate unrestored' \
    grep -q 'FAILED restored: follower' <("$top_builddir/tests/sim/runs/simruns" seed 2716652)

# The causes of these are unknown.
while read -r seed check; do
    ok "seed $seed still fails the check $check" \
        grep -q "FAILED $check:" <("$top_builddir/tests/sim/runs/simruns" seed "$seed")
done <<END
6004278 parallel
6004876 rate
6015709 rate
END
done_testing
