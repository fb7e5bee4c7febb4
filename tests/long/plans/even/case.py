# SPDX-License-Identifier: Apache-2.0
"""A case is a cluster on paper, and a goal for it."""

import collections
import re
from dataclasses import dataclass, field

KB, MB, GB, TB = 10 ** 3, 10 ** 6, 10 ** 9, 10 ** 12
USUAL_DISK = 8 * TB  # of all log dirs of a broker together
OFFSETS = "__consumer_offsets"

Partition = collections.namedtuple("Partition", "topic number size")


@dataclass
class Layout:
    """Both lists have an entry for each partition of the case."""
    lists: list = field(default_factory=list)  # its brokers; the first is the preferred leader
    dirs: list = field(default_factory=list)  # {broker: the number of the log dir}


@dataclass
class Case:
    racks: dict  # by broker. A broker without a rack is its own rack
    has_racks: bool
    n_dirs: int
    partitions: list = field(default_factory=list)
    before: Layout = field(default_factory=Layout)
    disks: dict = field(default_factory=dict)  # the brokers without the usual disk
    dead: set = field(default_factory=set)
    has_sizes: bool = True

    goal: str = "rebalance"  # the name of its option; --add counts as a rebalance
    options: list = field(default_factory=list)  # all options of `kafops plan`
    leaving: set = field(default_factory=set)  # the brokers that are drained, replaced or demoted
    new: list = field(default_factory=list)
    excluded_brokers: set = field(default_factory=set)
    excluded_topics: str = ""  # a pattern
    has_few_partitions: bool = False

    @property
    def is_balance(self):
        return self.goal in ("rebalance", "balance-dirs", "spread-leaders")

    @property
    def members(self):
        """The brokers that should be even after the plan."""
        idle = self.leaving | self.dead | self.excluded_brokers
        return [broker for broker in self.racks if broker not in idle]

    def disk_of(self, broker):
        return self.disks.get(broker, USUAL_DISK)

    def may_change(self, index):
        """Whether the goal touches this partition."""
        replicas = set(self.before.lists[index])
        if self.excluded_topics and re.fullmatch(self.excluded_topics, self.partitions[index].topic):
            return False
        if self.is_balance:
            return not replicas & self.dead
        if self.goal == "replication-factor":
            return len(replicas) != 3
        if self.goal == "drain-dir":
            return self.before.dirs[index].get(1) == 0
        return bool(replicas & self.leaving)


def take_dir(counts):
    """Kafka gives a new replica the log dir with the fewest logs."""
    emptiest = counts.index(min(counts))
    counts[emptiest] += 1
    return emptiest


def apply(case, items):
    """Returns the layout after a plan. The items are those of `kafops plan --json`."""
    indexes = {(part.topic, part.number): index for index, part in enumerate(case.partitions)}
    after = Layout(list(case.before.lists), list(case.before.dirs))
    counts = {broker: [0] * case.n_dirs for broker in case.racks}
    for dirs in case.before.dirs:
        for broker, number in dirs.items():
            counts[broker][number] += 1
    for item in items:
        index = indexes[item["topic"], item["partition"]]
        dirs = {}
        for broker, path in zip(item["target_replicas"], item["target_log_dirs"], strict=True):
            if path != "any":
                dirs[broker] = int(path.removeprefix("/d"))
            elif broker in case.before.dirs[index]:
                dirs[broker] = case.before.dirs[index][broker]
            else:
                dirs[broker] = take_dir(counts[broker])
        after.lists[index] = item["target_replicas"]
        after.dirs[index] = dirs
    return after
