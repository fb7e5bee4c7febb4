# SPDX-License-Identifier: Apache-2.0
"""Resets of each kind. Each compares what the reader gets before and after with the preview."""

import re
import time

from program import SCRATCH, confirm, execute, kafops, preview_of
from reader import Reader
from states import check_count
from topic import hours_ago, on

POLICY = "auto.offset.reset"


def judge_items(history, preview, due, anchored, got):
    """`due` and `anchored` are from before the change."""
    items = {item["partition"]: item for item in preview.items if item["action"] == "would-reset"}
    keeps_offsets = all(item["target"] is not None for item in items.values())
    if keeps_offsets and anchored == set(history.topic.partitions):
        history.check("reset: doesn't warn of a policy that decides nothing", POLICY not in preview.text)
    for partition in history.topic.partitions:
        item = items.get(partition)
        skipped, repeated = on(partition, due - got.earliest), on(partition, got.earliest - due)
        at_stake = on(partition, got.earliest - got.latest)
        if not item:
            history.check("reset: other partitions don't change", not skipped | repeated, skipped | repeated)
        elif item["target"] is None:
            history.check("reset: a removed offset comes with its risk",
                          not at_stake or POLICY in preview.text)
        else:
            history.check("reset: the reader starts at the target with either policy", not at_stake,
                          f"latest misses {sorted(at_stake)}")
            if partition in anchored or item["skipped"] is not None:
                check_count(history, "reset: skipped", item["skipped"], skipped)
                check_count(history, "reset: repeated", item["repeated"], repeated)
            elif skipped:
                history.check("reset: says if the policy decides what it skips",
                              POLICY in preview.text, skipped)


class Reset:
    """Previews a reset, makes it, and lets the reader run."""

    def __init__(self, history, *options):
        history.reader.stop()
        self.due = history.due()
        self.preview = preview_of(history, "reset-offsets", "--group", history.reader.group, *options)
        self.done = confirm(history, self.preview)
        self.got = history.deliver()
        self.skipped = self.due - self.got.earliest
        judge_items(history, self.preview, self.due, history.anchored, self.got)


def whole_topic(history):
    return "--topic", history.topic.name


def whole_log(history):
    return Reader("newcomer", history.topic, "Java", history.reader.isolation).gets("earliest")


def check_gets(history, option, reset, expected):
    history.check(f"reset: {option} delivers the requested records", reset.got == (expected, expected),
                  f"expected {sorted(expected)}")


def to_earliest(history):
    reset = Reset(history, *whole_topic(history), "--to-earliest")
    check_gets(history, "--to-earliest", reset, whole_log(history))


def to_latest(history):
    reset = Reset(history, *whole_topic(history), "--to-latest")
    check_gets(history, "--to-latest", reset, set())
    return reset


def to_offset(history):
    offset = history.random.randint(0, 15)
    reset = Reset(history, *whole_topic(history), "--to-offset", offset)
    check_gets(history, "--to-offset", reset, {one for one in whole_log(history) if one.offset >= offset})
    return reset


def to_time(history):
    hours = history.random.choice([10, 8, 6, 2])
    date = time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime(hours_ago(hours) / 1000))
    option = history.random.choice([("--by-duration", f"{hours}h"), ("--to-datetime", date)])
    reset = Reset(history, *whole_topic(history), *option)
    wanted = {record for record in whole_log(history) if record.timestamp >= hours_ago(hours)}
    history.check("reset: a time delivers each record since then", wanted <= reset.got.latest, wanted)
    # A marker has the time of its writing, so older records can follow it.
    if history.traits.isdisjoint({"transactional", "future timestamps"}):
        check_gets(history, "a time", reset, wanted)


def all_topics(history):
    reset = Reset(history, "--all-topics", "--to-earliest")
    missed = whole_log(history) - reset.got.latest
    is_named = "leaves out" in reset.preview.text
    if missed:
        history.check("reset: --all-topics names what it leaves out", is_named, missed)
    elif set(history.commits) == set(history.topic.partitions):
        history.check("reset: --all-topics doesn't warn without a cause", not is_named)


def shift_by(history):
    shift = history.random.choice([1, 1, 3, -2])
    reset = Reset(history, *whole_topic(history), "--partition", 0, "--shift-by", shift)
    promise = re.search(r"will skip (\d+) record", reset.preview.text)
    history.check("reset: --shift-by promises no record that it doesn't skip",
                  not promise or int(promise[1]) == len(reset.skipped), f"it skipped {sorted(reset.skipped)}")


def skip_record(history):
    first = set(sorted(on(0, history.before.earliest))[:1])
    reset = Reset(history, *whole_topic(history), "--partition", 0, "--skip-record")
    if reset.skipped or 0 in history.anchored:
        history.check("reset: --skip-record skips exactly the next record", reset.skipped == first,
                      f"it skipped {sorted(reset.skipped)}, and the next was {first}")


def undo(history, reset, due):
    """Runs the printed undo, and returns what the reader gets then."""
    commands = [words for words in reset.done.advised_resets() if "--undo" in words]
    if not reset.preview.confirmation() or not history.check("undo: its command is printed", commands):
        return history.deliver()
    anchored = history.reader.anchored()
    preview = preview_of(history, *(word for word in commands[0] if word not in ("--operate", "--execute")))
    execute(history, *commands[0])
    got = history.deliver()
    judge_items(history, preview, due, anchored, got)
    return got


def check_undo_restores(history, reset):
    got = undo(history, reset, reset.got.earliest)
    history.check("undo: the reader gets what it would have got",
                  got.earliest == reset.due and got.latest >= history.before.latest)
    commits = history.reader.commits()
    for partition in history.anchored:
        old, new = history.commits[partition], commits.get(partition)
        history.check("undo: restores the commit with its metadata", new == old, f"{old} became {new}")


def undo_at_once(history):
    check_undo_restores(history, to_offset(history))


def undo_after_trim(history):
    reset = to_latest(history)
    end = history.topic.stable_end(0)
    history.topic.trim(0, min(end, history.commits[0].offset + history.random.randint(1, 2)))
    got = undo(history, reset, history.deliver().earliest)
    left = on(0, reset.due & whole_log(history))
    history.check("undo: after a trim, the reader gets all that is left", on(0, got.latest) == left, left)


def delete_offsets(history):
    reset = Reset(history, *whole_topic(history), "--delete-offsets")
    history.check("reset: after --delete-offsets, the policy decides",
                  reset.got == (whole_log(history), set()))
    check_undo_restores(history, reset)


def copy_to_new_group(history):
    history.reader.stop()
    due = history.due()
    backup = SCRATCH / f"{history.number}.csv"
    backup.write_text(kafops(history, "reset-offsets", "--group", history.reader.group, "--all-topics",
                             "--to-current", "--export").stdout)
    history.reader.group += "-copy"
    confirm(history, preview_of(history, "reset-offsets", "--group", history.reader.group, "--new-group",
                                "--from-file", backup))
    got = history.deliver()
    history.check("reset: a new group continues where the exported one stopped",
                  got.earliest == due and got.latest >= history.before.latest)
