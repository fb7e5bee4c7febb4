#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Judges the alarms of kafops by what a generator has done to a real cluster.
#
#   run.sh SETUP   a short fixed set of episodes
#   run.sh         `make truth-alarms`
#
# A SETUP is a Kafka version. With -alone after it, kafops doesn't get ZooKeeper's address.
# From outside: ALARMS_PROGRAM (another kafops), ALARMS_SETUPS, ALARMS_ONLY (names of episodes),
# ALARMS_RELEASE (the program of the release, if it is built already), SEED.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=../lib/commit.sh
. "$(dirname "$0")/../lib/commit.sh"

readonly release_commit=4022dae1

for tool in python3 kcat; do
    command -v "$tool" >/dev/null || skip_all "$tool is not installed"
done
if [ $# -gt 0 ]; then
    setups=$1 release=
    read -ra episodes <<<"${ALARMS_ONLY:-drain replication-factor create grow delete killed-in-drain}"
else
    setups=${ALARMS_SETUPS:-2.5.1 3.9.1 3.9.1-alone 4.4.0}
    release=${ALARMS_RELEASE:-$(program_of $release_commit)} || bail_out "can't build $release_commit"
    read -ra episodes <<<"${ALARMS_ONLY:-}"
fi

for setup in $setups; do
    need_kafka "${setup%-alone}"
    env KAFOPS="${ALARMS_PROGRAM:-$KAFOPS}" RELEASE="$release" PYTHONPATH="$top_srcdir/tests/plans" \
        PROGRAM_ENV="$(printf '%s\n' "${harness_env[@]}")" \
        python3 -B "$top_srcdir/tests/alarms/main.py" "$setup" "${SEED:-1}" "${episodes[@]}"
    is "$setup: routine work is quiet, and each fault is an alarm with its cause" $? 0
    cluster_down
done
echo "time: $((SECONDS / 60)) min $((SECONDS % 60)) s"
done_testing
