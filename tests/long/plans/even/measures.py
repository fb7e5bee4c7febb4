# SPDX-License-Identifier: Apache-2.0
"""Measures a layout. Each measure is a ratio, and 1 is ideal. None shares code with the planner."""

import collections
import math

from case import OFFSETS
from shares import even_shares, largest_parts, replica_shares, tally

ROUNDING_ERROR = 1e-6


def by_size(part):
    return part.size


def by_count(part):
    return 1


def by_heat(part):
    return int(part.topic.startswith("hot"))


def furthest(loads, shares):
    """The load that is furthest from its share, above or below."""
    return 1 + max(abs(loads[key] / share - 1) for key, share in shares.items())


def highest(loads, shares):
    return max(loads[key] / share for key, share in shares.items())


def highest_count(loads, shares):
    """For small numbers, whose share is rounded up."""
    return highest(loads, {key: max(1, math.ceil(share - ROUNDING_ERROR)) for key, share in shares.items()})


def least_to_move(loads, shares, slack):
    """What must move to bring each load within the slack of its share."""
    excess = sum(max(0, loads[key] - share * (1 + slack)) for key, share in shares.items())
    lack = sum(max(0, share * (1 - slack) - loads[key]) for key, share in shares.items())
    return max(excess, lack)


def partitions_by_topic(case):
    indexes = collections.defaultdict(list)
    for index, part in enumerate(case.partitions):
        indexes[part.topic].append(index)
    return indexes


def large_topics(case):
    """The partitions of each topic with 2 % of the bytes, and two partitions for each old broker."""
    least_bytes = 0.02 * sum(part.size for part in case.partitions)
    least_count = 2 * (len(case.racks) - len(case.new))
    for indexes in partitions_by_topic(case).values():
        size = sum(case.partitions[index].size for index in indexes)
        is_left_out = case.is_balance and not any(map(case.may_change, indexes))
        if len(indexes) >= least_count and size >= least_bytes and not is_left_out:
            yield indexes


class Loads:
    """The loads of some brokers in one layout. Most methods return the loads and their fair shares."""

    def __init__(self, case, layout, members):
        self.case = case
        self.layout = layout
        self.members = members
        self.parts = largest_parts(case, members)
        self.all = range(len(case.partitions))
        self.patterns = [self.pattern_of(index) for index in self.all]

    def pattern_of(self, index):
        """See shares.rack_bounds. Outside a balance, the replicas that stay restrict the shares."""
        case = self.case
        replicas = self.layout.lists[index]
        if case.is_balance:
            is_free = case.may_change(index)
        else:
            is_free = self.layout is case.before
        old = [] if is_free else case.before.lists[index]
        staying = sorted(case.racks[broker] for broker in old if broker in self.members)
        outside = sorted(case.racks[broker] for broker in replicas if broker not in self.members)
        return tuple(staying), tuple(outside), len(replicas) - len(staying) - len(outside)

    def weights(self, weigh, indexes):
        return [(index, weigh(self.case.partitions[index])) for index in indexes or self.all]

    def replicas(self, weigh, indexes=None):
        weights = self.weights(weigh, indexes)
        loads = tally((broker, weight) for index, weight in weights for broker in self.layout.lists[index])
        patterns = tally((self.patterns[index], weight) for index, weight in weights)
        return loads, replica_shares(self.case, self.parts, patterns)

    def leaders(self, weigh, indexes=None):
        loads = tally((self.layout.lists[index][0], weight) for index, weight in self.weights(weigh, indexes))
        return loads, even_shares(self.parts, sum(loads[broker] for broker in self.members))

    def leaders_without(self, lost):
        """The share of each survivor grows by the same part."""
        leaders = (replicas[1] if replicas[0] == lost else replicas[0] for replicas in self.layout.lists)
        loads = collections.Counter(leaders)
        n_led = sum(replicas[0] in self.parts for replicas in self.layout.lists)
        growth = len(self.parts) / (len(self.parts) - 1)
        shares = even_shares(self.parts, n_led)
        return loads, {broker: share * growth for broker, share in shares.items() if broker != lost}

    def in_dirs(self, weigh):
        """By broker and log dir."""
        return tally((place, weigh(part)) for part, dirs in zip(self.case.partitions, self.layout.dirs)
                     for place in dirs.items())

    def dirs(self, weigh):
        """In a goal inside brokers, a log dir's share is its part of what its broker has."""
        loads = self.in_dirs(weigh)
        numbers = range(self.case.n_dirs)
        brokers, targets = self.members, numbers
        if self.case.goal == "drain-dir":
            brokers, targets = [1], numbers[1:]
        totals = {broker: sum(loads[broker, number] for number in numbers) for broker in brokers}
        shares = {(broker, number): totals[broker] / len(targets) for broker in brokers for number in targets}
        return loads, shares

    def dir_bytes(self):
        """In a goal between brokers, a log dir's share is its part of its broker's share."""
        if self.case.goal in ("balance-dirs", "drain-dir"):
            return self.dirs(by_size)
        _, shares = self.replicas(by_size)
        n_dirs = self.case.n_dirs
        dir_shares = {(broker, n): share / n_dirs for broker, share in shares.items() for n in range(n_dirs)}
        return self.in_dirs(by_size), dir_shares


# ---- how even a layout is ----

def topic_replicas(loads):
    return max(highest_count(*loads.replicas(by_count, topic)) for topic in large_topics(loads.case))


def topic_leaders(loads):
    return max(highest_count(*loads.leaders(by_count, topic)) for topic in large_topics(loads.case))


def coordinators(loads):
    return highest_count(*loads.leaders(by_count, partitions_by_topic(loads.case)[OFFSETS]))


def failover(loads):
    return max(highest(*loads.leaders_without(lost)) for lost in loads.members)


EVENNESS = {
    "bytes": lambda loads: furthest(*loads.replicas(by_size)),
    "replicas": lambda loads: furthest(*loads.replicas(by_count)),
    "leaders": lambda loads: furthest(*loads.leaders(by_count)),
    "led-bytes": lambda loads: highest(*loads.leaders(by_size)),
    "topic-replicas": topic_replicas,
    "topic-leaders": topic_leaders,
    "coordinators": coordinators,
    "failover": failover,
    "dir-bytes": lambda loads: highest(*loads.dir_bytes()),
    "dir-replicas": lambda loads: furthest(*loads.dirs(by_count)),
    "dir-hot-replicas": lambda loads: highest_count(*loads.dirs(by_heat)),
    "most-replicas": lambda loads: highest_count(*loads.replicas(by_count)),
    "most-leaders": lambda loads: highest_count(*loads.leaders(by_count)),
}


# ---- what a plan costs ----

def copied(case, after, weigh):
    total = 0
    for part, old, new in zip(case.partitions, case.before.dirs, after.dirs):
        total += weigh(part) * len(new.items() - old.items())
    return total


def least_to_copy(case, weigh, slack):
    if case.goal == "rebalance":
        return least_to_move(*Loads(case, case.before, case.members).replicas(weigh), slack)
    if case.goal == "balance-dirs":
        loads, shares = Loads(case, case.before, case.members).dirs(weigh)
        by_broker = collections.defaultdict(dict)
        for (broker, number), share in shares.items():
            by_broker[broker][broker, number] = share
        return sum(least_to_move(loads, own_shares, slack) for own_shares in by_broker.values())
    # Each of the other goals adds one replica to each partition that it touches.
    return sum(weigh(part) for index, part in enumerate(case.partitions) if case.may_change(index))


def copied_bytes(case, after):
    return copied(case, after, by_size) / least_to_copy(case, by_size, slack=0.05)


def copied_replicas(case, after):
    """Without sizes, the tolerance applies to the numbers of replicas."""
    slack = 0.10 if case.has_sizes else 0.05
    return copied(case, after, by_count) / least_to_copy(case, by_count, slack)


def sent_bytes(case, after):
    """The busiest sender against the busiest target. A new leader that has the data is elected first."""
    sent, received = collections.Counter(), collections.Counter()
    for part, old, new in zip(case.partitions, case.before.lists, after.lists):
        sources = [broker for broker in old if broker not in case.dead]
        sender = new[0] if new[0] in sources else sources[0]
        for target in set(new) - set(old):
            sent[sender] += part.size
            received[target] += part.size
    return max(sent.values()) / max(received.values())


COSTS = {"copied": copied_bytes, "moves": copied_replicas, "sent": sent_bytes}


def changed_leaders(case, after):
    return sum(old[0] != new[0] for old, new in zip(case.before.lists, after.lists))
