# SPDX-License-Identifier: Apache-2.0
"""Histories on three brokers, of which broker 3 has other defaults. run.sh sets them.

Each topic overrides all of these settings but one, so the histories can share the cluster.
"""

import json
import re
import shlex

from history import History
from java_clients import java, pairs
from program import SCRATCH, Answer
from reader import CLIENTS, Reader
from tap import wait
from topic import Topic, await_retention

ODD = 3
USUAL = {"retention.ms": 604800000, "retention.bytes": -1, "cleanup.policy": "delete"}
ALIKE = ("twin with its own value", "twin on an equal broker")
EXIT_REFUSED = 3
ANNOUNCEMENT = re.compile(
    r"(?:can delete|has already deleted) (?:about |up to )?(?:ALL )?(\d+)(?: of \d+)? record")


def has_run(answer):
    """The exit status of a drain also counts the topics that other histories have created meanwhile."""
    return [item["state"] for item in answer.items] == ["done"]


class MoveHistory(History):
    def play(self):
        self.traits.add(self.change.make.__name__)
        setting = self.choose(*USUAL)
        self.change.make(Trial(self, setting, twin=None))
        twins = [*ALIKE, "twin within the limits"]
        self.change.make(Trial(self, setting, twin=self.choose(*twins)))


class Trial:
    """One topic, which moves to `target`. A harmless twin differs from the harmful trial in one fact."""

    def __init__(self, history, setting, twin):
        self.history, self.setting, self.twin = history, setting, twin
        self.check = history.check
        self.name = f"{'twin' if twin else 'moved'}-{history.number}"
        self.target = 2 if twin == "twin on an equal broker" else ODD
        self.is_protected = twin is not None
        self.replaced = set()

    def kafops(self, *words):
        return Answer(self.history.story, *words)

    def create(self, *replicas):
        config = USUAL | {"min.cleanable.dirty.ratio": 0}
        if self.twin != "twin with its own value":
            del config[self.setting]
        self.topic = Topic(self.name, "plain", 1, self.history.story, replicas, config)
        self.reader = Reader(self.name, self.topic, self.history.choose(*CLIENTS), "read_uncommitted")
        self.reader.commits()  # unlike librdkafka, the admin client waits for the coordinator

    def fill(self):
        """Each record has the same size, and a segment of its own."""
        count = self.history.random.randint(9, 16)
        if self.twin == "twin within the limits":
            count = 0 if self.setting == "cleanup.policy" else 3
        for age in range(count, 0, -1):
            replaces = [min(self.topic.records.values())] if age == 5 else []
            self.topic.write(0, 1, age - 0.5, replaces=replaces)
            self.replaced.update(replaces)
        self.before = self.reader.gets("earliest")
        assert len(self.before) == count

    def await_retention(self, moment):
        await_retention(f"{self.name}-{moment}", [ODD])

    def fill_with_follower(self):
        """The follower applies its defaults before the change. An override then comes too late."""
        self.create(1, self.target)
        self.fill()
        self.await_retention("before")
        if not self.twin and self.setting != "cleanup.policy" and self.history.has("late override", 0.5):
            java("configure", self.name, *pairs(USUAL))

    def prefer_target(self):
        others = [broker for broker in java("replicas", self.name) if broker != self.target]
        java("reassign", self.name, self.target, *others)
        wait("the new order", lambda: java("replicas", self.name)[0] == self.target)

    def plan(self, *goal):
        """Returns the options that run the plan."""
        path = SCRATCH / f"{self.name}.json"
        self.kafops("plan", "--topic", self.name, *goal, "--any-log-dir", "--output-file", path)
        self.check("plan: it can be saved", path.exists())
        return "--reassignment-json-file", path

    def execute(self, *words):
        count = [] if "--undo" in words else ["--expect-partitions", 1]
        return self.kafops("reassign", *words, *count, "--additional", "--operate", "--execute", "--json")

    def run(self, *source):
        """If kafops refuses the plan, the operator follows its advice, or accepts the loss."""
        done = self.execute(*source)
        if self.twin:
            self.check("twin: runs without an error", has_run(done), done.text)
        if done.status == EXIT_REFUSED:
            preview = self.kafops("reassign", *source, "--additional")
            cure = re.search(r"^ *kafops (configs .*)", preview.output, re.MULTILINE)
            if cure and self.history.has("advice followed", 0.4):
                self.check("a printed command works", self.kafops(*shlex.split(cure[1])).status == 0)
                self.is_protected = True
                done = self.execute(*source)
            else:
                done = self.execute(*source, "--accept-data-loss")
        self.check("plan: it runs after its cure, or with consent", has_run(done), done.text)
        self.judge(done)

    def judge(self, done):
        """A new follower can become the leader at any time, so it does here."""
        if java("leader", self.name) != self.target:
            self.prefer_target()
            java("elect", self.name)
            wait("the election", lambda: java("leader", self.name) == self.target)
        self.await_retention("after")
        if self.setting == "cleanup.policy" and not self.is_protected:
            wait("compaction", lambda: self.reader.gets("earliest").isdisjoint(self.replaced))
        lost = self.before - self.reader.gets("earliest")
        announced = max(map(int, ANNOUNCEMENT.findall(done.text)), default=0)
        evidence = f"announced {announced}, lost {sorted(lost)}"
        self.history.story.append(evidence)
        self.check("the reader gets every record, except those announced", len(lost) <= announced, evidence)
        if self.is_protected:
            self.check("a twin, or a cured topic, has no loss announced", announced == 0, evidence)
        elif self.setting != "cleanup.policy":
            self.check("retention: at most one record too many is announced",
                       announced <= len(lost) + 1, evidence)
        if self.twin in ALIKE:
            self.check("twin: equal settings get no finding", "unlike broker" not in done.text, done.text)


def move(trial):
    trial.create(1)
    trial.fill()
    trial.run(*trial.plan("--to", trial.target))


def add_replica(trial):
    trial.create(1)
    trial.fill()
    trial.run(*trial.plan("--replication-factor", 2, "--to", trial.target))


def drain(trial):
    replicas = [1, 2] if trial.target == ODD else [1]
    trial.create(*replicas)
    trial.fill()
    trial.run(*trial.plan("--drain", trial.history.random.choice(replicas), "--to", trial.target))


def demotion(trial):
    trial.fill_with_follower()
    trial.run(*trial.plan("--demote", 1))


def election(trial):
    trial.fill_with_follower()
    trial.prefer_target()
    words = "elect", "--topic", trial.name
    wait("the new order on each broker", lambda: trial.kafops(*words).confirmation())
    done = trial.kafops(*words, "--operate", "--execute")
    if done.status == EXIT_REFUSED and not trial.twin:
        trial.await_retention("refused")
        trial.check("election: without consent, the reader gets every record",
                    java("leader", trial.name) == 1 and trial.reader.gets("earliest") == trial.before)
        done = trial.kafops(*words, *trial.kafops(*words).confirmation())
    elif not trial.twin:
        trial.is_protected = True  # so the reader must get every record
    trial.check("election: it works with the printed options", done.status == 0, done.text)
    wait("the election", lambda: java("leader", trial.name) == trial.target)
    trial.judge(done)


def cancelled_drain(trial):
    """The copy is too slow to end, so only an early election can change the leader."""
    def reader_gets_all(moment):
        trial.await_retention(moment)
        trial.check(f"early election: the reader gets every record {moment}",
                    trial.reader.gets("earliest") == trial.before)

    trial.fill_with_follower()
    if not trial.before:
        return
    replicas = [trial.target, *{2, ODD} - {trial.target}]
    path = SCRATCH / f"{trial.name}.json"
    path.write_text(json.dumps({"partitions": [{"topic": trial.name, "partition": 0, "replicas": replicas}]}))
    started = trial.execute("--reassignment-json-file", path, "--throttle", 2, "--accept-data-loss",
                            "--detach")
    wait("the move", lambda: len(java("replicas", trial.name)) == 3)
    if trial.twin in ALIKE:
        wait("the early election", lambda: java("leader", trial.name) == trial.target)
        trial.history.traits.add("early election")
    reader_gets_all("meanwhile")
    if not trial.twin:
        trial.check("early election: a broker that keeps less doesn't lead", java("leader", trial.name) == 1)
    leader = java("leader", trial.name)
    trial.kafops("reassign", "--cancel", started.items[0]["run"], "--expect-partitions", 1,
                 "--operate", "--execute")
    wait("the old replicas", lambda: java("replicas", trial.name) == [1, trial.target])
    trial.check("cancel: the leader stays", java("leader", trial.name) == leader)
    reader_gets_all("afterwards")


def lowered_during_copy(trial):
    """Broker 2 gets a lower retention while it receives a slow copy. No other history may run meanwhile."""
    trial.setting, trial.target = "retention.bytes", 2
    if trial.twin == "twin on an equal broker":
        trial.twin = "twin with its own value"
    trial.create(1)
    trial.fill()
    run = trial.execute(*trial.plan("--to", 2), "--throttle", 2, "--detach").items[0]["run"]
    wait("the move", lambda: len(java("replicas", trial.name)) == 2)
    java("configure-broker", 2, "log.retention.bytes", 400)
    try:
        trial.kafops("wait", "--until", "moved", "--topic", trial.name, "--for", "20s")
        trial.kafops("reassign", "--control", run, "--throttle", "10MB", "--operate", "--execute")
        trial.kafops("wait", "--until", "moved", "--topic", trial.name, "--for", "60s")
        await_retention(f"{trial.name}-after", [2])
        report = trial.kafops("reassign", "--report", run)
        trial.check("a loss during a copy: the reader gets every record",
                    trial.reader.gets("earliest") == trial.before)
        trial.check("a loss during a copy: only a twin moves, and is verified",
                    java("replicas", trial.name) == [2 if trial.twin else 1]
                    and ("Done, and verified" in report.text) == bool(trial.twin), report.text)
    finally:
        java("configure-broker", 2, "log.retention.bytes", -1)


def undo(trial):
    trial.create(trial.target)
    away = trial.execute(*trial.plan("--to", 1))
    trial.check("a move to a broker that keeps more has no error", away.status == 0, away.text)
    trial.fill()
    trial.run("--undo", away.items[0]["run"])


CHANGES = [undo, move, election, drain, add_replica, demotion, cancelled_drain, lowered_during_copy]
ALONE = [lowered_during_copy]
