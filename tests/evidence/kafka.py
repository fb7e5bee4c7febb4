# SPDX-License-Identifier: Apache-2.0
"""Changes the scripted cluster as a controller would, and keeps each true state with its time."""

import time
from functools import cached_property

from scripted import server, store, words
from scripted.state import Broker, Cluster, Fault, Partition, Setting, Topic

MIN_ISR = "min.insync.replicas"
N_TOPICS = 60  # more than a screen shows
N_LONG_NAMES = 150  # the cheapest way to more than 50 kB of Metadata, which kafops polls more rarely


class Store(store.Store):
    """The history runs in the brokers' process, so they share no files."""

    def read(self, name):
        return ""

    def append(self, name, *words):
        pass


class State:
    """A crashed or paused broker is still listed, until its session ends."""

    def __init__(self, cluster):
        self.cluster = cluster
        self.since = time.time()
        self.until = float("inf")
        brokers, faults = cluster.brokers, cluster.faults.values()
        self.paused = {fault.broker for fault in faults if fault.hold}
        self.down = {fault.broker for fault in faults if fault.drop}
        self.down |= {number for number in brokers if not cluster.is_up(number)}
        self.silent = self.down | self.paused
        if cluster.controller_hangs and not cluster.kraft:
            self.silent.add(cluster.controller)
        self.has_old_cache = any(broker.lag or broker.frozen for broker in brokers.values())
        own = brokers[cluster.controller]
        self.controller_lags = not cluster.kraft and bool(own.lag or own.frozen)
        is_controller_lost = not cluster.kraft and cluster.controller in self.silent
        self.lacks_controller = cluster.controller_hangs or is_controller_lost

    @cached_property
    def partitions(self):
        """Each partition's key, the replicas that should be in sync, those that are, and its min ISR."""
        return [(key, set(part.replicas) - set(part.adding), set(part.isr) - self.down,
                 int(self.cluster.topics[key[0]].configs[MIN_ISR]))
                for key, part in partitions_of(self.cluster)]

    @cached_property
    def outages(self):
        return {"offline": {key for key, _, isr, _ in self.partitions if not isr},
                "under-min-isr": {key for key, _, isr, least in self.partitions if len(isr) < least},
                "under-replicated": {key for key, replicas, isr, _ in self.partitions if replicas - isr}}

    @cached_property
    def out_of_sync(self):
        return {broker for _, replicas, isr, _ in self.partitions for broker in replicas - isr}

    @cached_property
    def needed(self):
        return {broker for _, _, isr, least in self.partitions if len(isr) <= least for broker in isr}

    @cached_property
    def moving(self):
        return {key for key, part in partitions_of(self.cluster) if part.adding}

    def is_healthy(self):
        """Kafka itself needs the session's time to notice a pause."""
        return not (self.down or self.out_of_sync or self.cluster.controller_hangs)

    def is_calm(self):
        """Nothing justifies an alarm or a doubt. Each single broker is safe to stop."""
        return self.is_healthy() and not self.paused and not self.has_old_cache

    def is_safe(self, broker):
        return broker not in self.needed and not self.cluster.controller_hangs

    def has_no_move(self):
        return not self.moving


def partitions_of(cluster):
    return [((name, number), part) for name, topic in cluster.topics.items() if not topic.deleted
            for number, part in topic.partitions.items()]


def topic_name(number):
    return f"payments-fraud-detection-{number:02}-prod-changelog"


def random_topic(random, brokers):
    factor = random.choice([2, 3, 3])
    layout = [random.sample(brokers, factor) for _ in range(random.randint(1, 6))]
    partitions = [Partition(replicas=ids, isr=ids, leader=ids[0]) for ids in layout]
    return Topic(dict(enumerate(partitions)), {MIN_ISR: str(factor - 1)})


class Kafka:
    def __init__(self, folder, is_kraft, random):
        first = random.choice([1, 1001])
        self.brokers = list(range(first, first + random.choice([3, 4, 4, 6])))
        settings = {MIN_ISR: Setting("1"), "inter.broker.protocol.version": Setting("2.8")}
        self.cluster = Cluster(
            kraft=is_kraft, controller=random.choice(self.brokers), settings=settings,
            brokers=dict.fromkeys(self.brokers, Broker()),
            topics={topic_name(number): random_topic(random, self.brokers) for number in range(N_TOPICS)},
            topic_defaults={"unclean.leader.election.enable": "false"})
        self.store = Store(folder, self.cluster, words.Words({}))
        self.servers = []
        self.states = [State(self.cluster)]
        self.story = []

    def enlarge(self):
        ids = self.brokers[:3]
        topic = Topic({0: Partition(replicas=ids, isr=ids, leader=ids[0])}, {MIN_ISR: "1"})
        names = [f"payloads-{number}".ljust(240, "x") for number in range(N_LONG_NAMES)]
        self.change("the cluster is large", {"topics": dict.fromkeys(names, topic)})

    def metadata_bytes(self):
        return sum(26 + len(name) + 40 * len(topic.partitions) for name, topic in self.cluster.topics.items())

    def new_addresses(self):
        """Each watcher has its own link."""
        self.servers.append(server.Server(self.store))
        with self.store.lock:
            return [f"{server.HOST}:{self.servers[-1].port_of(broker)}" for broker in self.brokers]

    def between(self, begin, end):
        return [state for state in self.states if state.since <= end and begin <= state.until]

    def change(self, text, patch=None, edit=None):
        """edit(key, partition) returns the fields that change, if any."""
        topics = {}
        for (name, number), part in partitions_of(self.cluster) if edit else ():
            if fields := edit((name, number), part):
                if fields.get("leader", part.leader) != part.leader:
                    fields["epoch"] = part.epoch + 1
                topics.setdefault(name, {"partitions": {}})["partitions"][number] = fields
        with self.store.lock:
            self.store.cluster()  # the state that a frozen cache keeps
            self.store.change({"topics": topics} | (patch or {}))
            self.cluster = self.store.cluster()
            state = State(self.cluster)
        self.states[-1].until = state.since
        self.states.append(state)
        self.story.append((state.since, text))

    def disconnect(self, broker):
        for each in self.servers:
            each.disconnect(broker)

    def crash(self, broker):
        self.change(f"broker {broker} crashes", {"faults": {broker: Fault(broker=broker, drop=True)}})
        self.disconnect(broker)

    def pause(self, broker):
        self.change(f"broker {broker} is paused", {"faults": {broker: Fault(broker=broker, hold=True)}})

    def hand_over(self, broker):
        self.change(f"broker {broker} shuts down", edit=lambda _, part: without(part, broker))

    def unregister(self, broker, **fields):
        def edit(_, part):
            if broker in part.replicas:
                return without(part, broker) | {"offline": part.offline + [broker]}

        text, patch = f"broker {broker} is unregistered: {fields}", words.broker(broker, **fields)
        if broker == self.cluster.controller:
            self.states[-1].lacks_controller |= not self.cluster.kraft  # until the election
            patch["controller"] = min(set(self.brokers) - self.states[-1].down - {broker})
            text += f", and {patch['controller']} becomes the controller"
        self.change(text, patch, edit)

    def register(self, broker):
        def edit(_, part):
            fields = {"offline": [other for other in part.offline if other != broker]}
            if part.isr == [broker]:
                fields["leader"] = broker
            return fields

        patch = words.broker(broker, up=True, cut_off=False) | {"faults": {broker: None}}
        self.change(f"broker {broker} is back", patch, edit)

    def catch_up(self):
        def edit(_, part):
            missing = [broker for broker in part.replicas if broker not in part.isr + part.adding]
            return {"isr": part.isr + missing}

        self.change("all replicas are in sync", edit=edit)


def without(part, broker):
    """The last replica stays in the ISR."""
    if broker not in part.isr:
        return {}
    isr = [other for other in part.isr if other != broker]
    if not isr:
        return {"leader": -1}
    return {"isr": isr, "leader": part.leader if part.leader in isr else isr[0], "epoch": part.epoch + 1}
