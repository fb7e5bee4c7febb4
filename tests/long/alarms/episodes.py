# SPDX-License-Identifier: Apache-2.0
"""Runs episodes while the watchers watch, and keeps what judge.py needs."""

import contextlib
import os
import re
import time
from dataclasses import dataclass, field

import routine
from faults import FAULTS, CannotCopy, Fault, Hanging, Killed
from relays import SlowProxy
from tap import happens, wait
from watchers import Account, Console, Recorder, StatusLoop

ALARM_SECONDS = 60
SILENT_SECONDS = 5  # until a console says that a broker doesn't answer
POLL_SECONDS = 1.5  # a watcher that polls sees the end of the work by then
# The history joins changes that are closer, so a fault keeps this distance from routine work.
APART_SECONDS = 3
SLOW_SECONDS = 10  # a watcher on a slow link sees a change by then


@dataclass
class Episode:
    name: str
    begin: float = field(default_factory=time.time)
    fault: Fault = None
    injected: float = 0
    known: float = 0  # when Kafka had shrunk an ISR; only on a slow link
    repaired: float = 0  # when the repair began
    recovered: float = 0
    missed_by: list = field(default_factory=list)
    wrong_answers: list = field(default_factory=list)
    bystanders: set = field(default_factory=set)  # see judge.py
    delays: dict = field(default_factory=dict)  # by watcher: seconds to our alarm, and to the release's
    has_head_start: bool = False  # of the release's console


class Generator:
    def __init__(self, cluster, source, random, stack):
        self.random, self.episodes = random, []
        self.account = Account(os.environ["KAFOPS"], source)
        self.proxy = SlowProxy(cluster.servers)
        self.operator = routine.Operator(cluster, self.account, random)
        self.operator.set_up()
        stack.callback(lambda: self.operator.run and self.operator.run.kill())
        self.recorder = started(stack, Recorder, self.account)
        self.console = started(stack, Console, self.account)
        self.status = started(stack, StatusLoop, self.account)
        self.console.wait_healthy()

    def run(self, name):
        """A name is routine work, or a fault with an optional -in-drain or -while-suspended.

        @narrow or @far at its end puts the watchers behind that link of relays.py.
        """
        episode = Episode(name)
        self.episodes.append(episode)
        name, _, link = name.partition("@")
        self.use_link(link or None)
        self.operator.uses_kafops = self.random.random() < 0.5
        if self.operator.uses_kafops:
            episode.name += " by kafops"
        if name in routine.WORK:
            self.run_routine(episode, routine.WORK[name])
        else:
            kind, variant = re.fullmatch(r"(.*?)(|-in-drain|-while-suspended)", name).groups()
            self.run_fault(episode, FAULTS[kind], variant)
        return episode

    def use_link(self, link):
        if link == self.proxy.link:
            return
        with self.status.sampling:
            self.proxy.link = link
            self.account.route = self.proxy.options()
        self.console.restart()
        self.recorder.restart()
        self.console.wait_healthy()

    def run_routine(self, episode, work):
        watcher = self.random.choice([self.console, self.recorder])
        disturbance = self.random.choice(["suspended", "restarted", *[None] * 6])
        if disturbance:
            episode.name += f", {type(watcher).__name__.lower()} {disturbance}"
        if disturbance == "suspended":
            watcher.suspend()
        work(self.operator)
        if disturbance == "suspended":
            watcher.resume()
        elif disturbance == "restarted":
            watcher.restart()
        self.operator.settle()
        time.sleep(SLOW_SECONDS if self.proxy.link else POLL_SECONDS)

    def run_fault(self, episode, kind, variant):
        operator = self.operator
        drained = operator.broker_to_drain()
        fault = kind(operator, self.random.choice([drained, self.random.choice(routine.BROKERS[1:])]))
        fault.prepare()
        episode.name += f", broker {fault.broker}"
        if variant == "-in-drain":
            episode.name += f" while {drained} is drained"
            operator.start_slowly(operator.drain_plan(drained))
        if variant == "-while-suspended":
            with self.suspended_console():
                self.inject(episode, fault, [self.status])
        else:
            self.inject(episode, fault, [self.status, self.console])
        episode.wrong_answers = fault.wrong_answers()
        episode.repaired = time.time()
        fault.repair()
        if variant == "-in-drain":
            operator.speed_up()
            operator.finish()
        operator.settle()
        self.status.wait_healthy()
        self.console.wait_healthy()
        time.sleep(SLOW_SECONDS if self.proxy.link else APART_SECONDS)
        episode.recovered = time.time()

    @contextlib.contextmanager
    def suspended_console(self):
        """The console misses a deletion and the block's fault, and then becomes the only recorder."""
        topic = self.operator.spare_topic()
        self.console.restart()
        self.console.wait_healthy()
        self.console.suspend()
        self.operator.delete(topic)
        yield
        time.sleep(2 * APART_SECONDS)
        self.console.resume()
        time.sleep(2 * APART_SECONDS)
        self.recorder.stop()
        time.sleep(2 * APART_SECONDS)
        self.recorder.start()

    def timed_pairs(self, stack):
        """Our watchers and the release's. Consoles that start together poll at the same times."""
        if not os.environ["RELEASE"] or self.proxy.link:
            return []
        ours = Account(self.account.program, self.account.source)
        release = Account(os.environ["RELEASE"], self.account.source)
        return [(started(stack, Console, ours), started(stack, Console, release)),
                (self.status, started(stack, StatusLoop, release))]

    def inject(self, episode, fault, watchers):
        def shows_cause(watcher):
            return any(sample.is_alarm and re.search(fault.pattern(fault.cause), sample.text)
                       for sample in watcher.between(episode.injected)[-3:])

        def is_recorded():
            return not fault.events or fault.events[0] in self.recorder.output.read_text()[n_printed:]

        def delay(watcher):
            """An alarm that ends while the fault lasts was a false one."""
            healthy = [sample.at for sample in watcher.between(episode.injected) if sample.is_healthy()]
            since = max(healthy, default=episode.injected)
            alarms = (sample for sample in watcher.between(since) if sample.is_alarm)
            return next((sample.at - episode.injected for sample in alarms), None)

        with contextlib.ExitStack() as stack:
            pairs = self.timed_pairs(stack)
            time.sleep(APART_SECONDS)
            n_printed = len(self.recorder.output.read_text())
            with between_calls(pairs[1] if pairs and isinstance(fault, Hanging) else ()):
                episode.fault, episode.injected = fault, time.time()
                fault.inject()
            if self.proxy.link and isinstance(fault, (Killed, CannotCopy)):
                wait("a smaller ISR", lambda: not self.operator.is_settled())
                episode.known = time.time()
            happens(lambda: all(map(shows_cause, watchers)) and all(delay(ours) for ours, _ in pairs),
                    ALARM_SECONDS)
            episode.missed_by = [watcher for watcher in watchers if not shows_cause(watcher)]
            time.sleep(APART_SECONDS)
            happens(is_recorded, ALARM_SECONDS)
            episode.delays = {ours.name: (delay(ours), delay(release)) for ours, release in pairs}
            if pairs and self.operator.cluster.is_kraft:
                episode.has_head_start = isinstance(fault, Hanging) and has_head_start(*map(delay, pairs[0]))


@contextlib.contextmanager
def between_calls(loops):
    """Requests have different time limits, so a hang in the middle of a call would be timed by chance."""
    with contextlib.ExitStack() as stack:
        for loop in loops:
            stack.enter_context(loop.sampling)
        yield


def has_head_start(ours, release):
    """On KRaft, a console follows the broker that it reaches first. Only that one's hang shows so soon."""
    return bool(ours and release) and release < SILENT_SECONDS <= ours


def started(stack, kind, account):
    watcher = kind(account)
    stack.callback(watcher.stop)
    return watcher
