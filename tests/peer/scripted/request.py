# SPDX-License-Identifier: Apache-2.0
"""One request to a scripted broker: its line in FOLDER/requests, and the faults that hit it."""
import time
from dataclasses import replace

from kafka_wire import (array, compact_array, compact_text, pack, take, take_compact_text, take_count,
                        take_text, text)

# The names for a fault's `request`, and for the lines of FOLDER/requests.
REQUESTS = {
    "any": "each request, before it is logged",
    "change": "a request that has changed a partition or a commit, with `executed`",
    "versions": "ApiVersions, which isn't logged",
    "check-id": "ApiVersions 5",
    "metadata": "Metadata. It omits a topic that fails with 29, as Kafka does",
    "tails": "librdkafka's Metadata, which is always refused",
    "cluster": "DescribeCluster",
    "quorum": "DescribeQuorum",
    "eligible": "DescribeTopicPartitions",
    "dirs": "DescribeLogDirs. With 31, it lists no log dir, as Kafka does",
    "sizes": "DescribeLogDirs for some replicas",
    "reassignments": "ListPartitionReassignments",
    "configs": "DescribeConfigs for topics",
    "settings": "DescribeConfigs for brokers",
    "all-keys": "DescribeConfigs for only the broker's own settings",
    "alter-configs": "IncrementalAlterConfigs",
    "check-configs": "IncrementalAlterConfigs that only validates",
    "delete": "DeleteTopics",
    "delete-records": "DeleteRecords",
    "delete-groups": "DeleteGroups",
    "validate": "CreatePartitions",
    "reassign": "AlterPartitionReassignments",
    "elect": "ElectLeaders",
    "unregister": "UnregisterBroker",
    "groups": "ListGroups. It omits a group that fails with 30, as Kafka does",
    "members": "DescribeGroups, ConsumerGroupDescribe, ShareGroupDescribe and StreamsGroupDescribe",
    "share-offsets": "DescribeShareGroupOffsets",
    "commits": "OffsetFetch",
    "commit": "OffsetCommit",
    "remove-offsets": "OffsetDelete",
    "offsets": "ListOffsets",
    "search": "ListOffsets by time",
    "replica-ends": "ListOffsets for a replica's own log",
    "fetch": "Fetch",
    "producers": "DescribeProducers",
    "acls": "DescribeAcls",
    "list-transactions": "ListTransactions",
    "transactions": "DescribeTransactions",
    "abort": "WriteTxnMarkers",
}
HOLD_SECONDS = 0.02  # between two looks at the faults
BLOCKED_SECONDS = 0.2
FROM_CACHE = ("versions", "check-id", "metadata", "cluster", "eligible")
FOR_CONTROLLER = ("reassignments", "reassign", "elect", "delete")
FOR_ZOOKEEPER = ("configs", "alter-configs", "check-configs", "validate")
FORWARDED = (*FOR_CONTROLLER, "quorum", "unregister", "alter-configs", "check-configs", "validate")  # KRaft
IO_THREADS = 8  # num.io.threads


class Dropped(Exception):
    """The broker closes the connection."""


class Request:
    """`cluster` is the state for the answer. It changes only when the request waits or changes it."""

    def __init__(self, store, connection, version, body):
        self.store = store
        self.connection = connection
        self.broker = connection.broker
        self.version = version
        self.body = body
        self.names = []
        self._is_hit = {}  # by the key of each fault that has counted this request
        self.refresh()

    def refresh(self):
        self.cluster = self.store.cluster(self.broker)
        self.applied = self.store.applied

    def log(self, *words):
        self.store.append("requests", self.broker, *words)

    def begin(self, name, *details, subjects=(None,), is_logged=True):
        """Names the request, and lets the faults of that name hit it. A request can have several names."""
        self.names.append(name)
        if self.cluster.leaps:
            self.store.clock.follow(name, self.connection)
        if is_logged:
            self.log(name, *details)
        is_refused = all(self.error(subject) for subject in subjects)
        self._suffer([name], executed=False, may_hold=name == "any" or not is_refused)
        if not self.cluster.runs(self.broker):
            return
        if not self.error():
            self._wait_for_others(name)
        if self._is_from_cache(name):
            self._use_cache()

    def _is_from_cache(self, name):
        if name == "configs":
            return self.cluster.kraft
        if name == "reassignments":  # a controller without ZooKeeper doesn't learn of its successor
            return self.cluster.brokers[self.broker].cut_off
        return name in FROM_CACHE

    def _use_cache(self):
        image = self.store.caches.old_image(self.broker)
        if image:
            old = image.cluster
            self.applied = image.applied
            self.cluster = replace(self.cluster, brokers=old.brokers, topics=old.topics,
                                   finalized=old.finalized,
                                   controller=old.controller, names_controller=old.names_controller)

    def _wait_for_others(self, name):
        """A request for ZooKeeper keeps its thread, also after the client has left."""
        n_threads = int(name in FOR_ZOOKEEPER and not self.cluster.kraft)
        while self._is_blocked(name):
            self.store.blocked_threads[self.broker] += n_threads
            self._sleep(BLOCKED_SECONDS)
            self.store.blocked_threads[self.broker] -= n_threads
            if not self.cluster.runs(self.broker):
                raise Dropped

    def wait_while(self, is_waiting, most_seconds=None):
        """For a request that the broker passes on. is_waiting(cluster) gets each newer state."""
        begun = time.monotonic()
        while is_waiting(self.cluster):
            if most_seconds is not None and time.monotonic() - begun >= most_seconds:
                return
            self._sleep(HOLD_SECONDS)
            if not self.cluster.runs(self.broker):
                raise Dropped

    def _is_blocked(self, name):
        cluster = self.cluster
        is_cut_off = cluster.brokers[self.broker].cut_off
        if cluster.kraft:
            return name in FORWARDED and (is_cut_off or cluster.controller_hangs)
        if name == "any":
            return self.store.blocked_threads[self.broker] >= IO_THREADS
        if name in FOR_CONTROLLER:
            return cluster.controller_hangs and self.broker == cluster.controller
        return name in FOR_ZOOKEEPER and is_cut_off

    def end(self):
        self._suffer(self.names, executed=True, may_hold=True)

    def change(self, patch):
        self.store.change(patch)
        self.refresh()

    def log_change(self, *words):
        self.log("change", *words)
        self.names.append("change")
        self.store.n_changes += 1
        self.refresh()

    def failure(self, subject=None):
        """Returns the fault that makes this subject fail, or None. A fault that names it comes first."""
        general = None
        for fault in self._faults(self.names).values():
            if fault.fail is None:
                continue
            if fault.subject is None:
                general = general or fault
            elif subject is not None and matches(fault.subject, subject):
                return fault
        return general

    def error(self, subject=None, otherwise=0):
        fault = self.failure(subject)
        return fault.fail if fault else otherwise

    def _faults(self, names):
        """Returns the faults that hit this request, and counts the request once for each."""
        counts = self.store.fault_counts
        faults = {}
        for key, fault in self.cluster.faults.items():
            if fault.request not in names or fault.broker not in (None, self.broker):
                continue
            if key not in self._is_hit:
                n_hits = counts[key] - fault.after
                self._is_hit[key] = n_hits >= 0 and (fault.times is None or n_hits < fault.times)
                counts[key] += 1
            if self._is_hit[key]:
                faults[key] = fault
        return faults

    def _suffer(self, names, executed, may_hold):
        for key, fault in self._faults(names).items():
            if fault.executed != executed:
                continue
            if fault.then:
                self.change(fault.then)
            if fault.hold and fault.drop:
                self.log("lost")
            if fault.delay:
                self._sleep(fault.delay)
            while fault.hold and may_hold and self.cluster.faults.get(key) == fault:
                self._sleep(HOLD_SECONDS)
            if fault.drop:
                raise Dropped

    def _sleep(self, seconds):
        self.store.sleep(seconds)
        self.refresh()

    def for_partitions(self, answer):
        """Reads and answers an array of topics. answer(topic, number) does the rest of each partition."""
        topics = []
        for _ in range(take(self.body, "i")):
            name = take_text(self.body)
            partitions = []
            for _ in range(take(self.body, "i")):
                number = take(self.body, "i")
                partitions.append(pack("i", number) + answer(name, number))
            topics.append(text(name) + array(partitions))
        return array(topics)

    def for_compact_partitions(self, answer):
        topics = []
        for _ in range(take_count(self.body)):
            name = take_compact_text(self.body)
            partitions = []
            for _ in range(take_count(self.body)):
                number = take(self.body, "i")
                partitions.append(pack("i", number) + answer(name, number) + b"\0")
            self.body.read(1)
            topics.append(compact_text(name) + compact_array(partitions) + b"\0")
        return compact_array(topics)


def matches(pattern, subject):
    if pattern.endswith("*"):
        return subject.startswith(pattern[:-1])
    return subject == pattern
