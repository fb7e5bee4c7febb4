#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# `kafops reassign` on real brokers. `make truth-runs` has all scenarios.
exec bash "$(dirname "$0")/../runs/run.sh" 3.9.1 normal target-dies cancel-all ctrl-c two-runs \
    other-removes-throttles dir-and-broker
