#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Plans by chance: a fixed set here, as many as asked for by the long suite sim.
exec "$top_builddir/tests/sim/simmain" runs 200 "${SEED:-1}" 200
