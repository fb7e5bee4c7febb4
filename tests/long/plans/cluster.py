# SPDX-License-Identifier: Apache-2.0
"""A sandbox cluster. Its state is read from ZooKeeper and the disks, never through kafops."""

import contextlib
import json
import os
import re
import shlex
import subprocess
from pathlib import Path

from tap import note, results, wait

HERE = Path(__file__).resolve().parent
SANDBOX = HERE.parents[1] / "sandbox/sandbox"
HOME = Path(os.environ["KAFOPS_SANDBOX_DIR"])
PLAN = HOME.parent / "plan.json"

# Short pauses, so that a small move ends soon, and no elections that the test didn't cause.
SETTINGS = ["replica.fetch.backoff.ms=100", "auto.leader.rebalance.enable=false",
            "zookeeper.session.timeout.ms=20000"]


def sandbox(*args):
    return subprocess.check_output([SANDBOX, *map(str, args)], text=True)


def commas(ids):
    return ",".join(map(str, ids))


def log_dir(broker, number):
    return str(HOME / f"broker-{broker}/d{number}")


def entry(topic, replicas, partition=0, **fields):
    return {"topic": topic, "partition": partition, "replicas": replicas, **fields}


def plan_text(*entries):
    return json.dumps({"version": 1, "partitions": entries})


def disks():
    """Returns {(folder, broker): (log dir, bytes)}. A folder is TOPIC-PARTITION[.ID-future]."""
    while True:
        with contextlib.suppress(FileNotFoundError):  # a broker has just renamed a folder
            return {(folder.name, int(folder.parts[-3].split("-")[1])):
                    (str(folder.parent), sum(log.stat().st_size for log in folder.glob("*.log")))
                    for folder in HOME.glob("broker-*/d[12]/*")
                    if folder.is_dir() and not folder.name.endswith("-delete")}


def note_failed_dirs():
    for log in HOME.glob("broker-*/broker.log"):
        for failure in re.findall(r"(?m)^.*LogDirFailureChannel.*(?:\n.*){1,12}", log.read_text())[:1]:
            note(failure)


class Cluster:
    """Has a broker for each letter of `racks` ("-": no rack), or ZooKeeper alone."""

    is_kraft = False

    def __init__(self, version, racks, *options):
        self.version = version
        self.racks = dict(enumerate(racks, 1))
        self.topics = []
        sets = [f"*:{setting}" for setting in SETTINGS]
        sets += [f"{b}:broker.rack={rack}" for b, rack in self.racks.items() if rack != "-"]
        size = ["--brokers", len(racks)] if racks else ["--zk-only"]
        env = sandbox("up", "--kafka", version, *size,
                      *(word for setting in sets for word in ("--set", setting)), *options)
        env = dict(word.split("=", 1) for word in shlex.split(env))
        self.zookeeper = env.get("KAFOPS_ZK", "")
        self.servers = env.get("KAFOPS_BOOTSTRAP", "")
        self.jvm = subprocess.Popen(
            [SANDBOX, "kafka", HERE / "ToolLoop.java", self.zookeeper, self.servers], text=True,
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.jvm.kill()
        self.jvm.wait()
        if not all(results):
            note_failed_dirs()
        sandbox("down")

    def run(self, *words):
        """Returns the status and the output of a command of ToolLoop.java."""
        print(*words, sep="\t", file=self.jvm.stdin, flush=True)
        output = ""
        for line in self.jvm.stdout:
            if line.startswith("#exit "):
                return int(line.split()[1]), output.strip()
            output += line
        raise RuntimeError(f"ToolLoop ended: {output}")

    def must(self, *words):
        status, output = self.run(*words)
        assert status == 0, output

    def znode(self, path):
        status, output = self.run("get", path)
        assert status == 0 or "NoNode" in output, output
        return None if status else json.loads(output.splitlines()[-1])

    def topics_tool(self, *args):
        package = "kafka.admin" if self.version < "3" else "org.apache.kafka.tools"
        self.must(f"{package}.TopicCommand", "--bootstrap-server", self.servers, *args)

    def configure(self, kind, name, setting, action="--add-config"):
        """Retries, because the tool may ask a broker that doesn't know a new topic yet."""
        source = (("--zookeeper", self.zookeeper) if self.version < "2.5"
                  else ("--bootstrap-server", self.servers))
        package = "org.apache.kafka.tools" if self.is_kraft else "kafka.admin"
        wait(f"{action} {setting} on {name}", lambda: self.run(
            f"{package}.ConfigCommand", *source, "--alter",
            "--entity-type", kind, "--entity-name", name, action, setting)[0] == 0)

    def log_requests(self):
        for broker in self.racks:
            self.configure("broker-loggers", broker, "kafka.request.logger=DEBUG")

    def config(self, kind, name):
        return (self.znode(f"/config/{kind}/{name}") or {"config": {}})["config"]

    def configs(self):
        """Returns the overrides of all brokers and topics."""
        return {(kind, name): self.config(kind, name)
                for kind, names in (("brokers", self.racks), ("topics", self.topics))
                for name in names}

    def reassign_tool(self, *args, chroot=""):
        """Returns the output. The exit status of 2.5.1 is 0 even after a failure."""
        package = "kafka.admin" if self.version < "3" else "org.apache.kafka.tools.reassign"
        if self.servers:
            args += ("--bootstrap-server", self.servers)
        if not self.servers or self.version < "2.6":
            args += ("--zookeeper", self.zookeeper + chroot)
        return self.run(f"{package}.ReassignPartitionsCommand", *args)[1]

    def execute(self, *args):
        return self.reassign_tool("--execute", "--reassignment-json-file", PLAN, *args)

    def kafops(self, *args, chroot=""):
        """Returns the exit status and the envelope of `kafops plan`."""
        done = subprocess.run(
            [os.environ["KAFOPS"], "plan", "--zookeeper", self.zookeeper + chroot, "--json",
             *map(str, args)], text=True, capture_output=True, check=False)
        assert done.stdout, done.stderr
        return done.returncode, json.loads(done.stdout)

    def create(self, topic, lists, *args):
        self.topics_tool("--create", "--topic", topic, *args, "--replica-assignment",
                         commas(":".join(map(str, replicas)) for replicas in lists))
        self.topics.append(topic)

    def delete(self, topic):
        self.run("put", f"/admin/delete_topics/{topic}", "-")
        wait("the deletion", lambda: not self.znode(f"/brokers/topics/{topic}"))

    def source(self):
        """The options that lead kafops to this cluster."""
        return (("--zookeeper", self.zookeeper) if self.zookeeper
                else ("--bootstrap-server", self.servers))

    def replicas(self, topic, partition=0):
        return self.znode(f"/brokers/topics/{topic}")["partitions"][str(partition)]

    def assignment(self):
        return {(topic, int(partition)): replicas for topic in self.topics for partition, replicas
                in self.znode(f"/brokers/topics/{topic}")["partitions"].items()}

    def state(self, topic, partition=0):
        return self.znode(f"/brokers/topics/{topic}/partitions/{partition}/state")

    def has_moved(self, topic, replicas, partition=0):
        return (self.replicas(topic, partition) == replicas
                and set(self.state(topic, partition)["isr"]) == set(replicas)
                and not self.znode(f"/brokers/topics/{topic}").get("adding_replicas")
                and not self.znode("/admin/reassign_partitions"))

    def wait_moved(self, topic, replicas, partition=0):
        wait(f"{topic}-{partition} on {replicas}",
             lambda: self.has_moved(topic, replicas, partition))

    def wait_idle(self):
        """The tool of 2.5.1 starts nothing while its previous request exists."""
        wait("the end of the request", lambda: not self.znode("/admin/reassign_partitions"))
