# SPDX-License-Identifier: Apache-2.0
"""For each answer of Kafka's --generate, finds the --start and --shift that give it in kafops."""

import json
import random

from cluster import HOME, Cluster, commas
from tap import claim, equal, wait

INPUTS = 300
RACKS = ["a", "b", "B", "r1", "r10", "r2", "z\u00fcrich", "\uff21", "\U00020000"]


def topics_file(*topics):
    path = HOME.parent / "topics.json"
    path.write_text(json.dumps({"version": 1, "topics": [{"topic": topic} for topic in topics]}))
    return path


def compare(cluster, topic, brokers, *options, chroot="", order=None):
    """`order` is the sort key of Kafka's brokers, if Kafka doesn't sort them by id."""
    args = ["--topics-to-move-json-file", topics_file(topic),
            "--broker-list", commas(brokers), *options]
    output = cluster.reassign_tool("--generate", *args, chroot=chroot)
    assert "Proposed" in output, output
    rename = dict(zip(sorted(brokers, key=order), sorted(brokers)))
    theirs = {entry["partition"]: [rename[b] for b in entry["replicas"]]
              for entry in json.loads(output.splitlines()[-1])["partitions"]}

    def ours(start, shift):
        status, answer = cluster.kafops(*args, "--start", start, "--shift", shift,
                                        "--from", "zookeeper", chroot=chroot)
        equal(status, 0)
        return {item["partition"]: item["target_replicas"] for item in answer["items"]}

    draws = range(len(brokers))
    starts = (start for start in draws if ours(start, 0)[0][0] == theirs[0][0])
    assert any(ours(start, shift) == theirs for start in starts for shift in draws), (args, theirs)


def store_tree(cluster, chroot, brokers, racks, factor):
    for broker in brokers:
        cluster.must("put", f"{chroot}/brokers/ids/{broker}", json.dumps(
            {"version": 3, "jmx_port": -1, "endpoints": [f"PLAINTEXT://{cluster.zookeeper}"],
             **({"rack": random.choice(racks)} if racks else {})}))
    lists = {p: random.sample(brokers, factor) for p in range(random.randint(1, 40))}
    cluster.must("put", f"{chroot}/brokers/topics/t",
                 json.dumps({"version": 1, "partitions": lists}))
    for partition, replicas in lists.items():
        cluster.must("put", f"{chroot}/brokers/topics/t/partitions/{partition}/state", json.dumps(
            {"version": 1, "controller_epoch": 1, "leader_epoch": 0, "leader": replicas[0],
             "isr": replicas}))


def stored_trees(version):
    kinds = [("racks", RACKS, []), ("no racks", [], []),
             ("racks ignored", RACKS, ["--disable-rack-aware"])]
    with Cluster(version, "") as cluster:
        for number, (kind, names, options) in enumerate(kinds):
            with claim(f"{INPUTS // 3} layouts of stored trees equal Kafka's: {kind}"):
                for i in range(INPUTS // 3):
                    chroot = f"/tree-{number}-{i}"
                    listed = random.randint(1, 10)
                    brokers = random.sample(range(1100), listed + random.randint(0, 2))
                    racks = names and random.sample(names, random.randint(1, 5))
                    store_tree(cluster, chroot, brokers, racks, random.randint(1, min(listed, 5)))
                    compare(cluster, "t", brokers[:listed], *options, chroot=chroot)


def create_topics(cluster, ids):
    wait("the brokers", lambda: all(cluster.znode(f"/brokers/ids/{b}") for b in ids))
    for i in range(12):
        lists = [random.sample(ids, i % 4 + 1) for _ in range(random.randint(1, 14))]
        cluster.create(f"t{i}", lists)
    cluster.create("last", [ids])
    cluster.must("produce", "last", 0, 1)  # now every broker knows the topics


def compare_random(cluster, ids, count, *options, order=None):
    for topic in random.choices(cluster.topics, k=count):
        listed = random.randint(len(cluster.replicas(topic)), len(ids))
        compare(cluster, topic, random.sample(ids, listed), *options, order=order)


def running_clusters(version):
    count = INPUTS // 2
    with Cluster(version, "-----") as cluster:
        ids = list(cluster.racks)
        create_topics(cluster, ids)
        with claim(f"{count} layouts of a running cluster equal Kafka's: no racks"):
            compare_random(cluster, ids, count)

    ids = [3, 15, 16, 33, 105]
    sets = [word for n, b in enumerate(ids, 1) for word in ("--set", f"{n}:broker.id={b}")]
    with Cluster(version, "cabab", "--no-wait", *sets) as cluster:
        create_topics(cluster, ids)
        with claim(f"{count} layouts of a running cluster equal Kafka's: racks"):
            compare_random(cluster, ids, count)
        # With --bootstrap-server, the tool takes the brokers in the order of a Java HashMap.
        with claim("30 layouts without racks differ only in that Kafka orders ids modulo 16"):
            compare_random(cluster, ids, 30, "--disable-rack-aware", order=lambda b: b % 16)


def run(version):
    (stored_trees if version < "3" else running_clusters)(version)
