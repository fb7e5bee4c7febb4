# SPDX-License-Identifier: Apache-2.0
"""Judges the commands that only look: groups, wait and peek."""

from program import kafops, preview_of
from topic import on

STUCK_AFTER_SECONDS = 45


def deleted_unread(history, partition):
    commit = history.commits.get(partition)
    if not commit:
        return set()
    start = history.topic.start(partition)
    return {record for record in on(partition, history.topic.records.values())
            if commit.offset <= record.offset < start and not record.is_aborted}


def check_count(history, what, announced, records):
    evidence = f"kafops says {announced}, and the records are {sorted(records)}"
    history.check(f"{what} covers the records", announced >= len(records), evidence)
    if history.topic.kind == "plain":
        history.check(f"{what} is exact on a plain topic", announced == len(records), evidence)


def judge_partitions(history):
    answer = kafops(history, "groups", "--group", history.reader.group, "--partitions", "--json")
    rows = {row["partition"]: row for row in answer.items}
    for partition in history.topic.partitions:
        due = on(partition, history.due())
        if due:
            history.check("groups: a partition with unread records is listed", partition in rows, due)
        if partition in history.commits:
            check_count(history, "groups: lag", rows[partition]["lag"], due)
            check_count(history, "groups: lost", rows[partition]["lost"], deleted_unread(history, partition))


def judge_wait(history):
    due = history.due()
    answer = kafops(history, "wait", "--until", "caught-up", "--group", history.reader.group,
                    "--for", "4s" if due else "30s")
    if due:
        history.check("wait: a reader that gets more is not caught up", answer.status == 4, due)
    else:
        history.check("wait: a reader that gets nothing more is caught up", answer.status == 0, answer.text)
    if "aborted" in answer.text:
        history.check("wait: mentions aborted records only if it passes some", history.aborted_ahead())


def judge_peek(history):
    answer = preview_of(history, "peek", "--topic", history.topic.name, "--partition", 0,
                        "--group", history.reader.group)
    shown = [(item["offset"], item["value"]) for item in answer.items]
    first = sorted(on(0, history.before.earliest))[:1]
    if shown or 0 in history.anchored:
        history.check("peek: shows the record that the reader gets next",
                      shown == [(record.offset, str(record.number)) for record in first], f"{shown}, {first}")
    if on(0, history.before.earliest) != on(0, history.before.latest):
        history.check("peek: says if auto.offset.reset decides", "auto.offset.reset" in answer.text)


def judge_state(history, item, sample_seconds):
    """`item` is the group in the answer of `groups --sample`."""
    history.story.append(f"groups --sample {sample_seconds}s: {item}")
    state, why = item["state"], item["why"] or ""
    evidence = f"{state}: {why}"
    due = history.due()
    if "aborted" in why:
        due = {record for record in due if not record.is_aborted}
    waiting = {record for record in due - history.topic.open if not record.is_aborted}
    if any(deleted_unread(history, partition) for partition in history.commits):
        history.check("groups: a loss of unread records is reported",
                      state == "losing-data" or item["lost"], evidence)
    elif history.anchored != set(history.commits):
        return  # Only markers or aborted records were deleted, but no client can know that now.
    elif not due:
        history.check("groups: a reader that gets nothing more is not in trouble",
                      state in ("ok", "idle", None), evidence)
    elif not history.reader.member:
        history.check("groups: a stopped reader with unread records is not fine",
                      state not in ("ok", "idle"), evidence)
    elif not waiting and not history.reader.gets_aborted:
        history.check("groups: a reader that waits for a transaction is not stuck",
                      state != "stuck", evidence)
    elif sample_seconds >= STUCK_AFTER_SECONDS and waiting & history.before.latest:
        history.check("groups: a member that stays at a record is not fine", state != "ok", evidence)
