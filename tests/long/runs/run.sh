#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# run.sh VERSION [SCENARIO...]: tests `kafops reassign` and `kafops moves` on real brokers.
# scenarios.py has the scenarios. The default is a few of them; `all` runs each.
# `rates` runs those of rates.py, which measure throttles. alone.sh sets ALONE.

# shellcheck source=../../lib/harness.sh
. "$(dirname "$0")/../../lib/harness.sh"

command -v python3 >/dev/null || skip_all "python3 is not installed"
need_kafka "${1:?which version of Kafka?}"
[ $# -gt 1 ] || set -- "$1" normal target-dies cancel-all ctrl-c two-runs other-removes-throttles \
    two-accounts dir-and-broker configs-are-held
XDG_CONFIG_HOME=$scratch/config KAFOPS_LOG_FILE=$scratch/kafops.log \
    PYTHONPATH=$top_srcdir/tests/long/plans python3 -B "$top_srcdir/tests/long/runs/main.py" "$@"
