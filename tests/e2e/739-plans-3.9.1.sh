#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Kafka's own tool runs one plan of each goal. `make truth-plans` is the whole suite.
TRUTH_VERSIONS=3.9.1 TRUTH_PARTS=short exec bash "$(dirname "$0")/../plans/run.sh"
