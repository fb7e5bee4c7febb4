#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Random runs with random faults. The long suite sim tries many more.
exec "${top_builddir:?}/tests/sim/runs/simruns" seeds 100 "${SEED:-1}"
