# SPDX-License-Identifier: Apache-2.0
"""Keeps the present state of the scripted cluster, and the files that it shares with the test.

The state has three layers: the preset's start, then the test's data and the client's changes in their
order, and on top the words.

    FOLDER/data          the test appends patches of the cluster, one line of JSON each
    FOLDER/state         the words of the preset. The test replaces them as a whole
    FOLDER/unregistered  the unregistered brokers. The test removes the file to register them again
    FOLDER/requests      a line for each request: "BROKER REQUEST [DETAIL...]"
    FOLDER/leap          a symbolic link to the seconds of all leaps, for tests/tools/jitter.c
"""
import collections
import json
import threading
import time

from .caches import Caches
from .clock import Clock
from .epochs import Epochs
from .request import REQUESTS
from .state import GROUP_APIS, GROUP_TYPES, BadState, merge

TICK_SECONDS = 0.5


class Store:
    """A thread must hold `lock` to use a store. Only sleep() releases the lock."""

    def __init__(self, folder, start, words):
        self.folder = folder
        self.lock = threading.Condition()
        self.started = time.monotonic()
        self.n_requests = 0
        self.n_changes = 0
        self.fault_counts = collections.Counter()  # the requests that match each fault
        self.quota_ends = {}  # by broker
        self.applied = 100  # the offset in the metadata log
        self.caches = Caches()
        self.epochs = Epochs()
        self.clock = Clock(folder)
        self.blocked_threads = collections.Counter()  # by broker

        self._words = words
        self._stored = start  # the state without the words
        self._n_patches = 0
        self._inputs = None
        self._cluster = None
        self._views = {}  # by broker
        self._records = None
        self._written_records = None
        self._ticked = self.started

    def read(self, name):
        try:
            return (self.folder / name).read_text()
        except FileNotFoundError:
            return ""

    def append(self, name, *words):
        with open(self.folder / name, "a") as file:
            file.write(" ".join(map(str, words)) + "\n")

    def sleep(self, seconds):
        self.lock.wait(seconds)

    def change(self, patch):
        self._stored = merge(self._stored, patch)
        self._inputs = None

    def cluster(self, broker=None):
        """Reads the files again, and returns the cluster as this broker sees it."""
        try:
            self._refresh()
            return self._view(broker)
        except (BadState, ValueError) as error:
            self.append("faults", f"The scripted cluster refuses its state: {error}")  # ends the test
            raise

    def _refresh(self):
        lines = self.read("data").split("\n")[:-1]  # without a line that is still being written
        for line in lines[self._n_patches:]:
            self.change(json.loads(line))
            self._n_patches += 1
            self._publish()  # a cache may freeze between two patches
        self._publish()

    def _publish(self):
        words = self._words.in_force(self.read("state").split(), self)
        unregistered = self.read("unregistered").split()
        if self._inputs != (words, unregistered):
            cluster = self._words.apply(self._stored, words)
            for broker in unregistered:
                cluster = merge(cluster, {"brokers": {broker: {"registered": False}}})
            check_faults(cluster)
            check_groups(cluster)
            self.epochs.follow(cluster)
            self._cluster = cluster
            self._views = {}
            self._records = records_of(cluster)
            self._inputs = (words, unregistered)
        self._write_records()
        self.caches.follow(self._cluster, self.applied)

    def _view(self, broker):
        if broker not in self._cluster.brokers:
            return self._cluster
        if broker not in self._views:
            self._views[broker] = merge(self._cluster, self._cluster.brokers[broker].sees)
        return self._views[broker]

    def _write_records(self):
        """Follows the state as the metadata log would."""
        quorum = self._cluster.quorum
        interval = TICK_SECONDS / quorum.records_per_tick
        n_ticks = int((time.monotonic() + self.clock.leaped - self._ticked) / interval)
        self._ticked += n_ticks * interval
        if not quorum.writes or self._cluster.controller_hangs:
            return
        if quorum.ticks:
            self.applied += n_ticks
        if self._written_records != self._records:
            self.applied += 1
        self._written_records = self._records


def records_of(cluster):
    """Returns the part of the state whose changes raise the applied offset."""
    if not cluster.kraft:
        return None
    records = [cluster.broker_defaults, [broker.settings for broker in cluster.brokers.values()]]
    records.append(list(filter(cluster.is_up, cluster.brokers)))
    for topic in cluster.topics.values():
        records.append(topic.configs)
        records += [(part.replicas, part.isr, part.leader) for part in topic.partitions.values()]
    return records


def check_faults(cluster):
    for fault in cluster.faults.values():
        if fault.request not in REQUESTS:
            raise BadState(f"No request has the name {fault.request}. See tests/peer/scripted/request.py.")


def check_groups(cluster):
    if cluster.groups_as_in not in (None, *GROUP_APIS):
        raise BadState(f"groups_as_in must be one of {', '.join(GROUP_APIS)}.")
    for name, group in cluster.groups.items():
        if group.type not in GROUP_TYPES:
            raise BadState(f"The type of group {name} must be one of {', '.join(GROUP_TYPES)}.")
        if group.type != "classic" and not cluster.groups_as_in:
            raise BadState(f"Group {name} isn't classic, so the cluster needs groups_as_in.")
