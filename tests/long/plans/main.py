# SPDX-License-Identifier: Apache-2.0
"""Runs parts of the suite on versions of Kafka. See run.sh."""

import random
import signal
import sys

import errors
import goals
import layouts
import tap

PARTS = {"layouts": layouts.run, "goals": goals.run, "throttled": goals.run_throttled,
         "errors": errors.run, "short": goals.run_short}

signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # so that the cluster is stopped
for version in sys.argv[1].split():
    for part in sys.argv[2].split():
        tap.note(f"---- Kafka {version}: {part}")
        random.seed(version)
        before = len(tap.results)
        PARTS[part](version)
        checks = tap.results[before:]
        tap.figure(f"{version} {part}: {sum(checks)} of {len(checks)} checks passed")
print(f"1..{len(tap.results)}")
tap.note(f"{tap.results.count(False)} failed")
sys.exit(not all(tap.results))
