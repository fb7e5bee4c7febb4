# SPDX-License-Identifier: Apache-2.0
"""The generator: what has happened to one topic and its reader before the operator looks."""

import random
from collections import Counter

from reader import CLIENTS, Reader
from tap import wait
from topic import Topic, on

FUTURE = -0.9  # hours; Kafka 4 refuses more than one


class History:
    """The seed and the number decide all, so a history can run alone."""

    def __init__(self, seed, number, change):
        self.number, self.change = number, change
        self.random = random.Random(f"{seed}/{number}")
        self.story = []
        self.traits = set()
        self.checked = Counter()  # by rule
        self.broken = set()  # rules
        self.error = None  # why the history couldn't go on

    def check(self, rule, holds, evidence=""):
        self.checked[rule] += 1
        if not holds:
            self.broken.add(rule)
            self.story.append(f"BROKEN: {rule}. {evidence}")
        return holds

    def choose(self, *traits):
        trait = self.random.choice(traits)
        self.traits.add(trait)
        return trait

    def has(self, trait, chance):
        happens = self.random.random() < chance
        if happens:
            self.traits.add(trait)
        return happens

    def build(self):
        kind = self.choose(*self.change.kinds)
        self.topic = Topic(f"topic-{self.number}", kind, self.random.randint(1, 2), self.story)
        self.reader = Reader(f"reader-{self.number}", self.topic, self.choose(*CLIENTS),
                             self.choose("read_committed", "read_uncommitted"))
        self.write_old_records()
        self.run_reader("earliest", self.has("first run reads all", 0.25))
        self.reader.stop()
        if kind == "compacted":
            self.compact()
        elif self.has("later writes", 0.7):
            self.write(self.random.choice(self.topic.partitions), age_hours=1)
        if self.has("running reader", 0.25):
            self.run_reader(self.choose("earliest", "latest"), self.has("running reader keeps up", 0.6))
        self.disturb()
        # What kafops is judged by.
        self.before = self.reader.delivery()
        self.commits = self.reader.commits()
        self.anchored = self.reader.anchored()

    def write(self, partition, age_hours, may_abort=True):
        transaction = None
        if self.topic.kind == "transactional":
            transaction = "aborted" if may_abort and self.has("aborted records", 0.45) else "committed"
        self.topic.write(partition, self.random.randint(1, 5), age_hours, transaction)

    def write_old_records(self):
        for partition in self.topic.partitions:
            if partition > 0 and self.has("empty partition", 0.2):
                continue
            ages = [9, 7, 5]
            if self.topic.kind == "plain" and self.has("future timestamps", 0.15):
                ages.insert(self.random.randint(0, 3), FUTURE)
            for age in ages:
                self.write(partition, age, may_abort=(partition, age) != (0, 9))

    def run_reader(self, policy, reads_all):
        got = self.reader.start(policy)
        processed = []
        for partition in self.topic.partitions:
            records = sorted(on(partition, got))
            if reads_all or not records:
                processed += records
            elif partition == 0 or not self.has("partition left unread", 0.3):
                processed += records[:self.random.randint(1, len(records))]
        self.reader.process(processed)

    def compact(self):
        old = sorted(on(0, self.topic.records.values()))
        replaced = self.random.sample(old, len(old) * 2 // 3)
        self.topic.write(0, len(replaced), age_hours=3, replaces=replaced)
        self.write(0, age_hours=1)  # closes the segment
        newcomer = Reader(f"newcomer-{self.number}", self.topic, "Java", "read_committed")
        wait("compaction", lambda: newcomer.gets("earliest").isdisjoint(replaced))
        self.story.append(f"compaction removes {sorted(replaced)}")

    def disturb(self):
        topic = self.topic
        if self.has("added partition", 0.2):
            topic.add_partition()
            if self.has("records in the added partition", 0.7):
                self.write(topic.partitions[-1], self.random.choice([7, 1]))
        if topic.kind != "compacted" and self.has("trimmed log", 0.25):
            partition = self.random.choice(topic.partitions)
            topic.trim(partition, self.random.randint(0, topic.stable_end(partition)))
        if topic.kind == "transactional" and self.has("open transaction", 0.25):
            topic.write(0, self.random.randint(1, 3), age_hours=1, transaction="open")

    def due(self):
        """Returns all that the reader can still get, if the open transaction commits."""
        return self.before.earliest | self.topic.open

    def aborted_ahead(self):
        """Returns what only a reader with read_uncommitted would get."""
        other = Reader(self.reader.group, self.topic, "Java", "read_uncommitted")
        return {record for record in other.gets("earliest") if record.is_aborted}

    def deliver(self):
        """Lets the reader run after a change. The open transaction commits first."""
        self.reader.stop()
        if self.topic.open:
            self.story.append("the open transaction commits")
            self.topic.end_transaction("committed")
        return self.reader.delivery()
