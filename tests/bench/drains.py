# SPDX-License-Identifier: Apache-2.0
"""Times throttled drains of broker 4 or its first log dir, and watches the disks. See drains.sh."""

import contextlib
import json
import os
import signal
import statistics
import subprocess
import sys
import time
import traceback
from collections import Counter
from dataclasses import dataclass

from cluster import HOME, PLAN, SANDBOX, Cluster, entry, log_dir, plan_text
from tap import happens

MB = 1_000_000
FETCH = 1 << 20
BURST_SECONDS = 11
RATIO_MAX = 1.15
DRAINED = 4
LOG = PLAN.with_name("drain.log")
UNDO = PLAN.with_name("undo.json")
# Kafka's default pause after a failed fetch, and room for thousands of partitions.
SETTINGS = ["replica.fetch.backoff.ms=1000", "log.index.size.max.bytes=65536",
            "log.segment.delete.delay.ms=1"]


@dataclass
class Topics:
    count: int
    partitions: int
    partition_bytes: int
    writes: int = 0  # bytes per second and partition


@dataclass
class Case:
    kafka: str
    topics: list
    throttle: int = 2 * MB
    is_timed: bool = True  # False: one drain by kafops, not compared with Kafka's tool
    goal: float = RATIO_MAX
    brokers: int = 4
    factor: int = 2
    is_log_dir: bool = False  # True: the replicas move from d1 to d2 of the same broker


MIXED = [Topics(4, 20, 5 * MB), Topics(36, 20, 10_000)]
HALF_MB = [Topics(2, 8, 25 * MB), Topics(40, 80, 500_000)]
CASES = {
    "mixed": Case("4.4.0", MIXED),
    "many": Case("4.4.0", [Topics(4, 80, 1_250_000), Topics(36, 80, 2_500)]),
    "zookeeper": Case("2.8.2", MIXED),
    "large": Case("4.4.0", [Topics(4, 8, 12_500_000)], goal=1.0),
    "eight": Case("4.4.0", [Topics(7, 16, 12 * MB)], goal=0.8, brokers=8, factor=3),
    "writes": Case("4.4.0", [Topics(4, 20, 5 * MB, writes=10_000), Topics(36, 20, 10_000)]),
    "log-dir": Case("4.4.0", [Topics(4, 16, 5 * MB)], goal=1.08, is_log_dir=True),
    "holds": Case("4.4.0", HALF_MB, throttle=4 * MB, is_timed=False),
    "holds-zookeeper": Case("2.8.2", HALF_MB, is_timed=False),
}


@contextlib.contextmanager
def running(command):
    """Writes the output to LOG. Kills the process after the block, so that a stuck drain ends."""
    with LOG.open("w") as log, subprocess.Popen(command, stdout=log, stderr=log) as process:
        try:
            yield process
        finally:
            process.kill()


def log_bytes(folder):
    with contextlib.suppress(FileNotFoundError), os.scandir(folder) as files:
        return sum(file.stat().st_size for file in files if file.name.endswith(".log"))
    return 0


def folders_of(broker):
    """Returns {TOPIC-PARTITION: path}."""
    return {found.name: found.path for number in (1, 2)
            for found in os.scandir(HOME / f"broker-{broker}/d{number}")
            if found.name.startswith("t") and not found.name.endswith("-delete")}


@dataclass
class Sample:
    begun: float
    ended: float
    copied: Counter  # bytes by (broker, "in", "out" or "dir")
    n_left: int


class Timeline:
    """A copy counts until the drained broker has dropped its replica."""

    def __init__(self, items, cluster):
        self.cluster = cluster
        self.leaders = {f"{item['topic']}-{item['partition']}": item["replicas"][0] for item in items}
        self.open = {f"{item['topic']}-{item['partition']}": item for item in items}
        self.sizes = Counter()
        self.copied = Counter()
        self.samples = []
        self.times_left = []  # (when, seconds)
        self.start = time.monotonic()

    def now(self):
        return time.monotonic() - self.start

    def sample(self):
        begun = self.now()
        assert begun < 600, f"stuck: {sorted(self.open)[:10]}"
        self.read_disks()
        self.samples.append(Sample(begun, self.now(), self.copied.copy(), len(self.open)))

    def count(self, name, folder, *lanes):
        gain = max(log_bytes(folder) - self.sizes[name], 0)
        self.sizes[name] += gain
        self.copied.update(dict.fromkeys(lanes, gain))

    def read_disks(self):
        """Bytes of a sample in which the leader has changed count for both leaders."""
        folders = {broker: folders_of(broker) for broker in sorted(self.cluster.racks, key=DRAINED.__ne__)}
        copies = {name: folders[item["adding"][0]][name] for name, item in self.open.items()
                  if name in folders[item["adding"][0]]}
        before = dict(self.leaders)
        self.read_leaders([name for name in copies if name in folders[DRAINED]])
        for name, folder in copies.items():
            self.count(name, folder, (self.open[name]["adding"][0], "in"),
                       *{(before[name], "out"), (self.leaders[name], "out")})
        for name in self.open.keys() - folders[DRAINED].keys():
            del self.open[name]

    def read_leaders(self, moving):
        """Only for large partitions whose next leader is in sync, because kcat costs processor time."""
        def may_change(name):
            item = self.open[name]
            first = item["target_replicas"][0]
            is_large = item["bytes_to_copy"] > 6 * MB
            return is_large and first != self.leaders[name] and first in item["replicas"]

        names = set(filter(may_change, moving))
        if not names:
            return
        answer = json.loads(subprocess.check_output(["kcat", "-L", "-J", "-b", self.cluster.servers]))
        for topic in answer["topics"]:
            for part in topic["partitions"]:
                name = f"{topic['topic']}-{part['partition']}"
                if name in names and DRAINED in (replica["id"] for replica in part["replicas"]):
                    self.leaders[name] = part["leader"]

    def lead(self, throttle):
        """The most bytes by which a broker has exceeded the throttle between any two samples."""
        return max(last.copied[lane] - first.copied[lane] - throttle * (last.ended - first.begun)
                   for at, first in enumerate(self.samples) for last in self.samples[at:]
                   for lane in self.copied)

    def show(self):
        lanes = sorted(self.copied)
        print("     s  partitions", *(f"{broker:3} {way:3}" for broker, way in lanes), " (MB)")
        for sample in {int(sample.ended / 2): sample for sample in self.samples}.values():
            print(f"{sample.ended:6.1f} {sample.n_left:11}",
                  *(f"{sample.copied[lane] / MB:7.1f}" for lane in lanes))


class LogDirTimeline(Timeline):
    """A copy counts until its folder has left the first log dir."""

    def read_disks(self):
        sources = os.listdir(log_dir(DRAINED, 1))
        # A copy's folder is TOPIC-PARTITION.ID-future.
        copies = {found.name.split(".")[0]: found.path for found in os.scandir(log_dir(DRAINED, 2))}
        for name in list(self.open):
            if name in copies:
                self.count(name, copies[name], (DRAINED, "dir"))
            if name not in sources:
                del self.open[name]


class Drain:
    timeline_class = Timeline
    throttle_option = "--throttle"

    def __init__(self, cluster, case):
        self.cluster, self.case = cluster, case
        self.items, self.forecast = [], None
        self.faults = []

    def kafops(self, *args):
        return [os.environ["KAFOPS"], *map(str, args), *self.cluster.source()]

    def has_each_log_once(self):
        n_logs = self.case.factor * sum(topics.count * topics.partitions for topics in self.case.topics)
        return n_logs == sum(name.startswith("t") for folder in HOME.glob("broker-*/d[12]")
                             for name in os.listdir(folder))

    def replicas_of(self, number, partition):
        """Each broker leads an equal part of each topic, and follows in equal parts."""
        n = self.case.brokers
        shifts = [0, *(1 + (partition // n + number + i) % (n - 1) for i in range(self.case.factor - 1))]
        return ":".join(str(1 + (partition + shift) % n) for shift in shifts)

    def create_topics(self):
        every = [topics for topics in self.case.topics for _ in range(topics.count)]
        for number, topics in enumerate(every):
            lists = [self.replicas_of(number, partition) for partition in range(topics.partitions)]
            self.cluster.topics_tool("--create", "--topic", f"t{number}",
                                     "--replica-assignment", ",".join(lists))
        assert happens(self.has_each_log_once, 600)
        for number, topics in enumerate(every):
            size = min(topics.partition_bytes, 10_000)
            self.cluster.must("fill", f"t{number}", topics.partitions,
                              topics.partition_bytes // size, size)
        for number, topics in enumerate(every):
            if topics.writes:
                self.cluster.must("load", f"t{number}", topics.partitions, 1, topics.writes)

    def goal(self):
        return "--drain", DRAINED

    def plan_entry(self, part, _dir_number):
        """Names no log dirs, because Kafka's tool would move each new replica a second time."""
        return entry(part["topic"], part["replicas"], part["partition"])

    def plan(self):
        has_writes = any(topics.writes for topics in self.case.topics)
        sample = ["--sample", "12s"] if has_writes else []
        answer = json.loads(subprocess.check_output(self.kafops(
            "plan", *self.goal(), self.throttle_option, self.case.throttle, "--output-file", PLAN,
            "--json", *sample), stderr=subprocess.DEVNULL))
        self.items = answer["items"]
        self.forecast = answer["forecast"]["seconds_min"], answer["forecast"]["seconds_max"]

    def least_seconds(self):
        """The bytes of the busiest target, divided by the throttle."""
        received = Counter()
        for item in self.items:
            received[item["adding"][0]] += item["bytes_to_copy"]
        return max(received.values()) / self.case.throttle

    def undo(self):
        """Also waits until the brokers' quotas have forgotten the drain."""
        forgotten = time.monotonic() + BURST_SECONDS + 1
        UNDO.write_text(plan_text(*(self.plan_entry(item, 1) for item in self.items)))
        command = self.kafops("reassign", "--operate", "--execute", "--reuse-old-copies",
                              "--reassignment-json-file", UNDO, "--expect-partitions", len(self.items))
        undone = subprocess.run(command, capture_output=True, text=True)
        assert undone.returncode == 0, undone.stdout[-2000:] + undone.stderr[-2000:]
        assert happens(lambda: time.monotonic() > forgotten and self.has_each_log_once(), 600)

    def tool_clears_throttles(self):
        output = self.cluster.reassign_tool("--verify", "--reassignment-json-file", PLAN)
        return "Clearing broker-level throttles" in output

    def by_tool(self):
        """The tool's --verify, which removes the throttles, isn't timed."""
        planned = json.loads(PLAN.read_text())["partitions"]
        PLAN.write_text(plan_text(*(self.plan_entry(part, 2) for part in planned)))
        timeline = self.timeline_class(self.items, self.cluster)
        with running([SANDBOX, "kafka", "reassign-partitions", "--bootstrap-server", self.cluster.servers,
                      "--execute", "--reassignment-json-file", PLAN,
                      self.throttle_option, str(self.case.throttle)]) as tool:
            while timeline.open:
                assert not tool.poll(), LOG.read_text()[-2000:]
                time.sleep(0.25)
                timeline.sample()
            tool.wait(60)
        assert happens(self.tool_clears_throttles, 120)
        return timeline

    def by_kafops(self):
        timeline = self.timeline_class(self.items, self.cluster)
        with running(self.kafops("reassign", "--operate", "--execute", "--reassignment-json-file", PLAN,
                                 "--expect-partitions", len(self.items))) as run:
            asking = None
            while run.poll() is None:
                timeline.sample()
                asking = self.ask_time_left(timeline, asking)
                with contextlib.suppress(subprocess.TimeoutExpired):
                    run.wait(0.25)
        timeline.sample()
        if asking:
            asking.communicate()
        assert run.returncode == 0, LOG.read_text()[-2000:]
        return timeline

    def ask_time_left(self, timeline, asking):
        """Asks every 6 s, in the background. Returns the process that hasn't answered yet."""
        if asking and asking.poll() is not None:
            item = json.loads(asking.communicate()[0])["items"][0]
            timeline.times_left.append((timeline.now(), item["seconds_left"]))
            return None
        if not asking and timeline.now() > 6 * (len(timeline.times_left) + 1):
            return subprocess.Popen(self.kafops("reassign", "--runs", "--json"),
                                    stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
        return asking

    def require(self, holds, fault):
        if not holds:
            self.faults.append(fault)

    def judge(self, timeline):
        """Checks what kafops promises of one drain, and returns the figures."""
        seconds, (low, high) = timeline.samples[-1].ended, self.forecast
        self.require(low <= seconds <= high, "the time is outside the forecast")
        self.require(high <= 2 * low + 2 * BURST_SECONDS, "the forecast is too wide")
        last_copying = max(sample.begun for sample in timeline.samples if sample.n_left)
        errors = []
        for when, left in timeline.times_left:
            if seconds / 3 <= when < last_copying:
                errors.append(abs((left or 0) - (seconds - when)))
                self.require(left is not None and errors[-1] <= max(15, (seconds - when) / 4),
                             f"after {when:.0f} s, the time left was {left}")
        self.require(errors, "kafops reported no time left")
        # Each of the three fetchers of a lane can make one fetch beyond the quota.
        lead = timeline.lead(self.case.throttle)
        self.require(lead <= BURST_SECONDS * self.case.throttle + 3 * FETCH,
                     "a broker has exceeded the throttle beyond Kafka's burst")
        return f", forecast {low} to {high} s, time left off by up to {max(errors, default=0):.0f} s"

    def turn(self, who):
        """Returns the seconds of one drain, and the least that its plan needs."""
        if self.items:
            self.undo()
        self.plan()
        timeline = self.by_kafops() if who == "kafops" else self.by_tool()
        seconds = timeline.samples[-1].ended
        ahead = timeline.lead(self.case.throttle) / self.case.throttle
        figures = self.judge(timeline) if who == "kafops" else ""
        print(f"  {who}: {len(self.items):,} partitions in {seconds:.1f} s "
              f"(floor {self.least_seconds():.0f} s), "
              f"at most {ahead:.1f} s ahead of the throttle{figures}", flush=True)
        if os.environ.get("TIMELINE"):
            timeline.show()
        return seconds, self.least_seconds()

    def compare(self, rounds):
        """Producers make each drain larger than the last, so times count per byte."""
        paces = {"Kafka's tool": [], "kafops": []}
        for number in range(rounds):
            for who in sorted(paces, reverse=number % 2 == 1):
                seconds, least = self.turn(who)
                paces[who].append(seconds / least)
        tool, ours = map(statistics.median, paces.values())
        ratio = ours / max(tool, 1)
        print(f"  kafops / the slower of Kafka's tool and the throttle: {ratio:.2f} "
              f"(limit {self.case.goal})")
        self.require(ratio <= self.case.goal, "the drain is too slow")


class LogDirDrain(Drain):
    timeline_class = LogDirTimeline
    throttle_option = "--replica-alter-log-dirs-throttle"

    def goal(self):
        return "--drain-dir", f"{DRAINED}:{log_dir(DRAINED, 1)}"

    def plan_entry(self, part, dir_number):
        dirs = [log_dir(DRAINED, dir_number) if broker == DRAINED else "any" for broker in part["replicas"]]
        return entry(part["topic"], part["replicas"], part["partition"], log_dirs=dirs)

    def least_seconds(self):
        return sum(item["bytes_to_copy"] for item in self.items) / self.case.throttle


def start_cluster(case):
    options = [word for setting in SETTINGS for word in ("--set", f"*:{setting}")]
    if case.kafka >= "4":
        options.append("--kraft")
    return Cluster(case.kafka, "-" * case.brokers, "--broker-jvm", "-Xmx1g", *options)


def passes(name, rounds):
    case = CASES[name]
    print(f"drain {name}: Kafka {case.kafka}, {case.throttle // MB} MB/s", flush=True)
    with start_cluster(case) as cluster:
        drain = LogDirDrain(cluster, case) if case.is_log_dir else Drain(cluster, case)
        try:
            drain.create_topics()
            if case.is_timed:
                drain.compare(rounds)
            else:
                drain.turn("kafops")
        except Exception:  # the other cases still run
            drain.faults.append(traceback.format_exc())
    for fault in drain.faults:
        print(f"  FAILED: {fault}")
    return not drain.faults


def main(names):
    rounds = int(os.environ.get("ROUNDS", 1 if names == ["one"] else 3))
    names = {"one": ["mixed"], "all": list(CASES)}.get(names[0], names)
    if not set(names) <= set(CASES):
        sys.exit(f"The cases are: {', '.join(CASES)}")
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # so that the cluster is stopped
    failed = [name for name in names if not passes(name, rounds)]
    sys.exit(1 if failed else 0)


if __name__ == "__main__":
    main(sys.argv[1:])
