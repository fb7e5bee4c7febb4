# SPDX-License-Identifier: Apache-2.0
"""Makes a case from a seed and the name of a job. A broker holds about 2 TB at first.

The order of the calls to `rng` fixes the cluster of each seed, so keep that order.
"""

import collections
import random

from case import GB, OFFSETS, TB, Case, Partition, take_dir

# The brokers in each rack, and the log dirs of a broker. One rack means no racks.
SHAPES = [((2, 2, 2), 1), ((4, 4, 4), 2), ((10, 10, 10), 4), ((3, 2, 1), 3), ((5, 4, 3), 1),
          ((12, 10, 8), 2), ((12,), 4)]
VARIANT_SHAPES = [((2, 2, 2), 1), ((6,), 2), ((4, 4, 4), 2)]
PARTITIONS = {6: (2000, 3000), 12: (4000, 7000), 30: (14000, 20000)}  # by the number of brokers
LARGEST = 50 * GB  # operators split a topic whose partitions outgrow this

JOBS = ("drain", "add1", "add3", "replace", "factor", "skewed", "new-dir", "drain-dir")
LEADER_JOBS = ("demote", "spread-leaders")
# A variant is a job on a harder cluster. Only the form has pins, so excluded topics stand in for them.
VARIANTS = ("add1+small-disk", "skewed+small-disk", "drain+dead-broker", "skewed+dead-broker",
            "drain+excluded-broker", "skewed+excluded-broker", "drain+excluded-topics",
            "add1+excluded-topics", "drain+unknown-sizes", "add1+unknown-sizes", "drain+two-racks",
            "add1+two-racks", "drain+few-partitions", "add1+few-partitions")

Topic = collections.namedtuple("Topic", "name factor sizes")


# ---- topics ----

def ordinary_topics(rng, n_partitions):
    """Their sizes have no unit yet. Many are empty, and a few are huge."""
    topics = []
    while n_partitions > 0:
        count = min(n_partitions, rng.choice([1, 1, 1, 3, 3, 3, 6, 6, 8, 10, 12, 12, 16, 24, 32, 50]))
        mean = 0 if rng.random() < 0.3 else rng.lognormvariate(0, 3)
        skew = rng.choice([0.05, 0.05, 0.3, 1])
        sizes = []
        for _ in range(count):
            is_empty = skew == 1 and rng.random() < 0.3
            sizes.append(0 if is_empty else mean * rng.lognormvariate(0, skew))
        topics.append(Topic(f"t{len(topics):04}", rng.choice([2, 3, 3, 3]), sizes))
        n_partitions -= count
    return topics


def scaled(rng, topics, total):
    scale = total / sum(topic.factor * sum(topic.sizes) for topic in topics)
    for _ in range(20):
        stored = sum(topic.factor * min(LARGEST, size * scale) for topic in topics for size in topic.sizes)
        scale *= total / stored
    for topic in topics:
        sizes = [int(min(LARGEST * rng.uniform(0.9, 1.1), size * scale)) for size in topic.sizes]
        yield topic._replace(sizes=sizes)


def hot_topics(rng, counts, total):
    weights = [count * rng.uniform(0.5, 1.5) for count in counts]
    for number, (count, weight, factor) in enumerate(zip(counts, weights, (3, 3, 3, 2))):
        size = total * weight / sum(weights) / count / factor
        yield Topic(f"hot{number}", factor, [int(size * rng.uniform(0.99, 1.01)) for _ in range(count)])


def many_topics(rng, n_brokers):
    """In the order of their creation. Four hot topics have half of the bytes."""
    n_partitions = rng.randint(*PARTITIONS[n_brokers])
    hot_counts = [rng.choice([2, 3, 4, 5, 8]) * n_brokers + rng.choice([0, 0, 0, 4]) for _ in range(4)]
    half = n_brokers * TB
    topics = list(scaled(rng, ordinary_topics(rng, n_partitions - 50 - sum(hot_counts)), half))
    topics += hot_topics(rng, hot_counts, half)
    sizes = [0 if rng.random() < 0.2 else int(rng.lognormvariate(17, 1.5)) for _ in range(50)]
    topics.append(Topic(OFFSETS, 3, sizes))
    rng.shuffle(topics)
    return topics


def few_topics(rng, n_brokers):
    return [Topic("only", 3, [10 * GB] * rng.randint(n_brokers // 2, 2 * n_brokers))]


# ---- replicas ----

def stripes(rng, racks, topic):
    """The leaders go round the brokers. Each follower comes from another rack, whose brokers take turns."""
    by_rack = collections.defaultdict(list)
    for broker in rng.sample(list(racks), len(racks)):
        by_rack[racks[broker]].append(broker)
    ring = [mates[turn] for turn in range(len(racks)) for mates in by_rack.values() if turn < len(mates)]
    start = rng.randrange(len(ring))
    leaders = [ring[(start + number) % len(ring)] for number in range(len(topic.sizes))]
    used = collections.Counter(leaders)
    for leader in leaders:
        replicas = [leader]
        while len(replicas) < topic.factor:
            taken = {racks[broker] for broker in replicas}
            candidates = [broker for broker in ring if racks[broker] not in taken]
            if not candidates:
                candidates = [broker for broker in ring if broker not in replicas]
            follower = min(candidates, key=lambda broker: (used[broker], rng.random()))
            replicas.append(follower)
            used[follower] += 1
        yield [leader] + rng.sample(replicas[1:], topic.factor - 1)


def create(rng, case, topics, is_skewed):
    """A skewed cluster had only two thirds of its brokers when the older topics were created."""
    counts = {broker: [0] * case.n_dirs for broker in case.racks}
    first_brokers = dict(list(case.racks.items())[:len(case.racks) * 2 // 3])
    for age, topic in enumerate(topics):
        is_old = age < 0.6 * len(topics) or topic.name == OFFSETS
        racks = first_brokers if is_skewed and is_old else case.racks
        for number, replicas in enumerate(stripes(rng, racks, topic)):
            case.partitions.append(Partition(topic.name, number, topic.sizes[number]))
            case.before.lists.append(replicas)
            case.before.dirs.append({broker: take_dir(counts[broker]) for broker in replicas})


# ---- jobs ----

def add_broker(case, rack):
    broker = len(case.racks) + 1
    case.racks[broker] = rack if case.has_racks else broker
    case.new.append(broker)
    return str(broker)


def set_goal(case, goal, *values):
    case.goal = goal
    case.options = [f"--{goal}", *values]


def set_job(case, job, n_racks):
    if job in ("drain", "demote"):
        case.leaving = {1}
        set_goal(case, job, "1")
    elif job == "replace":
        case.leaving = {1}
        set_goal(case, job, "1=" + add_broker(case, 0))
    elif job == "add1":
        case.options = ["--add", add_broker(case, n_racks - 1)]
    elif job == "add3":
        case.options = ["--add", ",".join(add_broker(case, rack) for rack in range(3))]
    elif job == "skewed":
        set_goal(case, "rebalance")
    elif job == "factor":
        set_goal(case, "replication-factor", "3")
    elif job == "new-dir":
        case.n_dirs += 1
        set_goal(case, "balance-dirs", ",".join(map(str, case.racks)))
    elif job == "drain-dir":
        set_goal(case, job, "1:/d0")
    elif job == "spread-leaders":
        for replicas in case.before.lists[::2]:
            replicas.sort()  # the low ids lead too much
        set_goal(case, job)


def set_variant(case, variant):
    last = max(case.racks)
    if variant == "small-disk":
        case.disks[last] = 2 * TB if case.new else 3 * TB
    elif variant == "dead-broker":
        case.dead = case.leaving or {last}
    elif variant == "excluded-broker":
        case.excluded_brokers = {2}
        case.options += ["--exclude-brokers", "2"]
    elif variant == "excluded-topics":
        case.excluded_topics = "t00[01].|hot3"
        case.options += ["--exclude-topic", case.excluded_topics]
    elif variant == "unknown-sizes":
        case.has_sizes = False


def shape_of(seed, name):
    shapes = VARIANT_SHAPES if name in VARIANTS else SHAPES
    rack_sizes, n_dirs = shapes[(seed - 1) % len(shapes)]
    if name.endswith("+two-racks"):
        rack_sizes = (sum(rack_sizes) // 2,) * 2
    if name == "new-dir":
        n_dirs = min(n_dirs, 3)
    return rack_sizes, n_dirs


def has_case(seed, name):
    """With two log dirs, the drain of one has no choice."""
    _, n_dirs = shape_of(seed, name)
    return name != "drain-dir" or n_dirs > 2


def make_case(seed, name):
    job, _, variant = name.partition("+")
    rack_sizes, n_dirs = shape_of(seed, name)
    has_racks = len(rack_sizes) > 1
    turns = [rack for turn in range(max(rack_sizes)) for rack, size in enumerate(rack_sizes) if turn < size]
    racks = {broker: rack if has_racks else broker for broker, rack in enumerate(turns, 1)}
    case = Case(racks, has_racks, n_dirs, has_few_partitions=variant == "few-partitions")
    rng = random.Random(seed)
    make_topics = few_topics if case.has_few_partitions else many_topics
    create(rng, case, make_topics(rng, len(racks)), is_skewed=job == "skewed")
    set_job(case, job, len(rack_sizes))
    set_variant(case, variant)
    return case
