#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Every way into Kafka 3.9.1, and what is said of those that are shut: security-path.sh.
version=3.9.1
. "$(dirname "$0")/security-path.sh"
done_testing
