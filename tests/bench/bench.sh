#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# make bench: compares this program with the last release and with other tools. See tests/README.md.
#
# From outside: BENCH (the parts to run), AGAINST (a commit instead of the last release), and
# AGAINST_PROGRAM (a program that is already built, with the same options).

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=../lib/commit.sh
. "$(dirname "$0")/../lib/commit.sh"

here=$top_srcdir/tests/bench
default_parts='console commands shapes planner plans names ssh trips caches clusters zookeeper kraft records run saves floors drain'
read -ra parts <<<"${BENCH:-$default_parts}"
for part in "${parts[@]}"; do
    [[ " $default_parts drains " == *" $part "* ]] ||
        bail_out "there is no part $part. The parts are: $default_parts drains"
done

# compare PART RELEASE
compare()
{
    local name=${AGAINST:-$2} program=${AGAINST_PROGRAM:-} commit
    if [ -z "$program" ]; then
        commit=$(git -C "$top_srcdir" rev-parse --quiet --verify --short=8 "$name^{commit}") ||
            bail_out "$name is not a commit of this repository"
        echo "The release is commit $commit."
        program=$(program_of "$commit") || bail_out "can't build $commit"
    fi
    AGAINST_PROGRAM=$program TMPDIR=$scratch PYTHONPATH=$top_srcdir/tests/long/plans python3 -B "$here/main.py" "$1"
}

run_part()
{
    case $1 in
    drain) bash "$here/drains.sh" one ;;
    drains) bash "$here/drains.sh" all ;;
    clusters) AGAINST_PROGRAM=$KAFOPS compare clusters none ;; # its limits are multiples of one cluster's figures
    floors) AGAINST_PROGRAM=$KAFOPS compare floors none ;; # the simulator has the driver of this build
    records) AGAINST_PROGRAM=$KAFOPS compare records none ;; # no release has the command
    *) compare "$1" "$release_commit" ;;
    esac
}

failed=()
for part in "${parts[@]}"; do
    begun=$SECONDS
    printf '[%s]\n' "$part"
    run_part "$part" || failed+=("$part")
    cluster_down
    printf '%d s\n\n' $((SECONDS - begun))
done
printf '%d minutes. Failed parts: %s\n' $(((SECONDS + 30) / 60)) "${failed[*]:-none}"
[ "${#failed[@]}" = 0 ]
