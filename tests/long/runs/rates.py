# SPDX-License-Identifier: Apache-2.0
"""Throttled runs next to busy loops, compared with the brokers' disks every second. See run.sh."""

import contextlib
import json
import random
import subprocess
import time
from collections import Counter

import debugger
from cluster import PLAN, disks, entry
from tap import equal, figure, wait
from trial import Run

SCENARIOS = {}
MIB = 1 << 20


def scenario(function):
    SCENARIOS[function.__name__.replace("_", "-")] = function
    return function


@contextlib.contextmanager
def busy_loops():
    loops = [subprocess.Popen(["sh", "-c", "while kill -0 $PPID; do :; done"]) for _ in range(2)]
    try:
        yield
    finally:
        for loop in loops:
            loop.kill()
            loop.wait()


class Sampler:
    """Follows the logs that appear after its start. A future replica keeps its bytes at its swap."""

    def __init__(self):
        self.old = {(name, broker, path) for (name, broker), (path, _) in disks().items()}
        self.sizes, self.samples, self.most_at_once = {}, [], Counter()

    def sample(self, full_size):
        before = time.monotonic()
        for (name, broker), (path, size) in disks().items():
            key = name.split(".")[0], broker, path
            if key not in self.old:
                self.sizes[key] = size
        copied, growing = Counter(), Counter()
        for (_, broker, _), size in self.sizes.items():
            copied[broker] += size
            growing[broker] += size < full_size
        self.most_at_once |= growing
        self.samples.append((before, time.monotonic(), copied))

    def start(self):
        """No byte was copied before this time."""
        return max((before for before, _, copied in self.samples if not sum(copied.values())),
                   default=self.samples[0][0])


def measure(t, start, throttle, records):
    """Returns the bytes that each broker received, and the seconds that the run took."""
    sampler, shown = Sampler(), []
    with busy_loops():
        sampler.sample(0)
        begun, run = time.monotonic(), start()
        while run.process.poll() is None:
            sampler.sample(records * 10000)
            if len(sampler.samples) % 5 == 0:
                item = json.loads(t.kafops("reassign", "--runs", "--json").stdout)["items"][0]
                shown.append((time.monotonic(), item["seconds_left"]))
            time.sleep(1)
    answer = json.loads(run.exits(0))
    t.expected.update({(planned["topic"], planned["partition"]): planned for planned in run.entries})
    sampler.sample(0)
    first, total = sampler.start(), sampler.samples[-1][2]
    end = min(after for _, after, copied in sampler.samples if copied == total)
    bursts = {broker: 11 * throttle + max(sampler.most_at_once[broker], 1) * MIB for broker in total}
    ahead = max((copied[broker] - throttle * (after - first)) / bursts[broker]
                for _, after, copied in sampler.samples for broker in copied)
    # The run can end between two samples, and then reports no time left.
    last_copying = max(before for before, _, copied in sampler.samples if copied != total)
    times = [(left, end - at) for at, left in shown if (begun + end) / 2 <= at < last_copying]
    misses = [(left, round(taken)) for left, taken in times
              if left is None or abs(left - taken) > 15 and not taken / 1.5 <= left <= taken * 1.5]
    busiest = max(total, key=total.get)
    rate = next(rate for rate in answer["rates"] if rate["broker"] == busiest)
    figure(f"{t.cluster.version} {t.topic}: {total[busiest] / 1e6:.0f} MB in {end - begun:.0f} s at "
           f"{throttle / 1000:.0f} kB/s; at most {ahead:.2f} bursts ahead; reported mean "
           f"{rate['mean_bytes_per_s'] / 1000:.0f} kB/s; time left off by up to "
           f"{max(abs((left or 0) - taken) for left, taken in times):.0f} s")
    assert total[busiest] >= 5 * bursts[busiest], (total, bursts)
    assert ahead <= 1, ahead
    assert len(times) >= 3 and not misses, misses
    equal([rate for rate in answer["rates"] if rate["exceeded"]], [])
    assert 0.8 <= rate["mean_bytes_per_s"] * (end - first) / total[busiest] <= 1.3, rate
    return total, end - begun


def copy_to_one_broker(t, n_partitions, records, throttle):
    t.create(*[[t.a]] * n_partitions, records=records)
    measure(t, lambda: t.start(*[[t.b]] * n_partitions, options=("--throttle", throttle)), throttle, records)


@scenario
def one_copy(t):
    copy_to_one_broker(t, 1, 7000, 1_000_000)


def sender_of(item):
    """The run elects a first replica that stays."""
    first = item["target_replicas"][0]
    return first if first in item["replicas"] else item["replicas"][0]


@scenario
def drain(t):
    throttle, records = 1_000_000, 900
    draw = random.Random(1)
    t.create(*[[t.a, draw.choice([t.b, t.c, t.controller])][::draw.choice([1, -1, -1, -1])]
               for _ in range(27)], records=records)
    items = json.loads(t.kafops("plan", "--drain", t.a, "--any-log-dir", "--json", "--output-file",
                                PLAN).stdout)["items"]
    entries = json.loads(PLAN.read_text())["partitions"]
    total, seconds = measure(t, lambda: Run(t, entries, "--reassignment-json-file", PLAN, "--throttle",
                                            throttle, "--expect-partitions", len(entries)), throttle, records)
    sent = [sum(item["bytes_to_copy"] for item in items if sender_of(item) == b) for b in t.cluster.racks]
    use = max(*total.values(), *sent) / seconds / throttle
    figure(f"{t.cluster.version} drain: the busiest broker used {use:.0%} of the throttle")
    assert use >= 0.8, use


@scenario
def log_dirs(t):
    t.create(*[[t.a]] * 6, records=1200)
    other = {"1": "2", "2": "1"}
    paths = [disks()[f"{t.topic}-{partition}", t.a][0] for partition in range(6)]
    entries = [entry(t.topic, [t.a], partition, log_dirs=[path[:-1] + other[path[-1]]])
               for partition, path in enumerate(paths)]
    measure(t, lambda: t.start(*entries, options=("--replica-alter-log-dirs-throttle", "1MB")), 1_000_000,
            1200)


@scenario
def applied_late(t):
    """The target applies no config for the first 5 s."""
    def start():
        with debugger.held(t.b, "/config/changes-event-process-thread"):
            run = t.start(*[[t.b]] * 8, options=("--throttle", 200_000))
            time.sleep(5)
        return run

    t.create(*[[t.a]] * 8, records=260)
    measure(t, start, 200_000, 260)


@scenario
def low_rate(t):
    """At once, the partitions would get ten times the rate."""
    copy_to_one_broker(t, 12, 200, 100_000)


@scenario
def small_copies(t):
    """No list names these copies, and no restart of kafops gives them a second burst."""
    def start():
        run = t.start(*[[t.b]] * 50, options=("--throttle", "1MB"))
        for _ in range(2):
            n_logs = count_logs()
            wait("another copy", lambda before=n_logs: count_logs() > before)
            run.process.kill()
            run.exits(-9)
            run.resume()
        return run

    def count_logs():
        return sum(broker == t.b and name.startswith(t.topic) for name, broker in disks())

    t.create(*[[t.a]] * 50, records=160)
    measure(t, start, 1_000_000, 0)
