# SPDX-License-Identifier: Apache-2.0
"""An application with a real consumer. It commits the offset after each record that it has processed."""

from contextlib import closing
from typing import NamedTuple

from java_clients import JavaConsumer, java
from librdkafka import LibrdkafkaConsumer

CLIENTS = {"Java": JavaConsumer, "librdkafka": LibrdkafkaConsumer}
SETTINGS = {"enable.auto.commit": "false", "session.timeout.ms": 120000, "max.poll.interval.ms": 1800000,
            "metadata.max.age.ms": 1800000}


class Delivery(NamedTuple):
    """The records that a reader gets with each auto.offset.reset."""
    earliest: set
    latest: set


class Commit(NamedTuple):
    offset: int
    metadata: str


class Reader:
    def __init__(self, group, topic, client, isolation):
        self.group, self.topic, self.client, self.isolation = group, topic, client, isolation
        self.gets_aborted = isolation == "read_uncommitted"
        self.member = None
        self.last_processed = {}  # by partition

    def consumer(self, policy):
        return CLIENTS[self.client]({**SETTINGS, "group.id": self.group, "auto.offset.reset": policy,
                                     "isolation.level": self.isolation})

    def read(self, consumer, how):
        numbers = consumer.read(self.topic.name, len(self.topic.partitions), how)
        return {self.topic.records[number] for number in numbers}

    def start(self, policy):
        """Joins the group, and returns what the member gets."""
        self.topic.story.append(f"the reader starts with {policy}")
        self.member = self.consumer(policy)
        return self.read(self.member, "subscribe")

    def process(self, records):
        self.topic.story.append(f"the reader processes {sorted(records)}")
        self.last_processed.update((record.partition, record) for record in sorted(records))
        self.commit()

    def commit(self):
        for record in self.last_processed.values():
            self.member.commit(self.topic.name, record.partition, record.offset + 1, f"after-{record.number}")

    def stop(self):
        if self.member:
            self.topic.story.append("the reader stops")
            self.member.close()
            self.member = None

    def gets(self, policy):
        """Reads from the group's commits to the end. It neither joins nor commits, so it can be repeated."""
        with closing(self.consumer(policy)) as consumer:
            return self.read(consumer, "assign")

    def delivery(self):
        got = Delivery(self.gets("earliest"), self.gets("latest"))
        self.topic.story.append(f"earliest gets {sorted(got.earliest)}, and latest {sorted(got.latest)}")
        return got

    def commits(self):
        return {partition: Commit(*commit) for partition, *commit in java("commits", self.group)}

    def anchored(self):
        """Returns the partitions on which the group has a commit inside the log."""
        return {partition for partition, commit in self.commits().items()
                if commit.offset >= self.topic.start(partition)}
