# SPDX-License-Identifier: Apache-2.0
"""Two accounts with one runs folder, and the scripted cluster that their run changes."""

import contextlib
import json
import os
import subprocess
import threading
import time
from pathlib import Path

from scripted import server, state, store, words
from tunnel import Tunnel

RATE = "follower.replication.throttled.rate"
LIST = "follower.replication.throttled.replicas"
TARGETS = {0: 2, 1: 3, 2: 2, 3: 3}  # each partition of orders moves there from broker 1
WATCH_SECONDS = 0.02


class Kafka:
    def __init__(self, folder, is_kraft):
        self.store = store.Store(folder, state.Cluster(), words.Words({}))
        partitions = {number: {"size": 500 * 10**9} for number in TARGETS}
        self.store.change({"kraft": is_kraft, "ends_moves": False, "brokers": {1: {}, 2: {}, 3: {}},
                           "topics": {"orders": {"partitions": partitions}}})
        brokers = server.Server(self.store)
        self.ports = [brokers.port_of(number) for number in (1, 2, 3)]

    def now(self):
        with self.store.lock:
            return self.store.cluster()

    def moving(self):
        return [number for number, part in self.now().topics["orders"].partitions.items() if part.adding]

    def rates_of_copies(self):
        """None is a copy at full speed."""
        cluster = self.now()
        topic = cluster.topics["orders"]
        listed = topic.configs.get(LIST, "").split(",")
        rates = []
        for number, part in topic.partitions.items():
            for broker in part.adding:
                setting = cluster.brokers[broker].settings.get(RATE)
                rates.append(int(setting.value) if setting and f"{number}:{broker}" in listed else None)
        return rates

    def throttles(self):
        cluster = self.now()
        settings = [key for broker in cluster.brokers.values() for key in broker.settings]
        return settings + list(cluster.topics["orders"].configs)

    def raise_epochs(self):
        """Kafka does that with a move and with its cancel."""
        with self.store.lock:
            for number in self.moving():
                self.store.change({"topics": {"orders": {"partitions": {number: {"epoch": 2}}}}})

    def finish_moves(self):
        """The logs shrink, because whole copies at once would exceed the throttle."""
        with self.store.lock:
            for number in self.moving():
                ended = {"replicas": [TARGETS[number]], "isr": None, "adding": [], "removing": [], "size": 0}
                self.store.change({"topics": {"orders": {"partitions": {number: ended}}}})


class Account:
    def __init__(self, team, name):
        self.team = team
        self.name = name
        self.home = team.folder / name
        self.home.mkdir()
        self.tunnel = Tunnel(self.home, team.kafka.ports, team.check_change)

    def reassign(self, *options):
        """Returns the exit status and the output."""
        environment = dict(line.split("=", 1) for line in os.environ["PROGRAM_ENV"].splitlines())
        done = subprocess.run(
            [os.environ["KAFOPS"], "reassign", "--bootstrap-server", f"127.0.0.1:{self.team.kafka.ports[0]}",
             "--proxy", self.tunnel.address, "--runs-dir", self.team.runs, "--operate", "--execute",
             *options],
            env=environment | {"XDG_STATE_HOME": str(self.home)}, stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=180, check=False)
        self.team.tell(f"{self.name}: {' '.join(options)} -> {done.returncode}\n{done.stdout}")
        return done.returncode, done.stdout


class Team:
    def __init__(self, folder, is_kraft):
        self.folder = folder
        self.runs = folder / "runs"
        self.kafka = Kafka(folder, is_kraft)
        self.accounts = [Account(self, "ann"), Account(self, "bob")]
        self.story, self.errors = [], []
        self.n_changes = 0
        self.lost_at = {}  # by process: when the lock was first seen without it
        self._begun = time.time()
        threading.Thread(target=self._watch_lock, daemon=True).start()

    def tell(self, text):
        self.story.append(f"{time.time() - self._begun:6.1f}  " + "\n          ".join(text.splitlines()))

    def run_file(self):
        return json.loads(next(self.runs.glob("*/*.json")).read_text())

    def driver(self):
        """Returns the live process that holds the lease, or None."""
        with contextlib.suppress(StopIteration, OSError, IndexError):
            pid = int(next(self.runs.glob("*/*.json.d/lock")).read_text().split("\n")[0].split()[0])
            return pid if self.account_of(pid) else None
        return None

    def account_of(self, pid):
        with contextlib.suppress(OSError):
            variables = Path(f"/proc/{pid}/environ").read_text().split("\0")
            return next((each for each in self.accounts if f"XDG_STATE_HOME={each.home}" in variables), None)
        return None

    def processes(self):
        pids = [int(name) for name in os.listdir("/proc") if name.isdigit()]
        return [pid for pid in pids if self.account_of(pid)]

    def _watch_lock(self):
        last = None
        while True:
            holder = self.driver()
            if last and holder != last:
                self.lost_at[last] = time.time()
            self.lost_at.pop(holder, None)
            last = holder
            time.sleep(WATCH_SECONDS)

    def check_change(self, client_port, sent_at):
        self.n_changes += 1
        for pid, lost_at in list(self.lost_at.items()):
            if sent_at > lost_at + WATCH_SECONDS and uses_port(pid, client_port):
                self.errors.append(f"process {pid} began a request {sent_at - lost_at:.1f} s after its lease")


def uses_port(pid, port):
    with contextlib.suppress(OSError):
        sockets = {os.readlink(path) for path in Path(f"/proc/{pid}/fd").iterdir()}
        rows = [line.split() for line in Path("/proc/net/tcp").read_text().splitlines()]
        return any(row[1].endswith(f":{port:04X}") and f"socket:[{row[9]}]" in sockets for row in rows)
    return False
