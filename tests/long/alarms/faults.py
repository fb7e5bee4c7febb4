# SPDX-License-Identifier: Apache-2.0
"""Faults of one broker, and what kafops must say about each. In the patterns, @ is that broker."""

import contextlib
import re
import subprocess
import time

import debugger
from cluster import HOME, disks, sandbox
from relays import ZooKeeperRelay
from tap import wait
from watchers import DISK_BYTES, Account

BROKER = r"Broker @ (?:\S+ )?"


class Fault:
    cause = None  # a console and status must show it
    lie = r"(?!)"  # they, the events and the report must not show it
    events = ()  # the history must have each kind for the broker
    broke = None  # in "What broke" of the report

    def __init__(self, operator, broker):
        self.operator, self.cluster, self.broker = operator, operator.cluster, broker
        self.topic = None

    def pattern(self, text):
        return text.replace("@", str(self.broker))

    def prepare(self):
        """Routine work that the fault needs."""

    def wrong_answers(self):
        """Asks further questions while the fault lasts."""
        return []

    def folder(self, broker):
        wait("the replica", lambda: (f"{self.topic}-0", broker) in disks())
        return next(HOME.glob(f"broker-{broker}/d?/{self.topic}-0"))


class Killed(Fault):
    cause = BROKER + "is down"
    events = ("broker-down", "broker-up")
    broke = "Broker @ went down"

    def inject(self):
        sandbox("kill-broker", self.broker)

    def repair(self):
        sandbox("start-broker", self.broker)


class Stopped(Killed):
    """A controlled shutdown takes no partition offline."""

    lie = r"[1-9]\d* (partitions? )?(was |were )?offline|stuck leader election"

    def prepare(self):
        for topic in {topic for (topic, _), ids in self.cluster.assignment().items() if ids == [self.broker]}:
            self.operator.delete(topic)

    def inject(self):
        sandbox("stop-broker", self.broker)


class Hanging(Killed):
    def inject(self):
        sandbox("pause-broker", self.broker)

    def repair(self):
        sandbox("resume-broker", self.broker)


class FailedDisk(Fault):
    cause = r"Log dir\s[^!]*?of\s[^!]*?broker @ is\s[^!]*?offline"
    events = ("dir-offline",)
    broke = r"[Ll]og dir .*of broker @"

    def prepare(self):
        """A broker notices the failure only of a log dir that has replicas."""
        self.topic = self.operator.create([[1, self.broker]])
        self.number = self.folder(self.broker).parent.name[-1]

    def inject(self):
        sandbox("fail-dir", self.broker, self.number)

    def repair(self):
        sandbox("stop-broker", self.broker)
        sandbox("heal-dir", self.broker, self.number)
        sandbox("start-broker", self.broker)


class FullDisk(Fault):
    cause = r"Broker @, \S+ is .*full"
    events = ("dir-full",)
    broke = "of broker @ was short of space"

    def prepare(self):
        self.topic = self.operator.create([[self.broker]])

    def inject(self):
        path = str(self.folder(self.broker).parent)
        used = sum(size for log_dir, size in disks().values() if log_dir == path)
        self.cluster.must("produce", self.topic, 0, (DISK_BYTES - used) // 10_000)

    def repair(self):
        self.operator.delete(self.topic)


class CannotCopy(Fault):
    """The leader's last record is damaged before the follower has fetched it."""

    cause = BROKER + "is out of sync"
    lie = "It is copying"
    events = ("isr-shrunk",)
    broke = "Broker @ .*out of sync"

    def prepare(self):
        self.topic = self.operator.create([[1, self.broker]])
        self.cluster.must("produce", self.topic, 0, 1)

    def overwrite(self, data):
        with next(self.folder(1).glob("*.log")).open("r+b") as segment:
            segment.seek(-20, 2)
            segment.write(data)

    def inject(self):
        leader = self.cluster.servers.split(",")[0]
        sandbox("pause-broker", self.broker)
        for _ in range(2):  # the first record can go to a fetch that is waiting
            time.sleep(0.1)
            subprocess.run(["kcat", "-P", "-b", leader, "-t", self.topic, "-X", "acks=1"],
                           input=b"a" * 1000, check=True)
        self.overwrite(b"b" * 8)
        sandbox("resume-broker", self.broker)

    def repair(self):
        self.overwrite(b"a" * 8)


class HungController(Fault):
    cause = r"no working controller|[Cc]ontroller.* (hangs|is hung)"
    lie = r"is down"

    def prepare(self):
        """Consoles probe every 5 s. A late hold could fall between the probes of two compared consoles."""
        self.broker = self.cluster.znode("/controller")["brokerid"]
        self.stack = contextlib.ExitStack()
        self.hold = self.stack.enter_context(debugger.attached(self.broker, "controller-event-thread"))

    def inject(self):
        self.hold()

    def wrong_answers(self):
        other = 2 if self.broker == 1 else 1
        done = self.operator.account.run("safe-to-stop", other, "--accept", "tmp.*")
        return [done.stdout] if done.returncode == 0 else []

    def repair(self):
        self.stack.close()


class WithoutZooKeeper(Killed):
    """The broker's session ends, and it goes on answering from its cache."""

    RELAYED = 2
    cause = BROKER + "(is down|runs, but)"

    @classmethod
    def start_relay(cls):
        """Returns options for the sandbox. kafops counts on Kafka's default number of threads."""
        cls.relay = ZooKeeperRelay()
        return ("--set", f"{cls.RELAYED}:zookeeper.connect={cls.relay.address}",
                "--set", f"{cls.RELAYED}:num.io.threads=8")

    def prepare(self):
        self.broker = self.RELAYED

    def inject(self):
        self.relay.is_open.clear()

    def wrong_answers(self):
        servers = self.cluster.servers.split(",")
        servers.insert(0, servers.pop(self.broker - 1))
        account = Account(self.operator.account.program, ("--bootstrap-server", ",".join(servers)))
        text = account.run("status").stdout
        return [] if re.search(self.pattern(self.cause), text) else [text]

    def repair(self):
        self.relay.is_open.set()


BROKER_FAULTS = {"killed": Killed, "hanging": Hanging, "failed-disk": FailedDisk, "full-disk": FullDisk,
                 "cannot-copy": CannotCopy}
ZOOKEEPER_FAULTS = {"hung-controller": HungController, "without-zookeeper": WithoutZooKeeper}
FAULTS = BROKER_FAULTS | ZOOKEEPER_FAULTS | {"stopped": Stopped}
