#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Each fault at each moment of a run, and the self-test.
exec "${top_builddir:?}/tests/sim/runs/simruns" part "$1"
