#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Random runs with random faults. `make sim` tries many more.
exec "${top_builddir:?}/tests/sim/runs/simruns" seeds 100 "${SEED:-1}"
