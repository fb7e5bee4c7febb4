# SPDX-License-Identifier: Apache-2.0
"""One history: a link, routine work, and a fault with its repair, while one broker's cache may be old."""

import itertools
import time
from typing import NamedTuple

from kafka import N_TOPICS, partitions_of, random_topic, topic_name
from scripted import words

KAFKA_SECONDS = 2  # until the brokers know a change
PROBE_SECONDS = 10  # until a watcher has probed a controller, and has given up
COMPARE_SECONDS = 4  # until a watcher has compared an old cache with two others, in ZooKeeper mode


class Link(NamedTuple):
    """All in seconds."""
    delay: float = 0
    transfer: float = 0  # of the full Metadata
    work: float = 0  # of a broker, for each answer

    def patch(self, kafka):
        bandwidth = int(kafka.metadata_bytes() / self.transfer) if self.transfer else None
        return {"link": {"delay": self.delay, "bytes_per_second": bandwidth},
                "faults": {"slow": {"delay": self.work}}}

    def reading(self):
        """Metadata shares the link, and may wait for the request before it."""
        return 2 * sum(self)

    def is_slow(self):
        return self.reading() > 1

    def most_age(self):
        """Of a screen that names no age."""
        return KAFKA_SECONDS + 3 + 2 * self.reading()

    def patience(self):
        """Until a console sees that the cluster is healthy."""
        return 6 + 6 * self.reading()

    def first_patience(self):
        """A new process also connects, and reads the log dirs and the configs."""
        return self.patience() + 3 + 5 * self.reading()


LINKS = {
    "fast": lambda draw: Link(),
    "narrow": lambda draw: Link(delay=draw(0, 0.1), transfer=draw(0.5, 1.1)),
    "far": lambda draw: Link(delay=draw(0.1, 0.7), transfer=draw(0, 0.3)),
    "busy": lambda draw: Link(work=draw(1, 2)),
    "near": lambda draw: Link(delay=draw(0, 0.1), transfer=draw(0, 0.2)),
}


class History:
    def __init__(self, kafka, number, random):
        """The number selects the kinds, so that consecutive histories have each combination."""
        self.kafka, self.random = kafka, random
        self.fault = FAULTS[number % len(FAULTS)]
        link_name = list(LINKS)[number % len(LINKS)]
        self.link = LINKS[link_name](lambda least, most: round(random.uniform(least, most), 2))
        self.cache = ("current", "lagging", "frozen")[number % 3]
        self.title = f"{self.fault.__name__.replace('_', ' ')}, {link_name} link, {self.cache} cache"
        # The fault hits `victim`, which makes `partner` unsafe to stop. `stale` has the old cache.
        self.victim, self.partner, self.stale = random.sample(kafka.brokers, 3)
        self.is_slow_at_first = random.random() < 0.7
        if link_name == "narrow" and random.random() < 0.7:
            kafka.enlarge()
        if self.is_slow_at_first:
            kafka.change(str(self.link), self.link.patch(kafka))

    def rest(self, least, most):
        time.sleep(self.random.uniform(least, most))

    def last(self, longer=0):
        """A fault lasts until a screen without it is wrong."""
        if self.kafka.states[-1].controller_lags:
            longer = max(longer, COMPARE_SECONDS)
        time.sleep(self.link.most_age() + longer)
        self.rest(2, 4)

    def run(self):
        kafka, random = self.kafka, self.random
        if not self.is_slow_at_first:
            kafka.change(str(self.link), self.link.patch(kafka))
        steps = [work(self) for work in random.sample(ROUTINE, 3)]
        for work in steps:
            next(work, None)
            self.rest(0, 2)
        if random.random() < 0.7:
            self.finish(steps)
        if self.cache != "current":
            fields = {"frozen": True} if self.cache == "frozen" else {"lag": random.randint(3, 20)}
            kafka.change(f"the cache of broker {self.stale} has {fields}", words.broker(self.stale, **fields))
            self.rest(0, 2)
        self.fault(self)
        self.finish(steps)
        if self.cache != "current":
            self.rest(0, 3)
            kafka.change("the cache is current", words.broker(self.stale, frozen=False, lag=0))

    def finish(self, steps):
        for _ in itertools.chain(*steps):
            self.rest(0, 2)

    def crash(self, broker):
        self.kafka.crash(broker)
        self.rest(2, 6)
        self.kafka.unregister(broker, up=False)

    def repair(self, *brokers):
        for broker in brokers:
            self.kafka.register(broker)
            self.rest(0.3, 2)
        self.kafka.catch_up()


# Routine work yields after each step. A fault may come between two steps.

def move(history):
    def start(key, part):
        spare = [broker for broker in kafka.brokers if broker not in part.replicas]
        if spare and random.random() < 0.2:
            new, old = random.choice(spare), random.choice(part.replicas)
            staying = [broker for broker in part.replicas if broker != old]
            return {"replicas": staying + [new, old], "adding": [new], "removing": [old]}

    def end(key, part):
        if part.adding:
            leaving = part.adding if is_cancelled else part.removing
            target = [broker for broker in part.replicas if broker not in leaving]
            return {"replicas": target, "isr": target, "adding": [], "removing": [], "epoch": part.epoch + 1,
                    "leader": part.leader if part.leader in target else target[0]}

    kafka, random = history.kafka, history.random
    is_cancelled = random.random() < 0.3
    yield kafka.change("moves start", edit=start)
    yield kafka.change("the moves are cancelled" if is_cancelled else "the moves end", edit=end)


def elect(history):
    yield history.kafka.change("leaders are elected", edit=lambda _, part: {"leader": part.isr[-1]})


def create(history):
    topic = random_topic(history.random, history.kafka.brokers)
    yield history.kafka.change("a topic is created", {"topics": {topic_name(N_TOPICS): topic}})


def delete(history):
    name = topic_name(history.random.randrange(N_TOPICS))
    partitions = dict.fromkeys(history.kafka.cluster.topics[name].partitions, {"adding": [], "removing": []})
    yield history.kafka.change(f"{name} is deleted", words.topic(name, deleted=True, partitions=partitions))


def move_controller(history):
    """On KRaft, Metadata names any broker."""
    broker = history.random.choice(history.kafka.brokers)
    yield history.kafka.change(f"Metadata names controller {broker}", {"controller": broker})


def no_fault(history):
    history.last()


def shrunk_isr(history):
    kafka, leader = history.kafka, history.partner
    last = max(key for key, part in partitions_of(kafka.cluster) if part.leader == leader)
    kafka.change(f"the ISR of {last} shrinks to {leader}",
                 edit=lambda key, _: key == last and {"isr": [leader]})
    history.last()
    history.repair()


def clean_restart(history):
    history.kafka.hand_over(history.victim)
    history.rest(0.1, 2)
    history.kafka.unregister(history.victim, up=False)
    history.kafka.disconnect(history.victim)
    history.last()
    history.repair(history.victim)


def crash(history):
    history.crash(history.victim)
    history.last()
    history.repair(history.victim)


def two_crashes(history):
    history.crash(history.victim)
    history.crash(history.partner)
    history.last()
    history.repair(history.victim, history.partner)


def paused_broker(history):
    history.kafka.pause(history.victim)
    history.rest(6, 9)
    history.kafka.unregister(history.victim, up=False)
    history.last()
    history.repair(history.victim)


def cut_off_broker(history):
    history.kafka.unregister(history.victim, cut_off=True)
    history.last()
    history.repair(history.victim)


def hung_controller(history):
    history.kafka.change("the controller hangs", {"controller_hangs": True})
    history.last(PROBE_SECONDS)
    history.kafka.change("the controller works", {"controller_hangs": False})


ROUTINE = (move, elect, create, delete, move_controller)
# The numbers of faults, links and caches must have no common divisor.
FAULTS = (no_fault, shrunk_isr, clean_restart, crash, two_crashes, paused_broker, cut_off_broker,
          hung_controller)
