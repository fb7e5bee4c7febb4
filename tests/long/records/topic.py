# SPDX-License-Identifier: Apache-2.0
"""A topic on the real broker, and the list of all records that were written to it."""

import itertools
import os
import time
from typing import NamedTuple

from java_clients import java, pairs
from tap import wait

HOUR_MS = 3600000
BEGUN_MS = int(time.time()) * 1000
# Kafka compares segment.ms with timestamps, so newer records start a new segment.
CONFIG = {"segment.ms": HOUR_MS // 2}
COMPACTED = {"cleanup.policy": "compact", "min.cleanable.dirty.ratio": 0}
IS_TIERED = bool(os.environ.get("RECORDS_TIERED"))  # all topics but the compacted ones
DELETED = {"remote.storage.enable": "true", "local.retention.ms": 1000} if IS_TIERED else {}


class Record(NamedTuple):
    partition: int
    offset: int
    number: int  # its value
    timestamp: int
    is_aborted: bool

    def __repr__(self):
        return f"{self.partition}@{self.offset}"


def hours_ago(hours):
    return BEGUN_MS - int(hours * HOUR_MS)


def on(partition, records):
    return {record for record in records if record.partition == partition}


class Topic:
    def __init__(self, name, kind, n_partitions, story, replicas=(1,), overrides=None):
        self.name, self.kind, self.story = name, kind, story
        self.records = {}  # by number
        self.numbers = itertools.count(1000)
        self.open = set()  # the records of the open transaction
        config = CONFIG | (COMPACTED if kind == "compacted" else DELETED) | (overrides or {})
        java("create", name, n_partitions, ",".join(map(str, replicas)), *pairs(config))
        self.await_partitions(n_partitions)

    def await_partitions(self, count):
        self.partitions = range(count)
        wait("the leaders", lambda: all(self.start(partition) >= 0 for partition in self.partitions))

    def start(self, partition):
        return java("start", self.name, partition)

    def stable_end(self, partition):
        return java("stable-end", self.name, partition)

    def write(self, partition, count, age_hours, transaction=None, replaces=()):
        """`transaction` is committed, aborted or open. A key is the record's number, or a replaced one's."""
        numbers = [next(self.numbers) for _ in range(count)]
        keys = [record.number for record in replaces] or numbers
        timestamp = hours_ago(age_hours)
        if transaction:
            java("begin", self.name)
        offsets = java("write", self.name, partition,
                       *(f"{timestamp},{key},{number}" for key, number in zip(keys, numbers)))
        written = [Record(partition, offset, number, timestamp, transaction == "aborted")
                   for offset, number in zip(offsets, numbers)]
        self.records.update(zip(numbers, written))
        self.story.append(f"write {written}, {age_hours} h old, {transaction or 'no'} transaction")
        if transaction:
            self.open = set(written)
        if transaction in ("committed", "aborted"):
            self.end_transaction(transaction)
        return set(written)

    def end_transaction(self, outcome):
        last = max(self.open)
        java("end", self.name, outcome)
        wait("the marker", lambda: self.stable_end(last.partition) > last.offset + 1)
        self.open = set()

    def trim(self, partition, start):
        self.story.append(f"delete the records before {partition}@{start}")
        java("trim", self.name, partition, start)

    def add_partition(self):
        total = len(self.partitions) + 1
        self.story.append(f"add partition {total - 1}")
        java("grow", self.name, total)
        self.await_partitions(total)


def await_retention(name, replicas=(1,)):
    """Returns when a whole retention check has run. Expired records in a new topic show each check."""
    # If the broker compacts by default, its cleaner would delete them, without a retention check.
    clock = Topic(name, "plain", 1, [], replicas, {"cleanup.policy": "delete"})
    for offset in range(3):
        clock.write(0, 1, age_hours=1000)
        wait("a retention check", lambda: clock.start(0) > offset)
