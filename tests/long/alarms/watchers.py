# SPDX-License-Identifier: Apache-2.0
"""The three ways to watch a cluster: a console, a recorder and a loop of `kafops status`."""

import json
import os
import re
import shlex
import signal
import subprocess
import tempfile
import threading
import time
from pathlib import Path
from typing import NamedTuple

from cluster import HOME
from state_folder import lasting_state
from tap import wait

DISK_BYTES = 400_000_000
DISK_SIZE = ("--log-dir-size", DISK_BYTES)
ALARM = re.compile(r"UNHEALTHY|AT RISK")
HEALTHY = re.compile(r"\bHEALTHY")


class Account:
    """Runs one program with one home, so all its processes share a history."""

    def __init__(self, program, source):
        self.program, self.source = program, source
        self.route = ()  # options for the watchers only
        self.home = Path(tempfile.mkdtemp(prefix="home.", dir=HOME.parent))
        self.env = dict(line.split("=", 1) for line in os.environ["PROGRAM_ENV"].splitlines())
        self.env["HOME"] = str(self.home)
        lasting_state(self.home / ".local/state")

    def command(self, *args):
        return [self.program, *map(str, args), *self.source]

    def watching(self):
        return *DISK_SIZE, *self.route

    def spawn(self, *args, output=subprocess.PIPE):
        return subprocess.Popen(self.command(*args), env=self.env, text=True,
                                stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.STDOUT)

    def run(self, *args):
        return subprocess.run(self.command(*args), env=self.env, text=True, timeout=240,
                              stdin=subprocess.DEVNULL, capture_output=True, check=False)

    def must(self, *args):
        done = self.run(*args)
        assert done.returncode == 0, f"{args}: status {done.returncode}\n{done.stdout}{done.stderr}"
        return done.stdout

    def change(self, *args):
        self.must(*args, "--operate", "--execute")

    def items(self, *args):
        return json.loads(self.must(*args, "--json"))["items"]


class Sample(NamedTuple):
    at: float
    is_alarm: bool
    text: str

    def is_healthy(self):
        return not self.is_alarm and HEALTHY.search(self.text)


class Sampler:
    """Calls take() in a thread, until stop()."""

    def __init__(self, account):
        self.account, self.samples = account, []
        self.has_ended = threading.Event()
        self.sampling = threading.Lock()
        self.thread = threading.Thread(target=self.loop, daemon=True)
        self.thread.start()

    def loop(self):
        while not self.has_ended.wait(self.pause):
            with self.sampling:
                self.samples.append(self.take())

    def stop(self):
        self.has_ended.set()
        self.thread.join()

    def between(self, begin, end=float("inf")):
        return [sample for sample in self.samples if begin <= sample.at < end]

    def wait_healthy(self):
        begin = time.time()
        wait(f"HEALTHY in the {self.name}", lambda: any(map(Sample.is_healthy, self.between(begin))))


class StatusLoop(Sampler):
    name, pause = "status", 0.15

    def take(self):
        done = self.account.run("status", *self.account.watching())
        return Sample(time.time(), done.returncode != 0, done.stdout + done.stderr)


class Console(Sampler):
    """The overview, started from a shell with job control."""

    name, pause = "console", 0.1

    def __init__(self, account):
        self.account = account
        raw = account.home / "raw"
        raw.touch()
        self.raw = raw.open("rb")
        self.tmux("new-session", "-d", "-x", "160", "-y", "50", "bash", "--norc", "-i", ";",
                  "pipe-pane", "-O", f"cat >>{raw}")
        self.start()
        super().__init__(account)

    def tmux(self, *args):
        command = ["tmux", "-S", self.account.home / "socket", "-f", "/dev/null", *args]
        return subprocess.check_output(command, env=self.account.env, text=True)

    def wait_shell(self, is_shown):
        wanted = "0\n" if is_shown else "1\n"
        wait("the terminal", lambda: self.tmux("display-message", "-p", "#{alternate_on}") == wanted)

    def start(self):
        self.type(shlex.join(self.account.command(*self.account.watching())))

    def type(self, line):
        self.tmux("send-keys", line, "Enter")
        self.wait_shell(False)

    def take(self):
        """The raw output has the frames between two screens, too."""
        frames = self.raw.read().decode(errors="replace")
        text = self.tmux("capture-pane", "-p")
        flash = ALARM.search(frames)
        if flash and not ALARM.search(text):
            text = f"An earlier frame had {frames[flash.start():][:300]!r}\n{text}"
        return Sample(time.time(), bool(ALARM.search(text)), text)

    def suspend(self):
        self.tmux("send-keys", "C-z")
        self.wait_shell(True)

    def resume(self):
        self.type("fg")

    def restart(self):
        self.tmux("send-keys", ":quit", "Enter")
        self.wait_shell(True)
        self.start()

    def stop(self):
        super().stop()
        self.tmux("kill-server")


class Recorder:
    def __init__(self, account):
        self.account, self.output = account, account.home / "events"
        self.start()

    def start(self):
        with self.output.open("w") as output:
            self.process = self.account.spawn("events", "--watch", "--since", "0s", *self.account.watching(),
                                              output=output)
        wait("the recorder's snapshot", lambda: "snapshot" in self.output.read_text())

    def suspend(self):
        self.process.send_signal(signal.SIGSTOP)

    def resume(self):
        self.process.send_signal(signal.SIGCONT)

    def restart(self):
        assert self.process.poll() is None, f"the recorder has ended: {self.output.read_text()[-999:]}"
        self.stop()
        self.start()

    def stop(self):
        self.resume()
        self.process.terminate()
        self.process.wait()
