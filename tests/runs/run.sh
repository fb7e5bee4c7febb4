#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# run.sh VERSION [SCENARIO...]: tests `kafops reassign` and `kafops moves` on real brokers.
# scenarios.py has the scenarios (default: all).

# shellcheck source=../e2e/lib.sh
. "$(dirname "$0")/../e2e/lib.sh"

command -v python3 >/dev/null || skip_all "python3 is not installed"
e2e_java "${1:?which version of Kafka?}"
XDG_CONFIG_HOME=$scratch/config KAFOPS_LOG_FILE=$scratch/kafops.log \
    PYTHONPATH=$e2e_top/tests/plans python3 -B "$e2e_top/tests/runs/main.py" "$@"
