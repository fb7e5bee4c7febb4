#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Cuts off, kills, suspends and revives drivers while two accounts give orders. See tests/README.md.
#
#   run.sh fixed   one history for each fault
#   run.sh         the long suite truth-takeovers
#
# --part takes the numbers of histories, from 1 to 48.

# shellcheck source=../../lib/harness.sh
. "$(dirname "$0")/../../lib/harness.sh"

histories=({1..48})
[ $# = 0 ] || histories=({1..6})
[ -z "${LONG_PART:-}" ] || read -ra histories <<<"$LONG_PART"

tests=$top_srcdir/tests
at_exit 'run_processes | xargs -r kill -KILL'
env LD_PRELOAD= PROGRAM_ENV="$(printf '%s\n' "${harness_env[@]}")" \
    PYTHONPATH="$tests/peer:$tests/lib:$tests/long/plans" \
    python3 -B "$tests/long/takeovers/main.py" "$scratch" "${SEED:-1}" "${histories[@]}" &
at_exit "kill $! 2>/dev/null; wait $!"
wait $!
