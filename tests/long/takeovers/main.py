# SPDX-License-Identifier: Apache-2.0
"""main.py FOLDER SEED HISTORY...: runs these histories side by side. See run.sh."""

import contextlib
import multiprocessing
import os
import signal
import sys
from collections import Counter
from pathlib import Path
from random import Random

from history import Broken, History
from tap import figure, note
from team import Team

FOLDER, SEED, *NUMBERS = sys.argv[1:]
JOBS = 8  # a history mostly waits


def run(number):
    """Runs in a process of its own, whose end closes the brokers."""
    folder = Path(FOLDER, number)
    folder.mkdir()
    random = Random(f"{number} {SEED}")
    is_kraft = random.random() < 0.5
    team = Team(folder, is_kraft)
    history = History(team, int(number), random)
    try:
        history.play()
    except Broken as claim:
        team.errors.append(f"not true: {claim}")
    for pid in team.processes():
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, signal.SIGKILL)
    title = f"history {number}, {'KRaft' if is_kraft else 'ZooKeeper'}: {', '.join(history.faults)}"
    counts = {"orders": history.n_orders, "takeovers": history.n_takeovers, "requests": team.n_changes}
    notes = [entry["text"] for entry in team.run_file()["notes"] if entry.get("kind") in (None, "blocked")]
    return title, "\n".join(team.story + notes + team.errors) if team.errors else None, counts


def end_at_sigterm():
    """A worker that waits for a lock can miss a handler in Python, and the pool would wait forever."""
    signal.signal(signal.SIGTERM, signal.SIG_DFL)


def main():
    totals = Counter()
    n_failed = 0
    print(f"1..{len(NUMBERS)}", flush=True)
    with multiprocessing.Pool(JOBS, end_at_sigterm, maxtasksperchild=1) as pool:
        for index, (title, failure, counts) in enumerate(pool.imap_unordered(run, NUMBERS), 1):
            totals.update(counts)
            print(f"{'not ok' if failure else 'ok'} {index} - {title}", flush=True)
            if failure:
                n_failed += 1
                note(failure)
    counted = ", ".join(f"{n} {what}" for what, n in totals.items())
    figure(f"{len(NUMBERS)} histories with seed {SEED}: {counted}")
    return n_failed == 0


signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # so that the pool is stopped
if __name__ == "__main__":
    sys.exit(not main())
