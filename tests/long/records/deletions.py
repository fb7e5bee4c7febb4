# SPDX-License-Identifier: Apache-2.0
"""Deletions of records and of the reader's group."""

from program import confirm, execute, follow, kafops, preview_of
from topic import hours_ago, on
from topic_changes import CONSENT, EXIT_REFUSED, stored


def announced_records(topic, preview):
    present = stored(topic)
    return {record for item in preview.items if item["action"] == "would-delete"
            for record in on(item["partition"], present) if record.offset < item["target"]}


def check_refusal(history, preview):
    present = stored(history.topic)
    refused = kafops(history, *preview.words, *(word for word in preview.confirmation() if word != CONSENT))
    history.check("delete-records: a loss is refused without its option",
                  refused.status == EXIT_REFUSED and stored(history.topic) == present, refused.text)


def delete_records(history, *target):
    """Returns the records that are deleted."""
    topic, group = history.topic, history.reader.group
    due, present = history.due(), stored(topic)
    was_running = history.reader.member is not None
    unread = due | history.aborted_ahead()
    preview = preview_of(history, "delete-records", "--topic", topic.name, *target)
    announced = announced_records(topic, preview)
    needs_consent = CONSENT in preview.confirmation()
    if needs_consent:
        check_refusal(history, preview)
    done = confirm(history, preview)
    removed = present - stored(topic)
    got = history.deliver()
    lost, missed = due - got.earliest, history.before.latest - got.latest
    evidence = f"announced {sorted(announced)}, lost {sorted(lost)}, missed {sorted(missed)}"
    history.check("delete-records: deletes exactly the announced records", removed == announced, removed)
    history.check("delete-records: the reader loses exactly those that it hasn't read",
                  lost == due & announced, evidence)
    history.check("delete-records: without consent, the reader misses no record",
                  needs_consent or not lost | missed, evidence)
    named = {item["partition"] for item in preview.items if group in (item["unread_by"] or [])}
    history.check("delete-records: names the reader on each partition with a loss",
                  {record.partition for record in lost} <= named, evidence)
    if topic.kind == "plain" and not unread & announced and history.anchored == set(topic.partitions):
        history.check("delete-records: a reader that loses nothing needs no consent", not needs_consent)
    if missed - lost and not was_running:
        follow(history, done.advised_resets())
        history.check("delete-records: after the advice, latest gets the records that stay",
                      missed - lost <= history.deliver().latest, evidence)
    return removed


def delete_all(history):
    written = stored(history.topic)
    removed = delete_records(history, "--all")
    history.check("delete-records: --all leaves no record", removed == written, written - removed)


def delete_by_age(history):
    hours = history.random.choice([12, 8, 6, 4])
    removed = delete_records(history, "--older-than", f"{hours}h")
    history.check("delete-records: an age deletes no newer record",
                  all(record.timestamp < hours_ago(hours) for record in removed), removed)


def delete_by_offset(history):
    offset = history.random.randint(0, history.topic.stable_end(0))
    expected = {record for record in on(0, stored(history.topic)) if record.offset < offset}
    removed = delete_records(history, "--partition", 0, "--to-offset", offset)
    history.check("delete-records: an offset deletes the records before it", removed == expected, removed)


def delete_and_restore_group(history):
    reader = history.reader
    reader.stop()
    due = history.due()
    done = confirm(history, preview_of(history, "delete", "--group", reader.group))
    history.check("delete --group: the offsets are deleted", not reader.commits())
    undo = next(words for words in done.advised_resets() if "--undo" in words)
    execute(history, *undo)
    got = history.deliver()
    history.check("delete --group: after the undo, the reader goes on where it was",
                  got.earliest == due and got.latest >= history.before.latest)
    commits = reader.commits()
    history.check("delete --group: the undo restores each commit with its metadata",
                  all(commits.get(partition) == history.commits[partition] for partition in history.anchored))
