# SPDX-License-Identifier: Apache-2.0
"""Asks the real program again and again, and keeps its answers with their times."""

import json
import os
import re
import signal
import subprocess
import threading
import time
from random import Random
from typing import Callable, NamedTuple

from kafka import State
from state_folder import lasting_state

SCREEN_SECONDS = 0.25
HEALTHY_SECONDS = 5  # `wait` wants to see HEALTHY for so long


class Answer(NamedTuple):
    question: str
    asked: float
    at: float
    is_yes: bool
    holds: Callable  # says whether "yes" is right in a state
    text: str
    needs_seconds: float = 0  # by design


class Watcher:
    """Calls ask() in a thread. All watchers of a history share a home."""

    def __init__(self, history):
        self.history = history
        self.random = Random(history.random.random())
        self.addresses = history.kafka.new_addresses()
        self.home = history.kafka.store.folder
        self.env = dict(line.split("=", 1) for line in os.environ["PROGRAM_ENV"].splitlines())
        self.env["HOME"] = str(self.home)
        lasting_state(self.home / ".local/state")
        self.answers = []
        self.process = None
        self.has_ended = threading.Event()

    def watch(self):
        while not self.has_ended.is_set():
            self.ask()

    def command(self, *args):
        """In half of the commands, the broker with the worst view comes first."""
        history = self.history
        by_broker = dict(zip(history.kafka.brokers, self.addresses))
        order = self.random.sample(history.kafka.brokers, len(by_broker))
        if self.random.random() < 0.5:
            worst = history.victim if history.cache == "current" else history.stale
            order.sort(key=lambda broker: broker != worst)
        self.first = order[0]
        return [os.environ["KAFOPS"], *args, "--bootstrap-server", ",".join(map(by_broker.get, order))]

    def spawn(self, command, **options):
        return subprocess.Popen(command, env=self.env, text=True, stdin=subprocess.PIPE,
                                stdout=subprocess.PIPE, **options)

    def broker_to_stop(self):
        return self.random.choice([self.history.partner] * 12 + self.history.kafka.brokers)

    def has_answered(self, since):
        return any(answer.asked >= since for answer in self.answers)

    def run(self, question, holds, needs_seconds=0):
        asked = time.time()
        with self.spawn(self.command(*question.split()), stderr=subprocess.STDOUT) as process:
            text = self.output_of(process)
        if self.has_ended.is_set():
            return
        assert process.returncode in range(6), f"{question} ended with {process.returncode}: {text}"
        text = f"exit status {process.returncode}, broker {self.first} first\n{text}"
        is_yes = process.returncode == 0
        self.answers.append(Answer(question, asked, time.time(), is_yes, holds, text, needs_seconds))
        self.has_ended.wait(self.random.uniform(0.5, 3))

    def output_of(self, process):
        while not self.has_ended.is_set():
            try:
                return process.communicate(timeout=0.5)[0]
            except subprocess.TimeoutExpired:
                continue
        process.terminate()


class Status(Watcher):
    def ask(self):
        link, option = self.history.link, ""
        if link.is_slow() and self.random.random() < 0.5:
            option = f" --timeout {link.first_patience():.0f}"
        self.run(f"status{option}", State.is_healthy)


class SafeToStop(Watcher):
    def ask(self):
        broker = self.broker_to_stop()
        option = self.random.choice(["", "", "", " --wait"])
        self.run(f"safe-to-stop {broker}{option}", lambda state: state.is_safe(broker))


class Wait(Watcher):
    def ask(self):
        if not self.history.kafka.states[-1].has_no_move() and self.random.random() < 0.7:
            self.run("wait --until moved", State.has_no_move, float("inf"))
        else:
            self.run("wait --until healthy", State.is_healthy, HEALTHY_SECONDS)


class Console(Watcher):
    """Shows the overview and safe-to-stop in turns. tmux's control mode needs no process for a screen."""

    def watch(self):
        columns, lines = self.random.choice([("80", "24"), ("160", "50")])
        self.started = time.time()
        tmux = ["tmux", "-u", "-S", self.home / "socket", "-f", "/dev/null", "-C", "new-session",
                "-f", "no-output", "-x", columns, "-y", lines]
        with self.spawn(tmux + self.command()) as self.process:
            self.reply()
            pid = int(self.tmux("display-message -p '#{pane_pid}'"))
            try:
                self.look_until(lambda: self.answers[-1].is_yes, self.history.link.first_patience())
                super().watch()
            finally:
                os.kill(pid, signal.SIGTERM)
                self.process.stdout.read()  # tmux ends after the console has saved its events

    def reply(self):
        lines = []
        for line in self.process.stdout:
            if line.startswith("%begin "):
                lines = []
            elif line.startswith("%end "):
                return "".join(lines)
            else:
                assert not line.startswith("%error "), lines
                lines.append(line)
        raise EOFError("the console has ended")

    def tmux(self, command):
        print(command, file=self.process.stdin, flush=True)
        return self.reply()

    def ask(self):
        broker = self.broker_to_stop()
        question = broker, time.time()
        self.tmux(f"send-keys ':safe-to-stop {broker}' Enter")
        self.look_until(self.has_verdict, self.history.link.first_patience() + 1, question)
        self.look_until(None, self.random.choice([0, 1, 2, 10]), question)
        if re.search(r"(to|can) stop broker", self.answers[-1].text):
            self.tmux("send-keys q")
        self.tmux("send-keys 1")
        self.look_until(None, self.random.uniform(2, 5))

    def has_verdict(self):
        return re.search(r"(SAFE|WAIT)   ", self.answers[-1].text)

    def look_until(self, condition, seconds, question=None):
        end = time.time() + seconds
        while time.time() < end and not self.has_ended.wait(SCREEN_SECONDS):
            self.look(question)
            if condition and condition():
                return

    def look(self, question):
        text = self.tmux("capture-pane -p")
        now = time.time()
        is_healthy = text.startswith(" HEALTHY")
        self.answers.append(Answer("line 1", self.started, now, is_healthy, State.is_healthy, text))
        if question:
            broker, asked = question
            is_safe = f"SAFE   You can stop broker {broker}" in text
            self.answers.append(Answer(f":safe-to-stop {broker}", asked, now, is_safe,
                                       lambda state: state.is_safe(broker), text))

    def has_answered(self, since):
        agreed = [answer for answer in self.answers if answer.at >= since and answer.is_yes]
        return {answer.question.split()[0] for answer in agreed} == {"line", ":safe-to-stop"}

    def items(self, *args):
        """The history is on disk, so this also works after the console's end."""
        return json.loads(self.spawn(self.command(*args, "--json")).communicate()[0])["items"]
