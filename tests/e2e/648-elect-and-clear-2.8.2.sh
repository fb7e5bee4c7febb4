#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Elections and the removal of leftover throttles on Kafka 2.8.2.
version=2.8.2
# shellcheck source=elect-and-clear.sh
. "$(dirname "$0")/elect-and-clear.sh"
