# SPDX-License-Identifier: Apache-2.0
"""What a console sends to its terminal, what it reads from 50,000 partitions, and when it alarms."""

import contextlib
import os
import signal
from dataclasses import dataclass

from tap import note
from terminal import LOADED, PATIENCE_MS, Console
from turns import PROGRAMS, now_ms, scripted_brokers, take_turns
from verdict import OURS, RELEASE, Row, number

DOWN = b"\x1bOB"
KEY_BYTES_MAX = 30_000
CLUSTER = ("--topics", 2500, "--partitions", 20, "--brokers", 30, "--groups", 1000, "--writes", 10,
           "--prefix", "prod.eu-west-1.checkout.order-events-")
SETTLE_SECONDS = 60  # the first sizes, rates and topic configs
MINUTES = 2
# Each log dir has about 4 TB, and these writes fill the rest in ten minutes.
FILLING_CLUSTER = (*CLUSTER, "--writes", 5400)
DISK_SIZE = "8TB"
ALARM = "AT RISK|dir-full"
ALARM_SPREAD_MAX = 1.5
# The arguments, the columns and the rows of each process that must alarm.
WATCHERS = {"wall": (["--view", "overview"], 160, 50), "topics": (["--view", "topics"], 80, 24),
            "recorder": (["events", "--watch"], 160, 50)}


@dataclass
class View:
    key: str
    most: float  # times the bytes of ec9856a9, without Metadata


VIEWS = {"overview": View("1", 1.2), "topics": View("2", 1 / 3), "groups": View("0", 1 / 2),
         "log dirs": View("6", 1 / 2), "Goal": View("7", 1 / 2)}


@dataclass
class Load:
    """A minute of answers, by the name of their API."""
    requests: dict
    megabytes: dict

    def without_metadata(self):
        return sum(self.megabytes.values()) - self.megabytes["Metadata"]

    def text(self):
        return ", ".join(f"{api} {self.megabytes[api]:.1f} MB in {count:.0f}"
                         for api, count in self.requests.items())


def take_load(brokers, minutes):
    """Also restarts the counts."""
    brokers.send_signal(signal.SIGHUP)
    counts = [word.split(":") for word in brokers.stdout.readline().split()]
    return Load({api: int(requests) / minutes for api, requests, _ in counts},
                {api: int(size) / 1e6 / minutes for api, _, size in counts})


def rest(consoles, seconds):
    end = now_ms() + seconds * 1000
    while now_ms() < end:
        for console in consoles:
            console.rest(20)


def idle_loads():
    """Returns a Load for each view and program. Each console has its own brokers."""
    with contextlib.ExitStack() as stack:
        clusters, consoles = {}, []
        for view in VIEWS:
            for name, program in PROGRAMS.items():
                brokers = clusters[view, name] = stack.enter_context(scripted_brokers(*CLUSTER))
                console = stack.enter_context(Console(program, *brokers.source, columns=120, rows=35))
                console.wait(LOADED)
                console.press(VIEWS[view].key)
                consoles.append(console)
        rest(consoles, SETTLE_SECONDS)
        for brokers in clusters.values():
            take_load(brokers, 1)
        rest(consoles, MINUTES * 60)
        assert all(console.shows(LOADED) for console in consoles), "a console lost the cluster"
        return {key: take_load(brokers, MINUTES) for key, brokers in clusters.items()}


def load_row(view, ours, release):
    """The ratio leaves Metadata out."""
    note(f"{view}, {OURS}: {ours.text()}")
    note(f"{view}, {RELEASE}: {release.text()}")
    share = ours.without_metadata() / release.without_metadata()
    row = Row(f"Idle {view}, a minute", f"{number(sum(ours.megabytes.values()))} MB", f"{share:.2f}")
    row.notes.append(f"{number(sum(ours.requests.values()))} requests")
    if share > VIEWS[view].most:
        row.failures.append(f"above {VIEWS[view].most:.2f} times the bytes of the release")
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
    loads = idle_loads()
    for view in VIEWS:
        yield load_row(view, loads[view, OURS], loads[view, RELEASE])
