#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Random faults in runs that have no ZooKeeper, and the seeds that have found a bug.
exec "${top_builddir:?}/tests/sim/runs/simruns" polled seeds 50 "${SEED:-1}"
