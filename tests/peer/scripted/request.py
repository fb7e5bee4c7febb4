# SPDX-License-Identifier: Apache-2.0
"""One request to a scripted broker: its line in FOLDER/requests, and the faults that hit it."""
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
    "reassignments": "ListPartitionReassignments",
    "configs": "DescribeConfigs for topics",
    "settings": "DescribeConfigs for brokers",
    "all-keys": "DescribeConfigs for only the broker's own settings",
    "alter-configs": "IncrementalAlterConfigs",
    "check-configs": "IncrementalAlterConfigs that only validates",
    "delete": "DeleteTopics",
    "validate": "CreatePartitions",
    "reassign": "AlterPartitionReassignments",
    "elect": "ElectLeaders",
    "unregister": "UnregisterBroker",
    "groups": "ListGroups. It omits a group that fails with 30, as Kafka does",
    "members": "DescribeGroups",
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
        self._hit_by = set()  # the keys of faults
        self.refresh()

    def refresh(self):
        self.cluster = self.store.cluster(self.broker)

    def log(self, *words):
        self.store.append("requests", self.broker, *words)

    def begin(self, name, *details, subjects=(None,), is_logged=True):
        """Names the request, and lets the faults of that name hit it. A request can have several names."""
        self.names.append(name)
        if is_logged:
            self.log(name, *details)
        is_refused = all(self.error(subject) for subject in subjects)
        self._suffer([name], executed=False, may_hold=name == "any" or not is_refused)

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
        """Returns the faults that hit this request, and counts each hit once."""
        hits = self.store.fault_hits
        faults = {}
        for key, fault in self.cluster.faults.items():
            if fault.request not in names or fault.broker not in (None, self.broker):
                continue
            has_hits_left = fault.times is None or hits[key] < fault.times
            if key not in self._hit_by and has_hits_left:
                self._hit_by.add(key)
                hits[key] += 1
            if key in self._hit_by:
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
