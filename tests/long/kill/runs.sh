#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# runs.sh VERSION: kills `kafops reassign`, consoles and their runs' processes at random moments
# on real brokers, and resumes the runs.
#
# --kafka takes one version from 2.8.2 on, and --count the number of kills (default: 200).
# From outside: KILL_KEEP (a folder that gets the files of a round that fails).

# shellcheck source=../../lib/harness.sh
. "$(dirname "$0")/../../lib/harness.sh"

version=${LONG_KAFKA:-$1} seed=${SEED:-$RANDOM}
command -v python3 >/dev/null || skip_all "python3 is not installed"
case $version in
1.* | 2.[0-7].*) skip_all "Kafka logs requests as JSON only since 2.8" ;;
esac
need_kafka "$version"
echo "Kafka $version, seed $seed"
XDG_CONFIG_HOME=$scratch/config PYTHONPATH=$top_srcdir/tests/long/plans \
    python3 -B "$top_srcdir/tests/long/kill/runs.py" "$version" "$seed" "${LONG_COUNT:-200}"
