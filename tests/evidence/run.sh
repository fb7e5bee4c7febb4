#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Judges what kafops says by the true state of a scripted cluster, in seeded histories. See tests/README.md.
#
#   run.sh fixed   a few histories
#   run.sh         `make truth-evidence`
#
# From outside: EVIDENCE_PROGRAM (another kafops), EVIDENCE_ONLY (histories, such as 'kraft-17 zk-3'),
# EVIDENCE_JOBS (histories at a time), SEED.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

command -v tmux >/dev/null || skip_all "tmux is not installed"
histories=({kraft,zk}-{1..150})
[ $# = 0 ] || histories=(kraft-321 kraft-15 zk-30 zk-15)
[ -z "${EVIDENCE_ONLY:-}" ] || read -ra histories <<<"$EVIDENCE_ONLY"

tests=$top_srcdir/tests
env LD_PRELOAD= KAFOPS="${EVIDENCE_PROGRAM:-$KAFOPS}" PROGRAM_ENV="$(printf '%s\n' "${harness_env[@]}")" \
    PYTHONPATH="$tests/peer:$tests/lib:$tests/plans" \
    python3 -B "$tests/evidence/main.py" "$scratch" "${SEED:-1}" "${EVIDENCE_JOBS:-13}" "${histories[@]}" &
at_exit "kill $! 2>/dev/null; wait $!"
wait $!
