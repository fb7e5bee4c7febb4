#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# drains.sh one | all | CASE...: times throttled drains by kafops and by Kafka's tool, in turns.
# drains.py has the cases. ROUNDS sets the turns of each tool. TIMELINE=1 prints each timeline.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

PYTHONPATH=$top_srcdir/tests/long/plans \
    python3 -B "$top_srcdir/tests/bench/drains.py" "${@:?one, all, or the names of cases}"
