#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Judges the layouts that plans leave on generated clusters. See tests/README.md.
#
#   run.sh short   the small examples, and a few plans of the smallest shape
#   run.sh         the long suite truth-layouts
#
# --part takes examples, plain, leaders, variants, comparison, or jobs of generator.py. --count is the
# number of clusters (default: 35), and --seed the seed of the first.
# From outside: LAYOUTS_QUICK (plan each case only once), LAYOUTS_RELEASE (the program whose leader
# changes are the yardstick, or none), LAYOUTS_AT_ONCE (cases at a time).

# shellcheck source=../../../lib/harness.sh
. "$(dirname "$0")/../../../lib/harness.sh"
# shellcheck source=../../../lib/commit.sh
. "$(dirname "$0")/../../../lib/commit.sh"

first=${SEED:-1}
seeds=$(seq "$first" $((first + ${LONG_COUNT:-35} - 1)))
only=${LONG_PART:-examples plain leaders variants}
release=${LAYOUTS_RELEASE:-}
at_once=${LAYOUTS_AT_ONCE:-2}
[ $# = 0 ] || seeds=1 only='examples drain add1' release=none at_once=1

if [ "$release" = none ]; then
    release=
elif [ -z "$release" ]; then
    release=$(program_of "$release_commit") || bail_out "can't build $release_commit"
fi

if [[ $only == *comparison* ]]; then
    need_kafka 3.9.1
    KAFKA_JARS=$(bash -c '. "$0/scripts/lib.sh" && jars 3.9.1' "$top_srcdir") || bail_out "can't download Kafka"
    export KAFKA_JARS
fi

env LD_PRELOAD= PROGRAM_ENV="$(printf '%s\n' "${harness_env[@]}")" \
    LAYOUTS_RELEASE="$release" LAYOUTS_AT_ONCE="$at_once" TMPDIR="$scratch" PYTHONPATH="$top_srcdir/tests/long/plans" \
    python3 -B "$top_srcdir/tests/long/plans/even/main.py" "$seeds" "$only" &
at_exit "kill $! 2>/dev/null; wait $!"
wait $!
