#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Each fault at each moment of a run that has no ZooKeeper.
exec "${top_builddir:?}/tests/sim/runs/simruns" polled part "$1"
