# SPDX-License-Identifier: Apache-2.0
"""Kills and resumes runs until they end. Kafka's metadata, disks and logs judge them.

A resumed run often waits for a request that may still be on its way. So each round after the first
has several runs at once, which share the brokers' rates.
"""

import json
import os
import random
import re
import shutil
import signal
import subprocess
import sys
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

import console
from cluster import HOME, disks, entry, log_dir, plan_text
from kraft import cluster_of
from tap import claim, equal, figure, results

KILLAT = os.environ["top_builddir"] + "/tests/tools/killat"
WORK = HOME.parent / "work"
RUNS = WORK / "runs"
BROKERS = (1, 2, 3)
RUNS_AT_ONCE = 6
PATIENCE_S = 240
CONSOLE_SHARE = 0.25
COMMANDS = ("set-throttles", "move-log-dirs", "reassign-partitions", "elect-leaders")
PHASES = ("before the run file", "before the first request of a process",
          *(f"{when} {command}" for command in COMMANDS for when in ("during", "after")),
          "while restoring the throttles")


class Run:
    """Has its own topic and journal. Each partition changes a broker, a log dir and its leader.

    The first partition's new leader has a replica already, so it is elected as the copy begins.
    """

    def __init__(self, cluster, topic):
        self.cluster, self.topic = cluster, topic
        self.random = random.Random(random.random())
        self.folder = WORK / topic
        self.folder.mkdir(parents=True)
        self.journal = self.folder / "kafops/journal"
        self.kills = []
        self.n_copying = self.n_in_console = 0
        orders = [self.random.sample(BROKERS, 3) for _ in range(3)]
        foreign_list = ["--config", f"follower.replication.throttled.replicas=0:{orders[0][1]}"]
        lists = [order[:2] for order in orders]
        lists[0].reverse()
        cluster.create(topic, lists, *self.random.choice([[], foreign_list]))
        self.plan = [self.plan_partition(p, *order) for p, order in enumerate(orders)]
        named_plan = {**json.loads(plan_text(*self.plan)), "goal": topic}
        (self.folder / "plan.json").write_text(json.dumps(named_plan))

    def plan_partition(self, partition, stays, _leaves, joins):
        self.cluster.must("produce", self.topic, partition, 300 if partition else 400)
        present = disks()[f"{self.topic}-{partition}", stays][0]
        dirs = [log_dir(joins, self.random.choice((1, 2))),
                log_dir(stays, 2 if present.endswith("1") else 1)]
        step = 1 if partition else -1
        return entry(self.topic, [joins, stays][::step], partition, log_dirs=dirs[::step])

    def saved(self):
        runs = [json.loads(path.read_text()) for path in RUNS.glob("*/*.json")]
        return next((run for run in runs if run["partitions"][0]["topic"] == self.topic), None)

    def records(self):
        lines = self.journal.read_text().splitlines() if self.journal.exists() else []
        return [json.loads(line) for line in lines if line.endswith("}")]

    def command(self, saved):
        start = ["--reassignment-json-file", self.folder / "plan.json", "--additional",
                 "--expect-partitions", len(self.plan), "--parallel", 2,
                 "--throttle", self.random.randrange(800_000, 1_200_000),
                 "--replica-alter-log-dirs-throttle", self.random.randrange(800_000, 1_200_000)]
        return [os.environ["KAFOPS"], "reassign", *self.cluster.source(),
                "--operate", "--execute", "--runs-dir", RUNS,
                *(["--resume", saved["id"]] if saved else start)]

    def moment(self, saved):
        """A request is short, so most kills come 0.1 to 300 ms after a line of the journal.

        A process writes about ten lines before a copy starts, to see the throttle applied. Next to
        other runs it writes many more. So some kills wait for one of the rarer commands.
        """
        if self.random.random() < (0.15 if saved else 0.5):
            return [int(10 ** self.random.uniform(4, 6.5))]
        if self.random.random() < 0.25:
            command = self.random.choice(COMMANDS[1:])
            return [int(10 ** self.random.uniform(2, 5)), self.journal, command, 1]
        return [int(10 ** self.random.uniform(2, 5.5)), self.journal, "\n",
                self.random.randint(1, self.random.choice([12, 12, 80]))]

    def note_kill(self, records):
        saved = self.saved()
        states = {part["state"] for part in saved["partitions"]} if saved else set()
        self.n_copying += "copying" in states
        if not saved or not records:
            self.kills.append(PHASES[bool(saved)])
        elif states == {"done"}:
            self.kills.append(PHASES[-1])
        else:
            when = "during" if records[-1]["phase"] == "intent" else "after"
            self.kills.append(f"{when} {records[-1]['command']}")

    def drive_in_batch(self, saved, moment):
        """Returns whether the process was killed."""
        report, output = self.folder / "report", self.folder / "output"
        words = [KILLAT, report, *moment, "--", *self.command(saved), "--for", f"{PATIENCE_S}s"]
        with output.open("a") as out:
            subprocess.run(list(map(str, words)), stdout=out, stderr=out, check=False,
                           stdin=subprocess.DEVNULL,
                           env={**os.environ, "XDG_STATE_HOME": str(self.folder)})
        assert report.read_text().startswith(("killed", "ended 0")), output.read_text()[-1000:]
        return report.read_text().startswith("killed")

    def drive_in_console(self):
        """Kills the console and the run's process in either order, and returns whether there was one."""
        console.resume(self.folder, self.topic, *self.cluster.source(), "--runs-dir", RUNS)
        killed = []
        for name in self.random.sample([console.CONSOLE, console.DRIVER], 2):
            time.sleep(10 ** self.random.uniform(-2, 0.5))
            killed += console.kill(self.folder, name)
        killed += console.kill_all(self.folder)
        self.n_in_console += console.DRIVER in killed
        return console.DRIVER in killed

    def drive(self):
        # A slow broker can take longer to apply a throttle than most processes live.
        kills_end = time.monotonic() + PATIENCE_S
        is_spared = False
        while not ((saved := self.saved()) and saved["ended_at"]):
            assert not is_spared, f"{self.topic} doesn't end"
            is_spared = time.monotonic() > kills_end
            n_records = len(self.records())
            if is_spared:
                is_killed = self.drive_in_batch(saved, [2 * PATIENCE_S * 10 ** 6])
            elif saved and self.random.random() < CONSOLE_SHARE:
                is_killed = self.drive_in_console()
            else:
                is_killed = self.drive_in_batch(saved, self.moment(saved))
            if is_killed:
                self.note_kill(self.records()[n_records:])


def logged_work():
    """Counts, for each TOPIC-PARTITION, the reassignment requests and the future replicas."""
    requests, futures = Counter(), Counter()
    for log in HOME.glob("broker-*/broker.log"):
        for line in log.read_text().splitlines():
            if '"ALTER_PARTITION_REASSIGNMENTS"' in line:
                request = json.JSONDecoder().raw_decode(line, line.index("{"))[0]["request"]
                requests.update(f"{topic['name']}-{part['partitionIndex']}"
                                for topic in request["topics"] for part in topic["partitions"])
            futures.update(re.findall(r"Created log for partition (\S+) in \S+-future", line))
    return requests, futures


def check_placement(cluster, part):
    topic, partition, replicas = part["topic"], part["partition"], part["replicas"]
    name = f"{topic}-{partition}"
    assert cluster.has_moved(topic, replicas, partition), name
    equal((name, cluster.state(topic, partition)["leader"]), (name, replicas[0]))
    equal({key: path for key, (path, _) in disks().items() if key[0].split(".")[0] == name},
          {(name, broker): path for broker, path in zip(replicas, part["log_dirs"])})


def run_round(cluster, number):
    runs = [Run(cluster, f"round{number}-run{i}") for i in range(RUNS_AT_ONCE if number > 1 else 1)]
    parts = [part for run in runs for part in run.plan]
    once = {f"{part['topic']}-{part['partition']}": 1 for part in parts}
    before = cluster.configs()
    with claim(f"round {number}: every killed run resumes and ends"):
        with ThreadPoolExecutor(len(runs)) as pool:
            list(pool.map(Run.drive, runs))
        equal({part["state"] for run in runs for part in run.saved()["partitions"]}, {"done"})
    with claim(f"round {number}: replicas, order, leaders and log dirs are as planned"):
        for part in parts:
            check_placement(cluster, part)
    with claim(f"round {number}: the throttles are as before"):
        equal(cluster.configs(), before)
    requests, futures = logged_work()
    with claim(f"round {number}: the brokers logged one reassignment request per partition"):
        equal({name: requests[name] for name in once}, once)
    with claim(f"round {number}: the brokers started each log-dir move once"):
        equal({name: futures[name] for name in once}, once)
    return runs


def missed_phases(runs):
    return [phase for phase in PHASES if not any(phase in run.kills for run in runs)]


def needs_more(runs, count):
    """Chance can spare a phase, so a full suite goes on for up to twice its kills."""
    total = sum(len(run.kills) for run in runs)
    return total < count or (count >= 200 and total < 2 * count and missed_phases(runs))


def summarize(runs, count):
    kills = Counter(phase for run in runs for phase in run.kills)
    total = sum(kills.values())
    for phase in PHASES:
        figure(f"{kills[phase]:4} {phase}")
    figure(f"{total:4} kills of {len(runs)} runs; "
           f"{sum(run.n_copying for run in runs)} while a partition was copying")
    n_in_console = sum(run.n_in_console for run in runs)
    figure(f"{n_in_console:4} of them hit a console and the process of its run")
    if count >= 200:
        with claim("some kills hit a console"):
            assert n_in_console
        with claim("the kills hit every phase"):
            equal(missed_phases(runs), [])


def keep_files(folder):
    shutil.copytree(WORK, folder, dirs_exist_ok=True)
    for log in HOME.glob("broker-*/broker.log"):
        shutil.copy(log, f"{folder}/{log.parent.name}.log")


def main(version, seed, count):
    random.seed(seed)
    started, runs, number = time.monotonic(), [], 0
    with cluster_of(version, "-" * len(BROKERS)) as cluster:
        cluster.log_requests()
        cluster.configure("brokers", 1, "follower.replication.throttled.rate=77000000")
        cluster.configure("brokers", 2, "leader.replication.throttled.rate=88000000")
        while all(results) and needs_more(runs, count):
            number += 1
            runs += run_round(cluster, number)
        if not all(results) and "KILL_KEEP" in os.environ:
            keep_files(os.environ["KILL_KEEP"])
    summarize(runs, count)
    figure(f"{time.monotonic() - started:.0f} s, load average {os.getloadavg()[1]:.0f}")
    print(f"1..{len(results)}")


signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # so that the cluster is stopped
main(sys.argv[1], sys.argv[2], int(sys.argv[3]))
sys.exit(not all(results))
