# SPDX-License-Identifier: Apache-2.0
"""The preset of cluster.py: a healthy cluster in ZooKeeper mode, and the words that change it.

Broker 1 is the controller. Each topic has one partition on the brokers 1 and 2, with the offsets 10 to 100.
A deleted topic leaves Metadata, but stays queued and on disk. An election is refused.
"""
import time
from dataclasses import replace

from . import errors
from .state import (APIS, FROM_BROKER, FROM_CLUSTER, FROM_FILE, HIDDEN, KRAFT_APIS, OFFSETS_TOPIC, Broker,
                    Cluster, Follower, Group, Member, Partition, Setting, Topic, merge)
from .words import Words, broker, fault, group, partition, topic

RATE = "follower.replication.throttled.rate"
MIN_ISR = "min.insync.replicas"
ODD_NAME = 'a"b\\c\td\ne\x1b[31m$(f)\0'
BASIC_APIS = ("versions", "dirs", "reassignments", "configs", "delete", "validate")
GROUP_APIS = ("offsets", "commit", "commits", "members", "groups", "remove-offsets", "delete-groups",
              "delete-records")
MOVABLE_APIS = {"metadata": [0, 10], "elect": [0, 1], "reassign": [0, 1], "alter-configs": [0, 0]}
TOPIC_DEFAULTS = {"cleanup.policy": "delete", "leader.replication.throttled.replicas": "",
                  "max.message.bytes": "100", MIN_ISR: "1", "note": "", "retention.bytes": "-1",
                  "retention.ms": "604800000", "unclean.leader.election.enable": "false",
                  "min.cleanable.dirty.ratio": "0.5", "segment.bytes": "1000000",
                  "redpanda.remote.write": "false"}
FIRST = Partition(replicas=[1, 2], start=10, end=100, dated=[10, 99])
FURTHER = replace(FIRST, size=None)
LEADERLESS = replace(FURTHER, leader=-1, epoch=7, isr=[], last_leaders=[4])
ONLY_ON_4 = replace(LEADERLESS, replicas=[4], eligible=[4])
LOST_VOTER = Follower(lag=40, silent_ms=20000)


def start(names):
    topics = dict.fromkeys(names, Topic({0: FIRST}))
    topics[OFFSETS_TOPIC] = Topic({0: FURTHER}, listed=False)

    def reader(offset, member_name=None, listed=True):
        members = {}
        if member_name:
            members["m-1"] = Member(member_name, member_name, dict.fromkeys(names[:1], [0]))
        return Group(dict.fromkeys(names[:1], {0: offset}), members, coordinator=1, listed=listed)

    cluster = Cluster(
        brokers={1: Broker(), 2: Broker(), 3: Broker(listed=False, registered=False),
                 4: Broker(up=False, listed=False, registered=False, fenced=True, rack="old")},
        topics=topics,
        groups={"billing": reader(40), "audit": reader(100, "audit"), ODD_NAME: reader(5, ODD_NAME, False)},
        apis={name: APIS[name] for name in BASIC_APIS + KRAFT_APIS} | {"metadata": [0, 7]},
        topic_defaults={"segment.ms": "1"},
        ends_deletions=False)
    for patch in ({"quorum": {"observers": {4: Follower(silent_ms=20000)}}},
                  fault("elect", fail=errors.CLUSTER_AUTHORIZATION_FAILED),
                  fault("offsets", subject=OFFSETS_TOPIC, fail=errors.UNKNOWN_TOPIC_OR_PARTITION)):
        cluster = merge(cluster, patch)
    return cluster


def in_force(words, store):
    result = [] if "configurable" in words else ["strict-t1"]
    for word in words:
        if word == "shrunk" and "heals" in words and " dirs" in store.read("requests"):
            continue
        if word == "ended-move":
            word += f"={store.n_requests}"
        if word.startswith("written-"):
            word += f"={100 + int((time.monotonic() - store.started) ** 2 * 10)}"
        result.append(word)
    return result


def first_topic(cluster):
    return next(iter(cluster.topics))


def each_partition(**fields):
    return partition("*", "*", **fields)


def each_leaderless(cluster, **fields):
    return [partition(name, number, **fields) for name in cluster.topics
            for number, part in cluster.topics[name].partitions.items() if number > 0 and part.leader == -1]


def leaderless(cluster):
    offline = replace(LEADERLESS, replicas=[3, 4], offline=[3, 4])
    partitions = {1: replace(offline, eligible=[3]), 2: replace(offline, eligible=[3]), 3: offline}
    return [topic(name, partitions=partitions) for name in cluster.topics if name != "t0"]


def second_leads(cluster):
    return [partition(name, 0, leader=cluster.partition(name, 0).replicas[1]) for name in cluster.topics]


def ended_move(cluster, epoch):
    return [partition("*", 0, epoch=int(epoch)), partition("t0", 0, replicas=[1]),
            topic("t0", partitions={1: replace(FURTHER, replicas=[2, 1], isr=[1])})]


def grown(cluster, name, n_records, n_bytes):
    if name not in cluster.topics:
        return []
    part = cluster.partition(name, 0)
    return partition(name, 0, end=part.end + n_records, size=part.size + n_bytes)


def advertised(cluster, number, address):
    if int(number) in cluster.brokers:
        return broker(number, address=address, up=True, listed=True)
    return broker(number, address=address, registered=False)


def behind(cluster):
    sees = {"quorum": {"applied": 1}, "topics": {}}
    if "t0" in cluster.topics:
        sees["topics"]["t0"] = {"configs": {"retention.ms": None}}
    if "t1" in cluster.topics:
        sees["topics"]["t1"] = {"partitions": {0: {"isr": None}}}
    return broker(2, sees=sees)


def rates(own, shared):
    return [broker(1, settings={RATE: Setting(own, FROM_BROKER)}),
            {"broker_defaults": {RATE: Setting(shared, FROM_CLUSTER)}}]


def drifted(cluster):
    shared = {"num.io.threads": Setting("8"), "log.retention.ms": Setting("7200000", FROM_CLUSTER),
              "ssl.key.password": Setting("hunter2", FROM_FILE, sensitive=True),
              "sasl.jwks.url": Setting("https://kafka:hunter2@idp.example", FROM_FILE)}
    patches = [broker(number, settings={"broker.id": Setting(str(number), FROM_FILE),
                                        "log.dirs": Setting(f"/data/{number}", FROM_FILE)})
               for number in cluster.brokers]
    return patches + [{"settings": shared},
                      broker(2, settings={"num.io.threads": Setting("16", FROM_BROKER),
                                          "log.retention.ms": Setting("7200000", FROM_BROKER)}),
                      broker(3, settings={"replica.rate": Setting("5", FROM_BROKER),
                                          "plugin.token": Setting(HIDDEN, FROM_FILE)})]


def managed(cluster):
    shared = {"confluent.balancer.enable": Setting("true", FROM_FILE), MIN_ISR: Setting("1", FROM_FILE)}
    path = "/var/lib/kafka/data-0/kafka-log"
    patches = [broker(number, settings={"log.dirs": Setting(f"{path}{number}", FROM_FILE)})
               for number in cluster.brokers]
    return patches + [{"settings": shared}]


def inter_broker(cluster, number, address):
    return broker(number, settings={"inter.broker.listener.name": Setting("INNER"),
                                    "advertised.listeners": Setting(f"INNER2://:1, inner://{address}")})


def inner_tls(cluster):
    protocols = {"listener.security.protocol.map": Setting("INNER2:PLAINTEXT, INNER:SASL_SSL")}
    return [broker(number, settings=protocols) for number in cluster.brokers
            if "inter.broker.listener.name" in cluster.brokers[number].settings]


def all_commits(cluster, offset):
    return group("*", offsets={"*": None, first_topic(cluster): {0: offset}})


def like_billing(cluster, count):
    return {"groups": {f"tmp-{number}": cluster.groups["billing"] for number in range(count)}}


def hide_others(cluster):
    allowed = [fault("members", subject=name, fail=0) for name in cluster.groups]
    return allowed + [fault("members", fail=errors.GROUP_AUTHORIZATION_FAILED)]


def rival_reset(cluster):
    return fault("search", then=group("billing", offsets={first_topic(cluster): {0: 33}}))


def invalid_changes(cluster, name):
    return [fault(request, subject=name, fail=errors.INVALID_REQUEST, message="Not so.")
            for request in ("check-configs", "alter-configs")]


# A word whose comment begins with "..." also needs the word that it continues.
CLUSTER_WORDS = {
    "healthy": {},
    "kraft": {"kraft": True, "ends_deletions": True},
    "deleted": {"ends_deletions": True},
    # Topic ids, an empty broker 3, and changes of configs and replicas. Set it before kafops starts.
    "movable": [broker(3, listed=True, registered=True), {"apis": MOVABLE_APIS}],
    "kafka-3.7": {"apis": {"fetch": [0, 16]}},
    "kafka-4.4": {"apis": {"versions": [0, 5]}},  # ApiVersions checks the broker's id
    "other-cluster": {"id": "other"},
    r"other-cluster-(\d+)": lambda _, number: broker(number, sees={"id": "other"}),
    "redpanda": {"id": "redpanda.5f3a9c1e-77"},
    "odd-id": {"id": 'a"b|c\\d\ne'},
    "controller-2": {"controller": 2},
    "no-controller": {"names_controller": False},
    "deposed": fault("reassignments", broker=1, fail=errors.NOT_CONTROLLER),
    "no-ticks": {"quorum": {"ticks": False}},
    "new-epoch": {"quorum": {"epoch": 8}},
    "voter-lost": {"quorum": {"voters": {103: LOST_VOTER}}},
    "voter-observes": {"quorum": {"observers": {4: None, 103: Follower()}}},  # ...
    "minority": {"quorum": {"voters": {102: LOST_VOTER, 103: LOST_VOTER}, "writes": False}},
    "frozen": [{"quorum": {"writes": False}}, fault("quorum", hold=True), fault("reassignments", hold=True)],
    "tls=(.+)": lambda _, name: {"certificate": name},
    "oauth": {"apis": {"handshake": [0, 1], "authenticate": [0, 1]}},
    "one-login": {"login": {"once": True, "session_ms": 1500}},  # ...
    "quote-login": {"login": {"refusal": "decoded"}},  # ...
    "refuse-login": {"login": {"refusal": "token"}},  # ...
}

BROKER_WORDS = {
    r"at-(\d+)=(.+)": advertised,  # also for brokers that don't exist
    "crowd": lambda _: [broker(number, registered=False, leads_to=2) for number in range(10, 70)],
    r"down-(\d+)": lambda _, number: broker(number, listed=False),  # it still answers and leads
    r"(\d+)-leads-to-(\d+)": lambda _, number, other: broker(number, leads_to=int(other)),
    "behind-2": behind,  # it has applied only the first record, and knows no shrunk ISR or retention
    "fenced": broker(4, registered=True),
    "fenced-answers": broker(4, up=True),  # ...
    "fenced-fetches": {"quorum": {"observers": {4: Follower()}}},  # ...
    "fenced-replica": partition("t0", 0, replicas=[1, 2, 4], isr=[1, 2]),  # ...
    "fenced-only": partition("t1", 0, replicas=[4], isr=[4], offline=[4], leader=-1),  # ...
    # ... and broker 4 is the target of a move of a topic that Metadata omits
    "fenced-target": {"topics": {"hidden": Topic({0: replace(FURTHER, replicas=[4, 1], adding=[4])},
                                                 listed=False)}},
    "remote-dir": broker("*", log_dirs={"remote://bucket": "current"}),
    "dir-move": broker("*", log_dirs={"/e": "future"}),
}

PARTITION_WORDS = {
    "shrunk": partition("t1", 0, isr=[1]),
    "heals": {},  # ... only until FOLDER/requests has a request for the log dirs
    "worked": partition("*", 0, epoch=1),
    # t0 also has partition 1, as in a move that is no longer listed. The epochs rise with each request.
    r"ended-move=(\d+)": ended_move,
    "mixed-replicas": topic("t0", partitions={1: replace(FURTHER, replicas=[1])}),
    "second-leads": second_leads,
    "offline-(.+)": lambda _, name: topic(name, partitions={1: ONLY_ON_4}),
    "leaderless": leaderless,  # all topics but t0 also have three partitions on the dead brokers 3 and 4
    "leader-back": lambda cluster: each_leaderless(cluster, replicas=[3, 2], last_leaders=[2]),  # ...
    "no-last-leader": lambda cluster: each_leaderless(cluster, last_leaders=[]),  # ...
    "no-eligible": lambda cluster: each_leaderless(cluster, eligible=[]),  # ...
    "lack-eligible": lambda cluster: each_leaderless(cluster, isr=[4]) + [{"apis": {"eligible": None}}],
    # The log and the replicas grow, faster and faster.
    r"written-(.+)=(\d+)": lambda cluster, name, count: grown(cluster, name, int(count), 50 * int(count)),
    "appended-(.+)": lambda cluster, name: grown(cluster, name, 50, 0),
    "emptied": each_partition(start=100),
    "trimmed": each_partition(start=45),
    "end-withheld": each_partition(withholds_end=True),
    "future-record": each_partition(future_record=20),
    "undated": each_partition(dated=[]),
}

CONFIG_WORDS = {
    "configurable": [{"topic_defaults": {"*": None} | TOPIC_DEFAULTS},
                     topic("t1", configs={"secret": HIDDEN})],
    "plug-in": {"topic_defaults": {"sink.password": "", "s3.secret.key": "", "sink.partition.key": ""}},
    "strict-t1": topic("t1", configs={MIN_ISR: "2"}),  # holds unless the topics are configurable
    "few-replicas": topic("t0", configs={MIN_ISR: "3"}),
    "retention": topic("t0", configs={"retention.ms": "7200000"}),
    "throttled": topic("t2", configs={"leader.replication.throttled.replicas": "0:1"}),
    "tiered": [topic("t0", configs={"remote.storage.enable": "true"}),
               {"settings": {"remote.log.storage.system.enable": Setting("true")}}],
    "hidden-rate": rates(HIDDEN, HIDDEN),
    "rate": rates("5000", "777"),
    "drifted": drifted,  # the brokers' settings differ, and two of them contain a password
    "managed": managed,  # the log dirs of Strimzi, and Confluent's balancer
    "protocol-(.+)": lambda _, version: {"settings": {"inter.broker.protocol.version": Setting(version)}},
    r"inter-(\d+)=(.+)": inter_broker,
    "inner-tls": inner_tls,  # ...
}

GROUP_WORDS = {
    # Broker 1 coordinates two groups on the first topic. billing is at 40; audit has a member and no lag.
    "groups": [{"apis": {name: APIS[name] for name in GROUP_APIS}}, topic(OFFSETS_TOPIC, listed=True)],
    # All words below continue `groups`.
    "odd-group": group(ODD_NAME, listed=True),
    "invented": lambda cluster: group("*", members={"*": {
        "partitions": {first_topic(cluster): list(range(250000, -1, -1))}}}),
    "all-stopped": group("*", members={"*": None}),
    "caught-up": lambda cluster: all_commits(cluster, 100),
    "one-left": lambda cluster: all_commits(cluster, 99),
    "beyond-end": lambda cluster: all_commits(cluster, 9999),
    "no-commits": group("*", offsets={"*": None}),
    "hide-others": hide_others,
    "late-groups": lambda cluster: like_billing(cluster, 600),
    "many-groups": lambda cluster: like_billing(cluster, 50000),
    "quota": {"quota_ms": 300},  # a request that ignores the pause is logged as "early"
    "commit-6": {"apis": {"commit": [6, 6]}},
    "hide-offsets": topic(OFFSETS_TOPIC, listed=False),
    "loading": fault("groups", broker=1, fail=errors.COORDINATOR_LOAD_IN_PROGRESS),
    "offset-error": lambda cluster: fault("commits", subject=first_topic(cluster),
                                          fail=errors.UNSTABLE_OFFSET_COMMIT),
    "member-joins": fault("commit", fail=errors.UNKNOWN_MEMBER_ID),
    "commit-ignored": fault("commit", fail=0),
    "commit-hangs": fault("commit", executed=True, hold=True),
    "commit-lost": fault("commit", executed=True, drop=True),
    "offsets-hang": fault("offsets", hold=True),
    "offsets-lost": fault("offsets", drop=True),
    "search-hangs": fault("search", hold=True),
    "search-lost": fault("search", drop=True, times=1),
    "rival-reset": rival_reset,
}

FAULT_WORDS = {
    r"paused-(\d+)": lambda _, number: fault("any", broker=int(number), hold=True),
    r"slow-(\d+)=(.+)": lambda _, number, seconds: fault("any", broker=int(number), delay=float(seconds)),
    "dead": fault("any", drop=True),
    r"dead-(\d+)": lambda _, number: fault("any", broker=int(number), drop=True),
    "empty-cache": [broker("*", listed=False), topic("*", listed=False), {"names_controller": False}],
    "zookeeper-down": fault("configs", hold=True),
    "long-queue": fault("reassignments", delay=86400),
    "delete-hangs": fault("delete", hold=True),
    "delete-times-out": fault("delete", fail=errors.REQUEST_TIMED_OUT),
    "deletion-disabled": fault("delete", fail=errors.TOPIC_DELETION_DISABLED),
    "unregister-lost": fault("unregister", executed=True, drop=True),
    "growth-ignored": fault("validate", fail=0),
    "alter-hangs": fault("alter-configs", executed=True, hold=True),
    "alter-lost": fault("alter-configs", executed=True, drop=True),
    "invalid-(.+)": invalid_changes,
    "lack-cluster": {"apis": {"cluster": [0, 1]}},  # that version lists no fenced broker
    "lack-alter": {"apis": {"alter-configs": None}},
    "lack-remove": {"apis": {"remove-offsets": None}},
    "lack-(metadata|dirs|reassignments|configs)": lambda _, name: {"apis": {name: None}},
    "forbid-(metadata|configs)": lambda _, name: fault(name, fail=errors.TOPIC_AUTHORIZATION_FAILED),
    "forbid-(dirs|reassignments|settings|quorum|unregister)":
        lambda _, name: fault(name, fail=errors.CLUSTER_AUTHORIZATION_FAILED),
    "forbid-groups": [fault(name, fail=errors.GROUP_AUTHORIZATION_FAILED) for name in ("groups", "members")],
    "forbid-members": [fault(name, fail=errors.GROUP_AUTHORIZATION_FAILED)
                       for name in ("members", "commits")],
    # The login may not describe this topic or broker.
    "forbid-(.+)": lambda _, name: [fault(request, subject=name, fail=errors.TOPIC_AUTHORIZATION_FAILED)
                                    for request in ("configs", "settings", "eligible")],
}

WORDS = Words(CLUSTER_WORDS | BROKER_WORDS | PARTITION_WORDS | CONFIG_WORDS | GROUP_WORDS | FAULT_WORDS,
              in_force)
