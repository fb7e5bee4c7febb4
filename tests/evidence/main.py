# SPDX-License-Identifier: Apache-2.0
"""main.py FOLDER SEED JOBS HISTORY...: runs these histories side by side. See run.sh."""

import multiprocessing
import os
import re
import signal
import sys
import threading
import time
import traceback
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from random import Random

from history import KAFKA_SECONDS, History, Link
from judge import KINDS, WITHHELD, Judge
from kafka import Kafka
from tap import figure, happens, note
from watchers import HEALTHY_SECONDS, Console, SafeToStop, Status, Wait

FOLDER, SEED, JOBS, *NAMES = sys.argv[1:]
LINES_SHOWN = 8
STALL_SECONDS = 1
LOST_SECONDS = 300  # a pool waits forever for a process that was killed
BROKEN = "history didn't end"


def expect_answers(watchers, judge, since):
    """The cluster stays healthy meanwhile. A watcher may first have to end its previous question."""
    seconds = 2 * (judge.link.first_patience() + HEALTHY_SECONDS) + KAFKA_SECONDS
    happens(lambda: all(watcher.has_answered(since) for watcher in watchers), seconds)
    for watcher in watchers:
        if not watcher.has_answered(since):
            judge.error(WITHHELD, type(watcher).__name__, time.time(), f"none within {seconds:.0f} s")


def play(history, judge):
    console, *commands = watchers = [kind(history) for kind in (Console, Status, SafeToStop, Wait)]
    with ThreadPoolExecutor(len(watchers)) as threads:
        futures = [threads.submit(watcher.watch) for watcher in watchers]
        try:
            expect_answers(watchers[:-1], judge, 0)
            history.run()
            expect_answers(watchers, judge, time.time() + KAFKA_SECONDS)
        finally:
            for watcher in watchers:
                watcher.has_ended.set()
    for future in futures:
        future.result()

    for watcher in commands:
        for answer in watcher.answers:
            judge.check_command(answer)
    judge.check_screens(console.answers)
    history.kafka.change("the watchers have ended", Link().patch(history.kafka))
    judge.check_events(console.items("events"))
    judge.check_report(console.items("report", "--since", "1h"), time.time())


def story(kafka, errors):
    lines = list(kafka.story)
    by_moment = {(kind, at): (subject, text) for (kind, subject), (at, text) in reversed(errors.items())}
    for (kind, at), (subject, text) in by_moment.items():
        text = re.sub(r"([ ─▁])\1{3,}", "   ", text)
        shown = [line for line in text.splitlines() if line.strip()][:LINES_SHOWN]
        lines.append((at, "\n         | ".join([f"{kind.upper()}: {subject}", *shown])))
    first = kafka.states[0]
    head = f"brokers {kafka.brokers}, controller {first.cluster.controller}"
    return "\n".join([head, *(f"{at - first.since:6.1f}  {text}" for at, text in sorted(lines))])


def note_stalls(kafka):
    """On an overloaded machine, the brokers are slower than the history says."""
    while True:
        before = time.time()
        time.sleep(STALL_SECONDS / 2)
        with kafka.store.lock:
            seconds = time.time() - before
        if seconds > STALL_SECONDS:
            kafka.story.append((before, f"(the machine stalls the brokers for {seconds:.1f} s)"))


def run(name):
    """Runs in a process of its own, whose end closes the brokers."""
    os.setsid()  # Linux shares the processors by session, so a build next to the suite can't starve it
    mode, number = name.split("-")
    folder = Path(FOLDER, name)
    folder.mkdir()
    random = Random(f"{name} {SEED}")
    kafka = Kafka(folder, {"kraft": True, "zk": False}[mode], random)
    history = History(kafka, int(number), random)
    judge = Judge(history)
    threading.Thread(target=note_stalls, args=(kafka,), daemon=True).start()
    try:
        play(history, judge)
    except Exception:
        judge.error(BROKEN, "", time.time(), traceback.format_exc(-2))
    judge.counts["seconds of all histories"] = round(time.time() - kafka.states[0].since)
    kinds = {kind for kind, _ in judge.errors}
    return f"{name}: {history.title}", kinds, judge.counts, story(kafka, judge.errors)


def spaced(names):
    """Histories that start at the same moment would starve each other."""
    for name in names:
        yield name
        time.sleep(0.5)


def main():
    totals, failed = Counter(), Counter()
    begun = time.time()
    print(f"1..{len(NAMES)}", flush=True)
    with multiprocessing.Pool(int(JOBS), maxtasksperchild=1) as pool:
        results = pool.imap_unordered(run, spaced(NAMES))
        for number in range(1, len(NAMES) + 1):
            title, kinds, counts, text = results.next(LOST_SECONDS)
            totals.update(counts)
            failed.update(kinds)
            print(f"{'not ok' if kinds else 'ok'} {number} - {title}", flush=True)
            if kinds:
                note(text)
    figure(f"{len(NAMES)} histories with seed {SEED}, {JOBS} at a time, in {time.time() - begun:.0f} s")
    for what, count in sorted(totals.items()):
        figure(f"{count:8.0f}  {what}")
    for kind in KINDS:
        figure(f"{failed[kind]:8}  histories with: {kind}")
    return not failed


signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # so that the watchers are stopped
if __name__ == "__main__":
    sys.exit(not main())
