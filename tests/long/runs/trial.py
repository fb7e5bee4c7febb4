# SPDX-License-Identifier: Apache-2.0
"""One scenario on a running cluster: its topics, runs and faults, and the checks at its end."""

import atexit
import json
import os
import re
import subprocess
import time

from cluster import HOME, disks, entry, log_dir, plan_text, sandbox
from judge import ENDED, Logs, judge, log_sizes
from tap import equal, happens, note, wait

FOLLOWER_RATE = "follower.replication.throttled.rate"
FOLLOWER_LIST = "follower.replication.throttled.replicas"
DIR_RATE = "replica.alter.log.dirs.io.max.bytes.per.second"
# A throttled copy gets 1 MB every 11 s at least. So a partition of 12 MB waits for the scenario.
SLOW = ("--throttle", 20000, "--replica-alter-log-dirs-throttle", 20000)
FAST = ("--throttle", "1GB", "--replica-alter-log-dirs-throttle", "1GB")
# Odd brokers have rates that every run must leave as they are.
OWN_RATES = {FOLLOWER_RATE: "77000000", DIR_RATE: "66000000"}

delays = []  # of all phases that kafops has shown, in seconds


class Run:
    """A run, and the process that drives it."""

    def __init__(self, trial, entries, *args):
        self.trial, self.entries = trial, entries
        self.originals = trial.cluster.assignment()
        self.messages = trial.folder / f"run-{len(trial.processes)}.err"
        self.drive(*args)
        pattern = re.compile(r"Run (\S+) is saved")
        wait("the run file", lambda: self.process.poll() is not None or pattern.search(self.said()))
        assert pattern.search(self.said()), self.said() + self.process.stdout.read()
        self.id = pattern.search(self.said())[1]

    def drive(self, *args):
        with self.messages.open("a") as messages:
            self.process = self.trial.spawn("reassign", "--operate", "--execute", "--json", *args,
                                            stdout=subprocess.PIPE, stderr=messages)

    def said(self):
        return self.messages.read_text()

    def says(self, pattern):
        wait(f"the message {pattern}", lambda: re.search(pattern, self.said()))

    def control(self, *args):
        self.trial.change("--control", self.id, *args)

    def resume(self, *args):
        confirms = self.trial.is_alone and self.trial.cluster.version < "2.8"
        self.drive("--resume", self.id, *args, *["--same-topics"] * confirms)

    def exits(self, status):
        output = self.process.communicate(timeout=300)[0]
        equal(self.process.returncode, status)
        return output

    def ends(self, status, *states):
        """Sets what the end of the trial expects: the plan if done, else the original."""
        items = json.loads(self.exits(status))["items"]
        equal([item["state"] for item in items], list(states))
        for planned, state in zip(self.entries, states):
            key = planned["topic"], planned["partition"]
            self.trial.expected[key] = planned if state == "done" else entry(
                key[0], self.originals[key], key[1])
        return items

    def finish(self, status=0):
        self.control(*FAST)
        self.ends(status, *["done"] * len(self.entries))

    def report(self, *options):
        return self.trial.kafops("reassign", "--report", self.id, *options).stdout


class Trial:
    """Brokers a, b and c aren't the controller when the trial begins. On KRaft they aren't 1."""

    def __init__(self, cluster, name):
        self.cluster, self.topic = cluster, name
        self.is_alone = bool(os.environ.get("ALONE"))  # kafops doesn't get ZooKeeper's address
        self.folder = HOME.parent / name
        self.folder.mkdir()
        self.controller = 1 if cluster.is_kraft else cluster.znode("/controller")["brokerid"]
        self.a, self.b, self.c = (b for b in cluster.racks if b != self.controller)
        self.processes, self.expected, self.env = [], {}, {}
        self.down, self.failed_dirs, self.suspects = set(), set(), set()
        for broker in cluster.racks:
            self.set_rates(broker, OWN_RATES if broker % 2 else {})
        self.configs, self.sizes, self.began = cluster.configs(), log_sizes(), time.time()
        self.watch = self.folder / "watch"
        with self.watch.open("w") as out:
            self.spawn("moves", "--watch", stdout=out)
        wait("the snapshot", self.watch.read_text)

    # kafops

    def spawn(self, *args, **files):
        source = ("--bootstrap-server", self.cluster.servers) if self.is_alone else self.cluster.source()
        self.processes.append(subprocess.Popen(
            [os.environ["KAFOPS"], *map(str, args), *source],
            text=True, stdin=subprocess.DEVNULL,
            env={**os.environ, **self.env, "XDG_STATE_HOME": str(self.folder)}, **files))
        atexit.register(self.processes[-1].kill)  # if the test is interrupted
        return self.processes[-1]

    def kafops(self, *args, status=0):
        process = self.spawn(*args, stdout=subprocess.PIPE, stderr=subprocess.PIPE)
        done = subprocess.CompletedProcess(args, 0, *process.communicate(timeout=120))
        assert process.returncode == status, (process.returncode, done)
        return done

    def change(self, *args, status=0):
        """Returns the envelope."""
        return json.loads(self.kafops("reassign", "--operate", "--execute", "--json", *args,
                                      status=status).stdout)

    def plan(self, *entries):
        path = self.folder / f"plan-{len(self.processes)}.json"
        path.write_text(plan_text(*entries))
        return "--reassignment-json-file", path

    def entries(self, *targets):
        return [target if isinstance(target, dict) else entry(self.topic, target, partition)
                for partition, target in enumerate(targets)]

    def start(self, *targets, options=SLOW):
        """A target is a plan's entry, or the replicas of the topic's next partition."""
        entries = self.entries(*targets)
        return Run(self, entries, *self.plan(*entries), "--expect-partitions", len(entries),
                   *options)

    def events(self):
        return [json.loads(line) for line in self.watch.read_text().split("\n")[1:-1]]

    def shown(self, partition=0):
        return next((event["item"] for event in self.events()[::-1]
                     if (event["topic"], event["partition"]) == (self.topic, partition)), {})

    def shows(self, phase, waits_for=None, partition=0):
        def is_shown():
            item = self.shown(partition)
            return item.get("phase") == phase and waits_for in (None, item["waiting_for"])

        assert happens(is_shown, 60), f"not {phase} {waits_for}: {self.shown(partition)}"

    # Kafka

    def create(self, *lists, records=1200, topic=None):
        """Partition 0 is the largest. It has a list entry that every run must leave as it is."""
        topic = topic or self.topic
        self.cluster.create(topic, lists)
        self.cluster.configure("topics", topic, f"{FOLLOWER_LIST}=0:{lists[0][0]}")
        for partition in range(len(lists)):
            self.cluster.must("produce", topic, partition, records + len(lists) - partition - 1)
        self.configs["topics", topic] = self.cluster.config("topics", topic)
        self.expected.update({(topic, p): entry(topic, ids, p) for p, ids in enumerate(lists)})

    def set_rates(self, broker, rates):
        present = self.cluster.config("brokers", broker)
        for key in present.keys() - rates.keys():
            self.cluster.configure("brokers", broker, key, "--delete-config")
        for key, value in rates.items() - present.items():
            self.cluster.configure("brokers", broker, f"{key}={value}")

    def has_rate(self, broker, rate):
        """A run's rate is 3 bytes lower, unless it replaces a permanent rate."""
        wait(f"the rate {rate} on broker {broker}",
             lambda: self.cluster.config("brokers", broker).get(FOLLOWER_RATE) in (str(rate), str(rate - 3)))

    def dir_of(self, broker):
        return disks()[f"{self.topic}-0", broker][0]

    def other_dir(self, broker):
        return log_dir(broker, 3 - int(self.dir_of(broker)[-1]))

    def kill(self, broker):
        """Deletes the broker's ephemeral nodes, as the end of its session would 20 s later."""
        self.down.add(broker)
        sandbox("kill-broker", broker)
        if self.cluster.is_kraft:
            self.suspects.add(broker)  # kafops notices its end before the controller does
            self.cluster.wait_fenced(broker)
            return
        self.cluster.must("delete", f"/brokers/ids/{broker}")
        if self.cluster.znode("/controller")["brokerid"] == broker:
            self.elect_controller()

    def revive(self, broker):
        sandbox("start-broker", broker)
        self.down.remove(broker)

    def elect_controller(self):
        if self.cluster.is_kraft:
            sandbox("move-controller")
            return
        self.cluster.must("delete", "/controller")
        wait("a controller", lambda: self.cluster.znode("/controller"))

    def fail_dir(self, broker, path):
        self.suspects.add(broker)
        self.failed_dirs.add((broker, path[-1]))
        sandbox("fail-dir", broker, path[-1])

    def repair(self):
        while self.failed_dirs:
            broker, number = self.failed_dirs.pop()
            self.kill(broker)
            sandbox("heal-dir", broker, number)
        for broker in list(self.down):
            self.revive(broker)

    # The end

    def logs(self):
        logs = Logs(self.sizes, self.cluster.racks)
        if self.cluster.is_kraft:
            logs.add_metadata_log(self.cluster.log.current().changes, self.began)
        return logs

    def journal(self):
        path = self.folder / "kafops/journal"
        lines = path.read_text().splitlines() if path.exists() else []
        return [json.loads(line) for line in lines if line.endswith("}")]

    def check(self):
        def futures():
            return [key for key in disks() if key[0].endswith("-future")]

        def active():
            last = {(e["topic"], e["partition"], e["item"]["broker"]): e for e in self.events()}
            return [event for event in last.values() if event["item"]["phase"] not in ENDED]

        self.repair()
        for (topic, partition), planned in self.expected.items():
            self.cluster.wait_moved(topic, planned["replicas"], partition)
            for broker, path in zip(planned["replicas"], planned.get("log_dirs", ())):
                assert path in ("any", disks()[f"{topic}-{partition}", broker][0]), planned
        assert happens(lambda: not futures(), 30), futures()
        equal(self.cluster.configs(), self.configs)
        assert happens(lambda: not active(), 30), active()
        delays.extend(judge(self.events(), self.logs(), time.time(), self.suspects))

    def explain(self):
        for path in self.folder.glob("run-*.err"):
            note(path.read_text()[-2500:])
        for event in self.events()[-12:]:
            note([event["at"], event["event"], event["partition"],
                  *(event["item"][key] for key in ("phase", "waiting_for", "percent", "why"))])

    def clean_up(self):
        for process in self.processes:
            process.kill()
            process.wait()
        self.repair()
        self.cluster.run("cancel")
        for topic in self.cluster.topics:
            self.cluster.delete(topic)
        self.cluster.topics.clear()
