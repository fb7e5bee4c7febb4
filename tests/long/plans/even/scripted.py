# SPDX-License-Identifier: Apache-2.0
"""Serves a case from the scripted cluster, and runs `kafops plan` on it. Nothing is copied."""

import collections
import contextlib
import json
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

from case import USUAL_DISK
from tap import wait

SERVER = Path(__file__).resolve().parents[3] / "peer/cluster.py"
CLUSTER_AUTHORIZATION_FAILED = 31
EXIT_INCOMPLETE = 5


class Plan:
    def __init__(self, output):
        answer = json.loads(output)
        self.text = re.sub(r'"taken_at": ?"[^"]*"', "", output)
        self.items = [item for item in answer["items"] if item["change"] != "none"]
        self.findings = answer["findings"]
        self.uneven = [finding for finding in self.findings
                       if finding["kind"] in ("not-balanced", "leaders-not-balanced")]
        self.uneven_warnings = [finding["text"] for finding in self.uneven if finding["severity"] != "info"]


def topics_patch(case, layout, indexes):
    topics = collections.defaultdict(lambda: {"partitions": {}})
    for index in indexes:
        part = case.partitions[index]
        data = {"replicas": layout.lists[index], "size": part.size}
        if case.n_dirs > 1:
            data["logs"] = {broker: {"dir": f"/d{number}"} for broker, number in layout.dirs[index].items()}
        topics[part.topic]["partitions"][part.number] = data
    return {"topics": topics}


def brokers_patch(case):
    log_dirs = {"/d": None} | {f"/d{number}": "share" for number in range(case.n_dirs)}
    brokers = {}
    for broker, rack in case.racks.items():
        brokers[broker] = {"up": broker not in case.dead, "log_dirs": log_dirs}
        if case.has_racks:
            brokers[broker]["rack"] = f"r{rack}"
    patch = {"kraft": True, "controller": min(set(case.racks) - case.dead), "brokers": brokers}
    if not case.has_sizes:
        patch["faults"] = {"sizes": {"request": "dirs", "fail": CLUSTER_AUTHORIZATION_FAILED}}
    return patch


def disk_options(case):
    options = ["--log-dir-size", str(USUAL_DISK // case.n_dirs)]
    for broker, size in case.disks.items():
        for number in range(case.n_dirs):
            options += ["--log-dir-size", f"{broker}:/d{number}={size // case.n_dirs}"]
    return options


class Cluster:
    def __init__(self, case, folder):
        self.case = case
        self.folder = folder
        self.patch(brokers_patch(case) | topics_patch(case, case.before, range(len(case.partitions))))

    def patch(self, data):
        with open(self.folder / "data", "a") as file:
            print(json.dumps(data), file=file)

    def change_to(self, after):
        before = self.case.before
        changed = [index for index in range(len(after.lists))
                   if after.lists[index] != before.lists[index] or after.dirs[index] != before.dirs[index]]
        self.patch(topics_patch(self.case, after, changed))

    def address(self):
        return (self.folder / "address").read_text().strip()

    def plan(self, program, seconds):
        """Fails an assertion if the program gives no plan in time."""
        args = [program, "plan", *self.case.options, *disk_options(self.case), "--json",
                "--bootstrap-server", self.address(), "--timeout", f"{seconds}s"]
        env = dict(line.split("=", 1) for line in os.environ["PROGRAM_ENV"].splitlines())
        env["HOME"] = str(self.folder)
        try:
            done = subprocess.run(args, env=env, capture_output=True, text=True, timeout=seconds)
        except subprocess.TimeoutExpired:
            raise AssertionError(f"no plan after {seconds} s") from None
        lacks_facts = bool(self.case.dead) or not self.case.has_sizes
        is_planned = done.returncode == 0 or (done.returncode == EXIT_INCOMPLETE and lacks_facts)
        errors = re.findall(r'"severity": ?"error"[^}]*', done.stdout)
        assert is_planned, f"no plan, exit status {done.returncode}: {done.stderr[-300:]} {errors[:1]}"
        return Plan(done.stdout)


@contextlib.contextmanager
def serving(case):
    with tempfile.TemporaryDirectory() as folder:
        cluster = Cluster(case, Path(folder))
        with subprocess.Popen([sys.executable, SERVER, folder]) as server:
            try:
                wait("the scripted cluster", (cluster.folder / "address").exists)
                yield cluster
            finally:
                server.kill()
