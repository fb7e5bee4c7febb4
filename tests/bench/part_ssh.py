# SPDX-License-Identifier: Apache-2.0
"""What a console sends to its terminal, what it reads from 50,000 partitions, and when it alarms."""

import contextlib
import os

from load import CLUSTER, idle_loads
from tap import note
from terminal import LOADED, PATIENCE_MS, Console
from turns import PROGRAMS, now_ms, scripted_brokers, take_turns
from verdict import OURS, RELEASE, Row, number

DOWN = b"\x1bOB"
KEY_BYTES_MAX = 30_000
# Each log dir has about 4 TB, and these writes fill the rest in ten minutes.
FILLING_CLUSTER = (*CLUSTER, "--writes", 5400)
DISK_SIZE = "8TB"
ALARM = "AT RISK|dir-full"
ALARM_SPREAD_MAX = 1.5
# The arguments, the columns and the rows of each process that must alarm.
WATCHERS = {"wall": (["--view", "overview"], 160, 50), "topics": (["--view", "topics"], 80, 24),
            "recorder": (["events", "--watch"], 160, 50)}
VIEWS = {"overview": "1", "topics": "2", "groups": "0", "log dirs": "6", "Goal": "7"}
BYTES_MAX = 1.2  # times those of the release, without Metadata


def load_row(view, ours, release):
    """The ratio leaves Metadata out."""
    note(f"{view}, {OURS}: {ours.text()}")
    note(f"{view}, {RELEASE}: {release.text()}")
    share = ours.without_metadata() / release.without_metadata()
    row = Row(f"Idle {view}, a minute", f"{number(ours.total())} MB", f"{share:.2f}")
    row.notes.append(f"{number(sum(ours.requests.values()))} requests")
    if share > BYTES_MAX:
        row.failures.append(f"above {BYTES_MAX} times the bytes of the release")
    return row


def held_key_bytes(program, brokers):
    with Console(program, *brokers.source, "--view", "topics", columns=120, rows=35) as console:
        console.wait(LOADED)
        console.rest(3000)
        console.output = b""
        for _ in range(96):
            os.write(console.fd, DOWN)
            console.rest(3000 / 96)
        console.rest(1000)
        return len(console.output)


def held_key_row():
    with scripted_brokers(*CLUSTER) as brokers:
        samples = take_turns(3, lambda program: held_key_bytes(program, brokers))
    ours, release = max(samples[OURS]), max(samples[RELEASE])
    row = Row("96 arrow keys, to the terminal", f"{number(ours / 1000)} kB", f"{ours / release:.2f}")
    if ours > KEY_BYTES_MAX:
        row.failures.append(f"above {KEY_BYTES_MAX // 1000} kB")
    return row


def alarm_seconds():
    """Returns the time of each watcher's alarm. Each watcher has its own brokers."""
    with contextlib.ExitStack() as stack:
        waiting, seconds = {}, {}
        for name, (args, columns, rows) in WATCHERS.items():
            brokers = stack.enter_context(scripted_brokers(*FILLING_CLUSTER))
            command = [PROGRAMS[OURS], *args, *brokers.source, "--log-dir-size", DISK_SIZE]
            waiting[name] = stack.enter_context(Console(*command, columns=columns, rows=rows))
        while waiting:
            for name, console in list(waiting.items()):
                console.rest(100)
                waited = now_ms() - console.begun
                assert waited < PATIENCE_MS, f"no alarm in the {name}; the others took {seconds}"
                if console.shows(ALARM):
                    seconds[name] = round(waited / 1000)
                    del waiting[name]
        return seconds


def alarm_row():
    seconds = alarm_seconds()
    note(f"Seconds until the alarm: {seconds}")
    slowest = max(seconds.values())
    row = Row("Alarm for a disk with ten minutes left", f"{slowest} s", "")
    if slowest > ALARM_SPREAD_MAX * min(seconds.values()):
        row.failures.append("the time depends on the view")
    return row


def figures():
    yield held_key_row()
    yield alarm_row()
    loads = idle_loads(VIEWS)
    for view in VIEWS:
        yield load_row(view, loads[view, OURS], loads[view, RELEASE])
