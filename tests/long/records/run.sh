#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Judges what kafops says about readers by the records that real consumers get.
#
#   run.sh VERSION   the short run
#   run.sh           the long suite truth-records
#
# --kafka takes VERSION[-tiered|-moves|-stops], --part the numbers of histories, and --count how many
# histories each cluster gets. From outside: KEEP=1 keeps the story of each history.

# shellcheck source=../../lib/harness.sh
. "$(dirname "$0")/../../lib/harness.sh"
# shellcheck source=../../e2e/groups-lib.sh
. "$(dirname "$0")/../../e2e/groups-lib.sh"

versions=${1:-${LONG_KAFKA:-4.4.0 2.8.2 4.4.0-tiered 4.4.0-moves 2.8.2-moves 4.4.0-stops 2.8.2-stops}}
count=${LONG_COUNT:-} sample_seconds=60
[ $# = 0 ] || count=54 sample_seconds=12
[[ ${1:-} != *-moves ]] || count=8
[[ ${1:-} != *-stops ]] || count=1
command -v python3 >/dev/null || skip_all "python3 is not installed"

options=(--broker-jvm -Xmx512m)
for setting in log.retention.check.interval.ms=500 log.initial.task.delay.ms=0 log.cleaner.backoff.ms=300 \
    log.index.size.max.bytes=4096 transaction.max.timeout.ms=3600000 num.io.threads=8 \
    zookeeper.session.timeout.ms=18000; do
    options+=(--set "*:$setting")
done

# For moves.py and stops.py. Broker 3 has static and dynamic defaults of its own, and broker 2 only another unit.
# A follower writes each fetch into one segment, so it fetches one batch at a time.
unequal_cluster()
{
    local size=log.retention.bytes=400 static=()
    # After a dynamic change, 2.8.2 still reports log.retention.hours, but ignores it (KAFKA-17584).
    [[ $1 = 4.* ]] || static=(--set "3:$size")
    groups_cluster "$1" 3 "${options[@]}" --set '*:replica.fetch.max.bytes=1' --set '*:replica.fetch.wait.max.ms=100' \
        --set '*:auto.leader.rebalance.enable=false' --set 2:log.retention.ms=604800000 \
        --set 3:log.retention.hours=4 --set 3:log.cleanup.policy=compact,delete "${static[@]}"
    [[ $1 != 4.* ]] || must sandbox kafka configs --alter --broker 3 --add-config "$size"
}

whole_count()
{
    case $1 in
    *-tiered) echo 56 ;;
    *-moves) echo 35 ;;
    *-stops) echo 3 ;;
    4.*) echo 300 ;;
    *) echo 100 ;;
    esac
}

for version in $versions; do
    read -ra numbers <<<"${LONG_PART:-$(seq -s ' ' "${count:-$(whole_count "$version")}")}"
    tiered=()
    [[ $version != *-tiered ]] || tiered=(--tiered)
    if [[ $version = *-moves || $version = *-stops ]]; then
        unequal_cluster "${version%-*}"
    else
        groups_cluster "${version%-tiered}" 1 "${options[@]}" "${tiered[@]}"
    fi
    env RECORDS_TIERED="${tiered[*]}" KAFOPS_BOOTSTRAP="$KAFOPS_BOOTSTRAP" \
        PYTHONPATH="$top_srcdir/tests/long/plans" PROGRAM_ENV="$(printf '%s\n' "${harness_env[@]}")" \
        python3 -B "$top_srcdir/tests/long/records/main.py" "$version" "${SEED:-1}" "$sample_seconds" "${numbers[@]}"
    is "$version: in ${#numbers[@]} histories, the readers get what kafops has announced" $? 0
    cluster_down
done
done_testing
