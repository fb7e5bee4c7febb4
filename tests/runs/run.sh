#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# run.sh VERSION [SCENARIO...]: tests `kafops reassign` and `kafops moves` on real brokers.
# scenarios.py has the scenarios. The default is a few of them; `all` runs each.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

command -v python3 >/dev/null || skip_all "python3 is not installed"
need_kafka "${1:?which version of Kafka?}"
case ${2:-} in
'') set -- "$1" normal target-dies cancel-all ctrl-c two-runs other-removes-throttles dir-and-broker ;;
all) set -- "$1" ;;
esac
XDG_CONFIG_HOME=$scratch/config KAFOPS_LOG_FILE=$scratch/kafops.log \
    PYTHONPATH=$top_srcdir/tests/plans python3 -B "$top_srcdir/tests/runs/main.py" "$@"
