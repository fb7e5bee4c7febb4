# SPDX-License-Identifier: Apache-2.0
"""The preset of offline.py: an incident, and the words that change it.

Broker 1 is dead, and broker 4 is the controller. orders-0 has the replicas 1,2,3 and no leader. The logs
of 2 and 3 end at 100 and 200, and the group billing is at 250. solo-0 is only on broker 1. pay-0 is online,
and producer 77 has had a transaction open from offset 101 for an hour. The topic logs makes broker 4 the
emptiest.
"""
from dataclasses import replace

from . import errors
from .state import (APIS, OFFSETS_TOPIC, Broker, Cluster, Group, Log, Member, Partition, Producer, Setting,
                    Topic, Transaction, merge)
from .words import Words, broker, fault, group, partition, topic

STATE_TOPIC = "__transaction_state"
OFFERED = ("fetch", "offsets", "commit", "commits", "members", "groups", "abort", "acls", "configs", "dirs",
           "elect", "reassign", "reassignments", "producers", "transactions", "list-transactions", "quorum",
           "unregister")
LOGS = {number: Log(end, epoch=2, watermark=50) for number, end in {1: 300, 2: 100, 3: 200, 4: 0}.items()}
ONLY_ON_1 = dict.fromkeys(LOGS, Log(0, epoch=-1, watermark=50)) | {1: LOGS[1]}


def offline(replicas, logs):
    return Partition(replicas, isr=replicas[:1], leader=-1, epoch=3, size=None, end=116, dated=[], logs=logs)


def online(leader):
    return replace(offline([leader], LOGS), leader=leader)


def topic_of(*partitions):
    return Topic(dict(enumerate(partitions)))


ORDERS = offline([1, 2, 3], LOGS)
OPEN_TRANSACTION = {77: Producer(start=101, epoch=4, coordinator_epoch=9, idle_seconds=3600)}
CLUSTER = Cluster(
    controller=4,
    brokers={1: Broker(up=False), 2: Broker(), 3: Broker(), 4: Broker()},
    topics={"orders": topic_of(ORDERS), "solo": topic_of(offline([1], ONLY_ON_1)),
            "pay": topic_of(replace(online(2), producers=OPEN_TRANSACTION)),
            "logs": topic_of(online(2), online(3)),
            OFFSETS_TOPIC: topic_of(online(4)), STATE_TOPIC: topic_of(online(3), online(4))},
    groups={"billing": Group({"orders": {0: 250}})},
    apis={name: APIS[name] for name in OFFERED} | {"metadata": [0, 7]},
    settings={"min.insync.replicas": Setting("1"), "transaction.max.timeout.ms": Setting("900000"),
              "log.cleanup.policy": Setting("delete"), "unclean.leader.election.enable": Setting("false"),
              "remote.log.storage.system.enable": Setting("false")},
    ends_moves=False,
    transactional_prefixes=["pay-"])

# These words count only at the start, and then hold for good.
START_WORDS = {
    "many": {"topics": {f"t{number}": topic_of(*[ORDERS] * 100) for number in range(50)}},
    "offsets-offline": {"topics": {OFFSETS_TOPIC: topic_of(ORDERS)}},
    "pairs": {"topics": {"pairs": topic_of(*[offline([1, 5], ONLY_ON_1)] * 3)}},
    "uncommitted": topic("orders", partitions={1: online(2)}),
    "moving": partition("orders", 0, replicas=[1, 2, 3, 4], adding=[4]),
}


def start(words):
    cluster = merge(CLUSTER, fault("tails", drop=True))
    return Words(START_WORDS).apply(cluster, [word for word in words if word in START_WORDS])


def in_force(words, store):
    """after-N:WORD means WORD from the Nth change on. hold-N holds the answer to the Nth change."""
    result = []
    for word in words:
        if word.startswith("after-"):
            number, word = word.removeprefix("after-").split(":")
            if store.n_changes < int(number):
                continue
        if word.startswith("hold-"):
            if store.n_changes != int(word.removeprefix("hold-")):
                continue
            word = "hold"
        if word == "busy":
            word += f"={store.n_requests}"
        if word not in START_WORDS:
            result.append(word)
    return result


def each_leaderless(cluster, **fields):
    return [topic(name, partitions={number: fields for number, part in entry.partitions.items()
                                    if part.leader == -1}) for name, entry in cluster.topics.items()]


def log_of(number, **fields):
    return partition("orders", "*", logs={number: fields})


def setting(key, value):
    return {"settings": {key: Setting(value)}}


def known_transaction(number):
    """The coordinator knows producer 77 in this partition of pay."""
    return {"transactions": {"pay-1": Transaction(4, producer=77, epoch=4, partitions={"pay": [number]})}}


def odd_group(cluster):
    odd = cluster.groups.get("--execute", cluster.groups["billing"])
    return {"groups": {"billing": None, "--execute": odd}}


WORDS = Words({
    # Broker 1 runs, and leads the partitions without a leader.
    "back-1": lambda cluster: [broker(1, up=True)] + each_leaderless(cluster, leader=1),
    # Broker 1 runs with logs that end at 300, but isn't in the ISR.
    "stale-1": lambda cluster: [broker(1, up=True)] + each_leaderless(cluster, isr=[]),
    "down-3": broker(3, up=False),
    "cordoned-1": [{"kraft": True}, broker(1, cordoned=True)],
    r"silent-(\d+)": lambda _, number: fault("replica-ends", broker=int(number), hold=True),
    r"late-sizes-(\d+)": lambda _, number: fault("dirs", broker=int(number), hold=True),

    r"busy=(\d+)": lambda _, count: partition("*", "*", end=116 + int(count)),  # a record for each request
    "grown": partition("*", "*", end=400),
    "old-epoch": log_of(2, end=300, epoch=1),
    "watermark": log_of(2, watermark=300),  # with old-epoch
    "no-batch-3": log_of(3, has_batch=False),
    "remote-3": log_of(3, remote=True),
    "remote-down": fault("fetch", broker=3, fail=errors.UNKNOWN_SERVER_ERROR),  # with remote-3
    "small-answers": {"batches_per_fetch": 1},

    "compacted": setting("log.cleanup.policy", "compact"),
    "unclean": setting("unclean.leader.election.enable", "true"),
    "tiered": [setting("remote.log.storage.system.enable", "true"),
               topic("*", configs={"remote.storage.enable": "true"})],
    "late-configs": fault("configs", fail=errors.UNKNOWN_TOPIC_OR_PARTITION),

    "odd-group": odd_group,  # billing has the name --execute
    r"commit=(\d+)": lambda _, offset: group("*", offsets={"orders": {0: int(offset)}}),
    "member": group("*", members={"m1": Member()}),
    "no-group": group("*", listed=False),

    "listed": known_transaction(1),
    "listed-here": known_transaction(0),
    "no-start": {"transactions": {"*": {"started_ms": -1}}},
    "starts-2100": {"transactions": {"*": {"started_ms": 4102444800000}}},
    "young": partition("pay", 0, producers={"*": {"idle_seconds": 1}}),
    "ends-meanwhile": fault("list-transactions", then=partition("pay", 0, producers={77: None})),
    "no-state-topic": {"topics": {STATE_TOPIC: None}},
    "coordinator-down": partition(STATE_TOPIC, 1, leader=-1),
    "loading": fault("transactions", broker=3, fail=errors.COORDINATOR_LOAD_IN_PROGRESS),
    "hidden-id": fault("transactions", subject="pay-*", fail=errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED),
    "kafka-2.8": {"apis": {"transactions": None, "list-transactions": None}},

    "forbid-(configs|fetch|producers)": lambda _, name: fault(name, fail=errors.TOPIC_AUTHORIZATION_FAILED),
    "forbid-acls": fault("acls", fail=errors.CLUSTER_AUTHORIZATION_FAILED),
    "forbid-order": fault("reassign", fail=errors.CLUSTER_AUTHORIZATION_FAILED),
    "refuse-once": fault("reassign", fail=errors.NOT_CONTROLLER, times=1),
    "lose-order": fault("reassign", hold=True, drop=True),
    "lose-elect": fault("elect", hold=True, drop=True),
    "hold": fault("change", executed=True, hold=True),
}, in_force)
