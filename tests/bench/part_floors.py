# SPDX-License-Identifier: Apache-2.0
"""Simulated drains of an hour, against their floors. The clock is virtual, so noise has no effect."""

import subprocess
from collections.abc import Iterator
from statistics import median

from turns import TOOLS, words
from verdict import Row

SIMRUNS = TOOLS.parent / "sim/runs/simruns"
DRAINS = 7
FIRST_SEED = 1000
RATIO_MAX = 1.15


def figures() -> Iterator[Row]:
    for brokers in (8, 30):
        args = [SIMRUNS, "polled", "drains", brokers, DRAINS, FIRST_SEED]
        done = subprocess.run(words(args), capture_output=True, text=True, check=False)
        assert done.returncode == 0, done.stdout + done.stderr
        ratios = [float(line) for line in done.stdout.splitlines()]
        row = Row(f"A drain of an hour, {brokers} brokers", f"{median(ratios):.2f} times the floor")
        row.notes.append(f"the slowest of {DRAINS} takes {max(ratios):.2f} times")
        if median(ratios) > RATIO_MAX:
            row.failures.append(f"more than {RATIO_MAX} times the floor")
        yield row
