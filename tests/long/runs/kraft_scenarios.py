# SPDX-License-Identifier: Apache-2.0
"""The rows of the table that only KRaft has."""

import contextlib
import os
import re
import signal
import time

from cluster import disks, sandbox
from judge import seconds
from kraft import CONTROLLERS
from tap import equal, note, wait
from trial import FAST

NEED_ZOOKEEPER = ("answer-is-lost", "zookeeper-restarts", "source-changes", "controller-is-held",
                  "topic-node-is-locked", "throttle-breaks")
PAUSE_S = 30
FORWARDED_S = 60


def intents(t, command):
    return [seconds(record["at"]) for record in t.journal()
            if (record["command"], record["phase"]) == (command, "intent")]


def start_slowly(t):
    """The journal takes a second for each record, between the last check and the request."""
    t.create([t.a])
    t.env = {"LD_PRELOAD": os.environ["top_builddir"] + "/tests/tools/slowdisk.so",
             "ASAN_OPTIONS": os.environ.get("ASAN_OPTIONS", "") + ":verify_asan_link_order=0",
             "SLOWDISK_FILE": "/kafops/journal", "SLOWDISK_US": "0,0,1000000"}
    pids = [int(pid) for pid in re.findall(r"CONTROLLER\d+_PID=(\d+)", sandbox("env"))]
    run = t.start([t.b])
    t.env = {}
    return run, pids


@contextlib.contextmanager
def paused_at(t, pids, command):
    """Pauses all controllers just before kafops sends the command."""
    wait(command, lambda: intents(t, command))
    for pid in pids:
        os.kill(pid, signal.SIGSTOP)
    until = time.monotonic() + PAUSE_S
    try:
        wait("an unknown outcome", lambda: any(
            (record["command"], record["phase"]) == (command, "outcome")
            and record["items"][0]["outcome"] == "unknown" for record in t.journal()))
        yield
        time.sleep(max(until - time.monotonic(), 0))  # the length of the fault
    finally:
        for controller in CONTROLLERS:
            sandbox("resume-controller", controller)
    sandbox("sync")


def start_has_no_answer(t):
    run, pids = start_slowly(t)
    with paused_at(t, pids, "reassign-partitions"):
        run.says("the controllers don't answer")
    wait("the copy", lambda: (f"{t.topic}-0", t.b) in disks())
    t.has_rate(t.b, 20000)
    assert disks()[f"{t.topic}-0", t.b][1] < 3 << 20
    run.control(*FAST)
    run.ends(0, "done")
    first, *again = intents(t, "reassign-partitions")
    note(f"{t.cluster.version}: after {PAUSE_S} s without controllers, " + (
        f"kafops repeated the request at {again[0] - first:.0f} s" if again
        else "Kafka executed the request that had no answer"))
    assert all(at - first >= FORWARDED_S for at in again), again
    assert time.time() - first >= FORWARDED_S
    equal(t.logs().count_starts((f"{t.topic}-0", None)), 1)


def killed_without_answer(t):
    """The next process has nothing to cancel, but the list entry may still arrive."""
    run, pids = start_slowly(t)
    with paused_at(t, pids, "set-throttles"):
        run.process.kill()
        run.exits(-signal.SIGKILL)
    t.change("--cancel", *t.plan(*run.entries), status=0)
    assert time.time() - intents(t, "set-throttles")[0] >= FORWARDED_S
    equal(intents(t, "reassign-partitions"), [])


def kept_replica_is_dead(t):
    t.create([t.a, t.b])
    t.kill(t.b)
    run = t.start([t.c, t.b])
    t.shows("copying")
    run.finish()


SCENARIOS = {"kept-replica-is-dead": kept_replica_is_dead,
             "start-has-no-answer": start_has_no_answer,
             "killed-without-answer": killed_without_answer}
