# SPDX-License-Identifier: Apache-2.0
"""main.py VERSION SEED SAMPLE_SECONDS NUMBER...: runs these histories side by side. See run.sh."""

import sys
import time
import traceback
from collections import Counter
from concurrent import futures
from typing import Callable, NamedTuple

import deletions
import isolation
import moves
import resets
import states
import stops
import topic_changes
from history import History
from program import SCRATCH, Answer, Unusable
from tap import figure, note
from topic import IS_TIERED, await_retention

THREADS = 20
MOVE_THREADS = 6
COMMIT_EVERY_SECONDS = 4
STORIES_SHOWN = 10
DELETABLE = ("plain", "plain", "transactional")
WITH_GAPS = ("plain", "transactional", "transactional", "compacted", "compacted")


class Change(NamedTuple):
    make: Callable
    kinds: tuple = ("plain", "plain", "transactional", "transactional", "compacted")


# The histories take turns.
CHANGES = [
    Change(resets.to_earliest),
    Change(topic_changes.retention_by_time, ("plain",)),
    Change(resets.to_time),
    Change(resets.all_topics),
    Change(resets.shift_by, WITH_GAPS),
    Change(resets.skip_record, WITH_GAPS),
    Change(topic_changes.retention_by_time, DELETABLE),
    Change(resets.undo_at_once),
    Change(resets.undo_after_trim, DELETABLE),
    Change(resets.delete_offsets),
    Change(topic_changes.retention_by_size, DELETABLE),
    Change(resets.copy_to_new_group),
    Change(resets.skip_record, ("transactional",)),
    Change(topic_changes.add_partitions),
    Change(deletions.delete_all, DELETABLE),
    Change(deletions.delete_by_age, DELETABLE),
    Change(deletions.delete_by_offset, DELETABLE),
    Change(deletions.delete_and_restore_group),
]


def attempt(step, history):
    if history.error:
        return
    try:
        step(history)
    except Unusable as refusal:
        history.check("kafops accepts the command line, and doesn't crash", False, refusal)
    except Exception:
        history.error = traceback.format_exc()
        history.story.append(history.error)


def phase(name, histories, step, threads=THREADS):
    begun = time.monotonic()
    with futures.ThreadPoolExecutor(threads) as pool:
        for history in histories:
            pool.submit(attempt, step, history)
    note(f"{name}: {time.monotonic() - begun:.0f} s")


def sample_groups(histories, seconds):
    """Returns the groups by name. Meanwhile the members repeat their commits, as auto-commit does."""
    running = [history for history in histories if not history.error and history.reader.member]
    with futures.ThreadPoolExecutor(THREADS) as pool:
        answer = pool.submit(Answer, [], "groups", "--sample", f"{seconds}s", "--json")
        while not answer.done():
            list(pool.map(lambda history: history.reader.commit(), running))
            futures.wait([answer], COMMIT_EVERY_SECONDS)
    return {item["group"]: item for item in answer.result().items}


def look(history):
    states.judge_partitions(history)
    states.judge_wait(history)
    states.judge_peek(history)


def run(histories, sample_seconds):
    phase("histories", histories, History.build)
    if IS_TIERED:
        await_retention("uploads")
    with futures.ThreadPoolExecutor() as pool:
        sample = pool.submit(sample_groups, histories, sample_seconds)
        phase("groups, wait and peek", histories, look)
    groups = sample.result()
    phase("states", histories, lambda one: states.judge_state(one, groups[one.reader.group], sample_seconds))
    phase("changes", histories, lambda one: one.change.make(one))


def story_of(history):
    title = f"history {history.number}, {history.change.make.__name__}: {', '.join(sorted(history.traits))}"
    return "\n".join([title, *history.story, ""])


def report(version, seed, histories):
    """Prints the figures, and returns whether all histories have passed."""
    failed = [history for history in histories if history.broken or history.error]
    for history in histories:
        (SCRATCH / f"history-{version}-{history.number}.txt").write_text(story_of(history))
    for history in failed[:STORIES_SHOWN]:
        note(story_of(history))
    figure(f"{version}: {len(histories) - len(failed)} of {len(histories)} histories pass (seed {seed})")
    figure("  histories  with")
    for trait, count in sorted(Counter(trait for one in histories for trait in one.traits).items()):
        figure(f"  {count:9}  {trait}")
    figure("     checks  rule")
    for rule, count in sorted(sum((history.checked for history in histories), Counter()).items()):
        figure(f"  {count:9}  {rule}")
        report_numbers("BROKEN", [history for history in failed if rule in history.broken])
    report_numbers("UNFINISHED", [history for history in failed if history.error])
    return not failed


def report_numbers(label, histories):
    if histories:
        numbers = " ".join(str(history.number) for history in histories[:12])
        figure(f"{'':15}{label} in {len(histories)}, such as {numbers}")


def run_moves(version, seed, numbers):
    changes = [Change(make) for make in moves.CHANGES]
    histories = [moves.MoveHistory(seed, number, changes[number % len(changes)])
                 for number in map(int, numbers)]
    alone = [history for history in histories if history.change.make in moves.ALONE]
    phase("moves", [one for one in histories if one not in alone], moves.MoveHistory.play, MOVE_THREADS)
    phase("moves that change a broker", alone, moves.MoveHistory.play, 1)
    return report(version, seed, histories)


def run_stops(version, seed, numbers):
    histories = [stops.StopHistory(seed, number, Change(stops.stop_leader)) for number in map(int, numbers)]
    phase("stops", histories, stops.StopHistory.play, threads=1)
    return report(version, seed, histories)


def run_isolation(version, seed):
    """Each change gets a reader of each level."""
    changes = [Change(make) for make in isolation.CHANGES] * len(isolation.LEVELS)
    histories = [isolation.FixedHistory(seed, number, change) for number, change in enumerate(changes)]
    phase("isolation levels", histories, lambda one: one.change.make(one))
    return report(f"{version}-isolation", seed, histories)


def main(version, seed, sample_seconds, *numbers):
    if version.endswith("-moves"):
        return run_moves(version, seed, numbers)
    if version.endswith("-stops"):
        return run_stops(version, seed, numbers)
    histories = [History(seed, number, CHANGES[number % len(CHANGES)]) for number in map(int, numbers)]
    run(histories, int(sample_seconds))
    phase("end", histories, lambda history: history.reader.stop())
    return all([report(version, seed, histories), run_isolation(version, seed)])


sys.exit(not main(*sys.argv[1:]))
