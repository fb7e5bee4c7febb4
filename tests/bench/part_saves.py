# SPDX-License-Identifier: Apache-2.0
"""The bytes that a run writes, and one of a tenth of its size, on the scripted cluster of tests/peer."""

import json
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

from tap import happens, note
from turns import PROGRAMS, background, fresh_state, words
from verdict import OURS, Row, number

CLUSTER = Path(__file__).resolve().parents[1] / "peer/cluster.py"
PARTITIONS = 100  # of a topic
ROWS = int(os.environ.get("SAVES_ROWS") or 5000)  # a multiple of 1,000
MEGABYTES_MAX = 600 * ROWS / 20000
RATIO_MAX = 15


def bytes_written():
    """Linux adds the bytes of each child that has been waited for."""
    return int(re.search(r"wchar: (\d+)", Path("/proc/self/io").read_text())[1])


def describe(folder, rows):
    """Writes the cluster's data, and a plan that moves each partition to the next broker."""
    topics = {}
    plan = []
    for index in range(rows // PARTITIONS):
        partition = {"replicas": [1 + index % 3]}
        topics[f"t{index}"] = {"partitions": dict.fromkeys(range(PARTITIONS), partition)}
        plan += [{"topic": f"t{index}", "partition": number, "replicas": [1 + (index + 1) % 3]}
                 for number in range(PARTITIONS)]
    (folder / "data").write_text(json.dumps({"brokers": {1: {}, 2: {}, 3: {}}, "topics": topics}) + "\n")
    (folder / "plan.json").write_text(json.dumps({"version": 1, "partitions": plan}))


def megabytes_of_run(program, rows):
    """Returns all that the process writes, and the journal's part of that."""
    folder = Path(tempfile.mkdtemp())
    env = fresh_state()
    describe(folder, rows)
    with background(sys.executable, CLUSTER, folder):
        assert happens((folder / "address").exists, 120), "the scripted cluster didn't start"
        args = [program, "reassign", "--bootstrap-server", (folder / "address").read_text().strip(),
                "--operate", "--execute", "--reassignment-json-file", folder / "plan.json",
                "--expect-partitions", rows, "--parallel", 50, "--timeout", 120]
        before = bytes_written()
        done = subprocess.run(words(args), env=env, capture_output=True, text=True)
        written = bytes_written() - before
    assert done.returncode == 0, done.stdout[-2000:] + done.stderr[-2000:]
    journal = sum(path.stat().st_size for path in Path(env["XDG_STATE_HOME"]).glob("kafops/journal*"))
    note(f"{rows} partitions: {written / 1e6:.1f} MB, with {journal / 1e6:.1f} MB for the journal")
    return written / 1e6, journal / 1e6


def figures():
    few, _ = megabytes_of_run(PROGRAMS[OURS], ROWS // 10)
    many, journal = megabytes_of_run(PROGRAMS[OURS], ROWS)
    row = Row(f"Written by a run of {ROWS:,} partitions", f"{number(many)} MB")
    row.notes.append(f"{many / few:.1f} times as much as for {ROWS // 10:,}")
    row.notes.append(f"the journal takes {number(journal)} MB")
    if many > MEGABYTES_MAX:
        row.failures.append(f"more than {number(MEGABYTES_MAX)} MB")
    if many > RATIO_MAX * few:
        row.failures.append(f"more than {RATIO_MAX} times")
    yield row
