# SPDX-License-Identifier: Apache-2.0
# Prints what the ZooKeeper reader reports.
test_programs += tests/e2e/zkdump
