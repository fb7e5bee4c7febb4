# SPDX-License-Identifier: Apache-2.0
"""The smallest clusters on which a planner that only counts bytes fails, and goals that can't be met."""

import collections
import functools
import re

from case import GB, KB, MB, TB, Case, Partition, apply
from judge import broken_rules
from measures import by_size, copied
from scripted import serving
from tap import claim, equal

SECONDS = 30  # for one plan, also with sanitizers on a busy machine
THREE = [1, 2, 3]


def ring(brokers, n_partitions, factor):
    return [[brokers[(number + place) % len(brokers)] for place in range(factor)]
            for number in range(n_partitions)]


def small_case(racks, topics, options, **fields):
    """`racks` has a letter or a dash for each broker. `topics` has a partition's size and all lists."""
    has_racks = "-" not in racks
    racks = {broker: rack if has_racks else broker for broker, rack in enumerate(racks, 1)}
    case = Case(racks, has_racks, **{"n_dirs": 1, **fields}, options=options.split())
    for topic, (size, lists) in topics.items():
        for number, replicas in enumerate(lists):
            case.partitions.append(Partition(topic, number, size))
            case.before.lists.append(replicas)
            case.before.dirs.append(dict.fromkeys(replicas, 0))
    return case


class Result:
    """The plan of a case. It follows the rules, and a second plan finds nothing to do."""

    def __init__(self, program, case):
        self.case = case
        with serving(case) as cluster:
            self.plan = cluster.plan(program, SECONDS)
            self.after = apply(case, self.plan.items)
            equal(broken_rules(case, self.after), [])
            if self.plan.items and "--max-bytes" not in case.options:
                cluster.change_to(self.after)
                equal(cluster.plan(program, SECONDS).items, [])

    def lists(self, topic):
        return [replicas for part, replicas in zip(self.case.partitions, self.after.lists)
                if topic in (None, part.topic)]

    def leaders(self, topic=None):
        return collections.Counter(replicas[0] for replicas in self.lists(topic))

    def replicas(self, topic=None):
        return collections.Counter(broker for replicas in self.lists(topic) for broker in replicas)

    def says(self, pattern):
        texts = [finding["text"] for finding in self.plan.findings]
        assert any(re.search(pattern, text) for text in texts), f"no finding has {pattern}: {texts}"

    def blames(self, cause):
        """These cases have no racks, and their disks have room."""
        text = " ".join(finding["text"] for finding in self.plan.uneven)
        assert re.search(cause, text), f"the cause {cause} is missing: {text}"
        assert not re.search(r"(?i)\bracks?\b|full disk", text), f"a cause is wrong: {text}"


def at_most(counts, limit):
    assert max(counts.values()) <= limit, f"the limit is {limit}: {dict(counts)}"


def even_layouts(planned):
    topics = {"hot": (10 * GB, ring(THREE, 12, 3)), "tiny": (MB, ring(THREE, 24, 3))}
    with claim("a new broker leads only its share of a large topic"):
        result = planned(small_case("----", topics, "--add 4"))
        at_most(result.leaders("hot"), 4)
        equal(result.plan.uneven_warnings, [])

    topics = {"points": (2 * MB, ring([1, 2], 8, 2)), "notes": (10 * KB, ring([1, 2], 16, 2))}
    with claim("a third broker leaves 3, 3 and 2 leaders of the topic with the data"):
        result = planned(small_case("---", topics, "--add 3"))
        equal(sorted(result.leaders("points").values()), [2, 3, 3])

    topics = {"t": (GB, ring(range(1, 7), 30, 3))}
    with claim("a drained broker's rack mate doesn't get all its leaders"):
        result = planned(small_case("abcabc", topics, "--drain 1", goal="drain", leaving={1}))
        at_most(result.leaders(), 7)

    with claim("a new broker and its rack mate share their rack's replicas"):
        result = planned(small_case("abca", {"t": (GB, ring(THREE, 60, 3))}, "--add 4"))
        at_most({broker: result.replicas()[broker] for broker in (1, 4)}, 32)
        equal(result.plan.uneven_warnings, [])

    topics = {"a": (10 * GB, ring(THREE, 12, 2)), "b": (9 * GB, ring(THREE, 12, 2))}
    with claim("a new broker gets its share of each large topic"):
        result = planned(small_case("----", topics, "--add 4"))
        at_most(result.replicas("a"), 7)
        at_most(result.replicas("b"), 7)

    topics = {"x": (100 * GB, [[2]]), "y": (99 * GB, [[3]]), "tiny": (MB, [[1]] * 200)}
    with claim("a drain spreads small replicas by their number"):
        result = planned(small_case("---", topics, "--drain 1", goal="drain", leaving={1}))
        at_most(result.replicas(), 111)


def unequal_disks(planned):
    options = "--balance-dirs 1 --log-dir-size 1:/d0=1TB --log-dir-size 1:/d1=4TB"
    case = small_case("-", {"t": (10 * GB, [[1]] * 150)}, options, goal="balance-dirs", n_dirs=2)
    case.before.dirs[30:] = [{1: 1}] * 120
    with claim("log dirs of 1 and 4 TB stay equally full"):
        at_most({"/d0": planned(case).after.dirs.count({1: 0})}, 32)

    topics = {"t": (10 * GB, [[1]] * 60 + [[2]] * 100)}
    with claim("a balance doesn't fill the fullest broker further"):
        result = planned(small_case("--", topics, "--rebalance", disks={1: TB, 2: 4 * TB}))
        at_most({1: result.replicas()[1]}, 60)

    disk = 200 * 2 ** 20
    with claim("a new broker with small disks ends half full, and a finding says why"):
        result = planned(small_case("--", {"t": (2 * MB, [[1]] * 140)}, "--add 2", n_dirs=2, disks={2: disk}))
        fill = result.replicas()[2] * 2 * MB / disk
        assert 0.47 <= fill <= 0.53, f"broker 2 is {fill:.0%} full"
        result.says(r"(?is)(?=.*broker 2\b)(?=.*disk)")


def hard_goals(planned):
    topics = {"giant": (500 * GB, [[1]]), "t": (5 * GB, ring(THREE, 30, 1))}
    with claim("a partition that is larger than a broker's share stays, and is named"):
        result = planned(small_case("---", topics, "--rebalance"))
        equal(result.lists("giant"), [[1]])
        result.blames("giant")

    with claim("empty partitions are spread by their number, and a finding says so"):
        result = planned(small_case("----", {"t": (0, ring(THREE, 24, 2))}, "--add 4"))
        at_most(result.replicas(), 13)
        result.says("empty|no data")

    with claim("four equal partitions on three brokers stay, and their size is the cause"):
        result = planned(small_case("---", {"t": (100 * GB, ring(THREE, 4, 1))}, "--rebalance"))
        equal(result.plan.items, [])
        result.blames("large|few")

    topics = {"kept": (10 * GB, [[1]] * 30), "t": (GB, ring(THREE, 30, 1))}
    with claim("an excluded topic that prevents a balance is the cause"):
        case = small_case("---", topics, "--rebalance --exclude-topic kept", excluded_topics="kept")
        planned(case).blames("(?i)exclu|left out")

    topics = {"large": (10 * GB, ring(THREE, 12, 2)), "tiny": (MB, ring(THREE, 12, 2))}
    with claim("--max-bytes below each large replica is kept, and is the cause"):
        result = planned(small_case("----", topics, "--add 4 --max-bytes 1GB"))
        at_most({"copied": copied(result.case, result.after, by_size)}, GB)
        result.blames("--max-bytes")


def run(program):
    planned = functools.partial(Result, program)
    even_layouts(planned)
    unequal_disks(planned)
    hard_goals(planned)
