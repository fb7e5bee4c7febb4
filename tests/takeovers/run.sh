#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Cuts off, kills, suspends and revives drivers while two accounts give orders. See tests/README.md.
#
#   run.sh fixed   one history for each fault
#   run.sh         `make truth-takeovers`
#
# From outside: TAKEOVERS_PROGRAM (another kafops), TAKEOVERS_ONLY (histories, such as '3 17'), SEED.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

histories=({1..48})
[ $# = 0 ] || histories=({1..6})
[ -z "${TAKEOVERS_ONLY:-}" ] || read -ra histories <<<"$TAKEOVERS_ONLY"

tests=$top_srcdir/tests
at_exit 'run_processes | xargs -r kill -KILL'
env LD_PRELOAD= KAFOPS="${TAKEOVERS_PROGRAM:-$KAFOPS}" PROGRAM_ENV="$(printf '%s\n' "${harness_env[@]}")" \
    PYTHONPATH="$tests/peer:$tests/lib:$tests/plans" \
    python3 -B "$tests/takeovers/main.py" "$scratch" "${SEED:-1}" "${histories[@]}" &
at_exit "kill $! 2>/dev/null; wait $!"
wait $!
