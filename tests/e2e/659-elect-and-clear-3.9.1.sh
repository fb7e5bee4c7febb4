#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Elections and the removal of leftover throttles on Kafka 3.9.1.
version=3.9.1
# shellcheck source=elect-and-clear.sh
. "$(dirname "$0")/elect-and-clear.sh"
