# SPDX-License-Identifier: Apache-2.0
"""Routine work, by kafops or by Kafka's tools. None of it may raise an alarm."""

import json
import re
import subprocess
import time

from cluster import PLAN, SANDBOX, disks, entry, log_dir, plan_text, sandbox
from tap import wait

BROKERS = (1, 2, 3, 4)
MOVABLE = "orders,clicks,archive"
# A throttled copy gets 1 MB every 11 s, so a partition of `archive` waits for the episode.
SLOW, FAST = 20_000, 1_000_000_000


class Operator:
    """Changes the cluster, and remembers which topics it has created and deleted."""

    def __init__(self, cluster, account, random):
        self.cluster, self.account, self.random = cluster, account, random
        self.uses_kafops = False
        self.created, self.deleted = [], []
        self.run = None

    def set_up(self):
        cluster = self.cluster
        cluster.create("orders", self.layout(8, 3), "--config", "min.insync.replicas=2")
        cluster.create("clicks", self.layout(24, 2))
        cluster.create("archive", [[1, 2], [3, 4], [2, 3], [4, 1]])
        cluster.must("fill", "archive", 4, 800)
        if cluster.is_kraft:
            self.enlarge_metadata()
        sandbox("produce", 20, "orders|clicks")
        sandbox("consume", "billing", "orders,clicks")
        wait("the group's topic", lambda: any(name == "__consumer_offsets-0" for name, _ in disks()))
        cluster.topics.append("__consumer_offsets")
        self.settle()

    def enlarge_metadata(self):
        """On KRaft, kafops polls more rarely from 50 kB on."""
        lines = "".join(f"{f'wide{number}':x<240} 1 @1\n" for number in range(180))
        subprocess.run([SANDBOX, "make"], input=lines, text=True, check=True)

    def layout(self, n_partitions, factor):
        return [self.random.sample(BROKERS, factor) for _ in range(n_partitions)]

    def partitions(self, topic):
        return {key[1]: ids for key, ids in sorted(self.cluster.assignment().items()) if key[0] == topic}

    def is_settled(self):
        for key, replicas in self.cluster.assignment().items():
            state = self.cluster.state(*key)
            if not state or set(state["isr"]) != set(replicas):
                return False
        has_request = self.cluster.zookeeper and self.cluster.znode("/admin/reassign_partitions")
        return not has_request and not any(name.endswith("-future") for name, _ in disks())

    def settle(self):
        wait("all replicas to be in sync", self.is_settled)

    # moves

    def plan(self, *goal):
        return json.loads(self.account.must("plan", *goal, "--any-log-dir", "--output", "plan"))["partitions"]

    def start(self, entries, *options):
        PLAN.write_text(plan_text(*entries))
        if not self.uses_kafops:
            output = self.cluster.execute(*options)
            assert "Successfully started" in output, output
            return
        messages = self.account.home / "run"
        with messages.open("w") as output:
            self.run = self.account.spawn(
                "reassign", "--reassignment-json-file", PLAN, "--expect-partitions", len(entries),
                "--reuse-old-copies", "--operate", "--execute", *options, output=output)
        pattern = re.compile(r"Run (\S+) is saved")
        wait("the run", lambda: self.run.poll() is not None or pattern.search(messages.read_text()))
        assert pattern.search(messages.read_text()), messages.read_text()
        self.run_id = pattern.search(messages.read_text())[1]

    def start_slowly(self, entries):
        """Returns while a partition of `archive` is being copied."""
        if self.uses_kafops:
            self.start(entries, "--throttle", SLOW)
        else:
            self.list_new_replicas(entries)
            self.throttle(SLOW)
            self.start(entries)
        wait("a copy", lambda: any(len(ids) > 2 for ids in self.partitions("archive").values()))

    def list_new_replicas(self, entries):
        """The tool's own throttle can come too late, and would starve the topics with writes."""
        present = self.partitions("archive")
        new = [f"{planned['partition']}:{broker}" for planned in entries if planned["topic"] == "archive"
               for broker in planned["replicas"] if broker not in present[planned["partition"]]]
        setting = f"follower.replication.throttled.replicas=[{','.join(new)}]"
        self.cluster.configure("topics", "archive", setting)

    def throttle(self, rate):
        for broker in BROKERS:
            self.cluster.configure("brokers", broker, f"follower.replication.throttled.rate={rate},"
                                   f"leader.replication.throttled.rate={rate}")

    def speed_up(self):
        if not self.uses_kafops:
            self.throttle(FAST)
        elif self.run.poll() is None:
            self.account.change("reassign", "--control", self.run_id, "--throttle", FAST)

    def finish(self):
        if self.uses_kafops:
            self.run.wait(240)
        self.settle()
        if not self.uses_kafops:
            self.cluster.reassign_tool("--verify", "--reassignment-json-file", PLAN)

    def move(self, entries):
        self.start(entries)
        self.finish()
        for planned in entries:
            self.cluster.wait_moved(planned["topic"], planned["replicas"], planned["partition"])

    def broker_to_drain(self):
        """Not broker 1: faults may hit the result, and the metadata log is read from broker 1."""
        hosts = {broker for ids in self.partitions("archive").values() for broker in ids}
        return self.random.choice(sorted(hosts - {1}))

    def drain_plan(self, broker):
        return self.plan("--drain", broker, "--topic", MOVABLE)

    # topics

    def create(self, layout):
        topic = f"tmp{len(self.created)}"
        self.created.append(topic)
        self.cluster.create(topic, layout)
        self.settle()
        return topic

    def spare_topic(self):
        spare = [topic for topic in self.created if topic not in self.deleted]
        return spare[0] if spare else self.create(self.layout(6, 2))

    def delete(self, topic):
        self.deleted.append(topic)
        self.cluster.topics.remove(topic)
        if self.uses_kafops:
            cluster_id = json.loads(self.account.run("brokers", "--json").stdout)["cluster_id"]
            self.account.change("delete", "--topic", topic, "--expect-count", 1,
                                "--expect-cluster", cluster_id)
        else:
            self.cluster.topics_tool("--delete", "--topic", topic)
        wait("the deletion", lambda: not any(name.startswith(f"{topic}-") for name, _ in disks()))


def drain(operator):
    operator.move(operator.drain_plan(operator.broker_to_drain()))


def balance(operator):
    """Spreads the partitions evenly, each time in another way."""
    order = operator.random.sample(BROKERS, len(BROKERS)) * 2
    entries = []
    for topic in MOVABLE.split(","):
        for partition, present in operator.partitions(topic).items():
            target = order[partition % len(BROKERS):][:len(present)]
            if target == present:
                target.reverse()
            entries.append(entry(topic, target, partition))
    operator.move(entries)


def replication_factor(operator):
    for factor in (3, 2):
        operator.move(operator.plan("--replication-factor", factor, "--topic", "clicks"))


def log_dir_move(operator):
    partition, replicas = operator.random.choice(list(operator.partitions("archive").items()))
    broker = operator.random.choice(replicas)
    key = f"archive-{partition}", broker
    target = log_dir(broker, 2 if disks()[key][0].endswith("d1") else 1)
    log_dirs = [target if replica == broker else "any" for replica in replicas]
    operator.move([entry("archive", replicas, partition, log_dirs=log_dirs)])
    wait("the new log dir", lambda: target in disks().get(key, ()))


def cancel(operator):
    operator.start_slowly(operator.drain_plan(operator.broker_to_drain()))
    time.sleep(operator.random.uniform(0, 3))
    if operator.uses_kafops:
        operator.account.change("reassign", "--cancel", operator.run_id)
    else:
        wait("the cancel", lambda: operator.cluster.run("cancel")[0] == 0)  # a move may just have ended
        operator.speed_up()
    operator.finish()


def election(operator):
    uses_kafops, operator.uses_kafops = operator.uses_kafops, False
    orders = {partition: ids[1:] + ids[:1] for partition, ids in operator.partitions("orders").items()}
    operator.move([entry("orders", ids, partition) for partition, ids in orders.items()])
    cluster = operator.cluster
    if uses_kafops:
        operator.account.change("elect", "--topic", "orders")
    else:
        package = "kafka.admin" if cluster.version < "3" else "org.apache.kafka.tools"
        cluster.must(f"{package}.LeaderElectionCommand", "--bootstrap-server", cluster.servers,
                     "--election-type", "preferred", "--all-topic-partitions")
    wait("the election", lambda: cluster.state("orders")["leader"] == orders[0][0])


def create(operator):
    operator.create(operator.layout(operator.random.randint(1, 30), operator.random.randint(1, 3)))


def grow(operator):
    topic = operator.spare_topic()
    total = len(operator.partitions(topic)) + operator.random.randint(1, 20)
    if operator.uses_kafops:
        operator.account.change("add-partitions", "--topic", topic, "--total", total)
    else:
        operator.cluster.topics_tool("--alter", "--topic", topic, "--partitions", total)
    wait("the new partitions", lambda: len(operator.partitions(topic)) == total)


def delete(operator):
    operator.delete(operator.spare_topic())


def move_controller(operator):
    """KRaft has no such request: its active controller changes only when a node stops."""
    cluster = operator.cluster
    epoch = cluster.znode("/controller_epoch")
    cluster.must("delete", "/controller")
    wait("the election", lambda: cluster.znode("/controller_epoch") > epoch)


WORK = {work.__name__.replace("_", "-"): work for work in (
    drain, balance, replication_factor, log_dir_move, cancel, election, create, grow, delete,
    move_controller)}
