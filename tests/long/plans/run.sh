#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Tests `kafops plan` against real Kafka and Kafka's own tool.
#
#   run.sh VERSION   the short run: the tool runs one plan of each goal
#   run.sh           the long suite truth-plans: all parts on all versions
#
# The parts are layouts, goals, throttled and errors.

# shellcheck source=../../lib/harness.sh
. "$(dirname "$0")/../../lib/harness.sh"

versions=${LONG_KAFKA:-2.5.1 2.8.2 3.9.1}
parts=${LONG_PART:-layouts goals throttled errors}
[ $# = 0 ] || versions=$1 parts=short
command -v python3 >/dev/null || skip_all "python3 is not installed"
for version in $versions; do
    need_kafka "$version"
done
lasting_state "$scratch/state"
XDG_CONFIG_HOME=$scratch/config XDG_STATE_HOME=$scratch/state KAFOPS_LOG_FILE=$scratch/kafops.log \
    python3 -B "$top_srcdir/tests/long/plans/main.py" "$versions" "$parts"
