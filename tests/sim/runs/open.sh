#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Simulations that show an open fault of kafops. Remove a seed when it passes.

# shellcheck source=../../lib/harness.sh
. "$(dirname "$0")/../../lib/harness.sh"

# Older changes of a slow broker's config end both rounds of the barrier, and the run sees no delay.
ok 'seed 6102158 still starts a copy before its broker has applied the list' \
    grep -q 'FAILED unthrottled:' <("$top_builddir/tests/sim/runs/simruns" seed 6102158)
# A leftover entry in a list names the very copy that another tool starts a moment later.
ok "seed 6205285 still takes a lasting rate for that tool's" \
    grep -q 'FAILED restored: follower' <("$top_builddir/tests/sim/runs/simruns" seed 6205285)
done_testing
