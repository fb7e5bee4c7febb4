# SPDX-License-Identifier: Apache-2.0
"""Changes of a topic that can cost its reader records: a shorter retention, and more partitions."""

import re

from program import confirm, follow, kafops, preview_of
from topic import IS_TIERED, await_retention, hours_ago

CONSENT = "--accept-data-loss"
EXIT_REFUSED = 3


def announced_losses(history, preview):
    """Returns how many records the reader misses at most, with earliest and with latest."""
    group = history.reader.group
    for reader in preview.items[0].get("readers") or []:
        if reader["group"] == group:
            return reader["lost_at_most"], reader["missed_at_most"]
    # Earlier releases have one number, and only in the text.
    match = re.search(rf"{group} \(up to (\d+)\)", preview.text)
    count = int(match[1]) if match else 0
    return count, count


def stored(topic):
    starts = [topic.start(partition) for partition in topic.partitions]
    return {record for record in topic.records.values() if record.offset >= starts[record.partition]}


class Retention:
    """Lowers a limit, perhaps follows the advice, and lets the reader run after Kafka has deleted."""

    def __init__(self, history, setting):
        topic = history.topic
        due, present = history.due(), stored(topic)
        was_running = history.reader.member is not None
        self.preview = preview_of(history, "configs", "--topic", topic.name, "--add-config", setting)
        self.announced = announced_losses(history, self.preview)
        needs_consent = CONSENT in self.preview.confirmation()
        if needs_consent:
            self.refuse(history)
        done = confirm(history, self.preview)
        history.check("retention: the change is offered", done is not self.preview)
        if topic.open:
            topic.end_transaction("committed")  # its marker can close a segment
        await_retention(f"clock-{history.number}")
        self.removed = present - stored(topic)
        history.story.append(f"retention removes {sorted(self.removed)}")
        got = history.deliver()
        self.lost, self.missed = due - got.earliest, history.before.latest - got.latest
        self.evidence = f"announced {self.announced}, lost {sorted(self.lost)}, missed {sorted(self.missed)}"
        if not needs_consent:
            history.check("retention: without consent, the reader misses no record",
                          not self.lost and not self.missed, self.evidence)
        history.check("retention: removes no more than announced",
                      len(self.removed) <= self.preview.items[0]["records_removed"], self.removed)
        history.check("retention: earliest misses no more than announced",
                      len(self.lost) <= self.announced[0], self.evidence)
        history.check("retention: latest misses no more than announced",
                      len(self.missed) <= self.announced[1], self.evidence)
        commands = self.preview.advised_resets()
        if self.missed - self.lost:
            should_catch_up = was_running and "catch up" in self.preview.text
            history.check("retention: gives advice if latest would miss more", commands or should_catch_up)
        if commands:
            self.follow_advice(history, commands, got)

    def refuse(self, history):
        present = stored(history.topic)
        options = [word for word in self.preview.confirmation() if word != CONSENT]
        refused = kafops(history, *self.preview.words, *options)
        history.check("retention: a loss is refused with its option",
                      refused.status == EXIT_REFUSED and f"add: {CONSENT}" in refused.text, refused.text)
        await_retention(f"refused-{history.number}")
        history.check("retention: without consent, the reader misses no record",
                      stored(history.topic) == present)

    def follow_advice(self, history, commands, unaided):
        follow(history, commands)
        got = history.deliver()
        saved = self.missed - self.lost
        history.check("retention: after the advice, latest gets the records that stay", saved <= got.latest)
        history.check("retention: the advice skips and repeats nothing", got.earliest == unaided.earliest)


def retention_by_time(history):
    hours = history.random.choice([12, 8, 6, 6, 4, 4])
    expired = {record for record in stored(history.topic) if record.timestamp < hours_ago(hours)}
    unread = history.due() | history.aborted_ahead()
    change = Retention(history, f"retention.ms={hours}h")
    if not expired & unread:
        history.check("retention: a reader that can lose nothing gets no warning",
                      history.reader.group not in change.preview.text, change.evidence)
    if "future timestamps" not in history.traits:
        history.check("retention: invents no future timestamp", "future" not in change.preview.text)
    if history.topic.kind != "plain":
        return
    if expired - change.removed:
        history.check("retention: says if a future timestamp keeps old records",
                      "future" in change.preview.text, expired - change.removed)
    elif history.before.earliest == history.before.latest:
        history.check("retention: both counts are exact if whole segments expire",
                      change.announced == (len(change.lost), len(change.missed)), change.evidence)


def retention_by_size(history):
    limit = history.random.choice([100, 250, 10**9])
    change = Retention(history, f"retention.bytes={limit}")
    if limit == 10**9 and not IS_TIERED:  # no API shows the remote size
        history.check("retention: a reader that can lose nothing gets no warning",
                      history.reader.group not in change.preview.text, change.evidence)


def add_partitions(history):
    topic, due = history.topic, history.due()
    was_running = history.reader.member is not None
    old = len(topic.partitions)
    total = old + history.random.randint(1, 2)
    preview = preview_of(history, "add-partitions", "--topic", topic.name, "--total", total)
    done = confirm(history, preview)
    topic.await_partitions(total)
    if topic.open:
        topic.end_transaction("committed")
    new = set()
    for partition in range(old, total):
        new |= topic.write(partition, 3, age_hours=0)
    if new - history.deliver().latest:
        history.check("add-partitions: names a reader that misses the first records",
                      history.reader.group in preview.text)
    if was_running:
        return
    follow(history, done.advised_resets() or preview.advised_resets())
    got = history.deliver()
    history.check("add-partitions: after the advice, latest gets the new records", new <= got.latest)
    history.check("add-partitions: the advice skips and repeats nothing", got.earliest == due | new)
