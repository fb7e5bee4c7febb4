# SPDX-License-Identifier: Apache-2.0
"""Measures runs and moves on real brokers for bench.sh. Prints lines of NAME VALUE.

The arguments select measurements (default: all).
"""

import json
import os
import random
import signal
import statistics
import subprocess
import sys
import time
from pathlib import Path

from cluster import HOME, PLAN, Cluster, disks, entry, plan_text, sandbox
from tap import note, wait

KAFKA = "2.8.2"
PTYBENCH = os.environ["top_builddir"] + "/tests/bench/ptybench"
MIB = 1 << 20
LOG = PLAN.with_name("run.log")
# For thousands of partitions on a broker.
LARGE = ("--broker-jvm", "-Xmx2g", "--zk-jvm", "-Xmx1g", "--set", "*:log.index.size.max.bytes=4096",
         "--set", "*:log.segment.delete.delay.ms=1")


def kafops(cluster, *args):
    return [os.environ["KAFOPS"], *map(str, args), "--zookeeper", cluster.zookeeper]


def start_run(cluster, *args):
    count = len(json.loads(PLAN.read_text())["partitions"])
    return subprocess.Popen(
        kafops(cluster, "reassign", "--operate", "--execute", "--reassignment-json-file", PLAN,
               "--expect-partitions", count, *args),
        stdout=subprocess.DEVNULL, stderr=open(LOG, "w"))


def ptybench(view, *args):
    return subprocess.check_output([PTYBENCH, *map(str, args)], text=True,
                                   env={**os.environ, "KAFOPS_VIEW": view}).split()


def create_topics(cluster, count, replicas_of):
    """Creates topics of 100 partitions, and waits until the brokers have their logs."""
    for number in range(count):
        cluster.create(f"t{number}", [replicas_of(number)] * 100)
    replicas = sum(map(len, cluster.assignment().values()))
    wait("the logs", lambda: len(disks()) >= replicas)


def plan_all(cluster, target_of):
    PLAN.write_text(plan_text(*(entry(topic, target_of(ids), partition)
                                for (topic, partition), ids in cluster.assignment().items())))


def count_moving(cluster):
    return sum(len(cluster.znode(f"/brokers/topics/{topic}").get("adding_replicas", ()))
               for topic in cluster.topics)


def follow():
    def requests():
        name = "kafka.network:type=RequestMetrics,name=TotalTimeMs,request=DescribeLogDirs"
        return [int(sandbox("jmx", "--broker", b, name, "Count")) for b in cluster.racks]

    with Cluster(KAFKA, "--", *LARGE, "--set", "*:replica.fetch.response.max.bytes=20000") as cluster:
        create_topics(cluster, 12, lambda _: [1])
        for topic in cluster.topics:
            cluster.must("fill", topic, 100, 2)
        plan_all(cluster, lambda _: [2])
        cluster.execute("--throttle", 20000)
        before, begun = requests(), time.monotonic()
        cpu = ptybench("moves", "idle", 60, *kafops(cluster))[0]
        seconds = time.monotonic() - begun
        most = max(now - then for now, then in zip(requests(), before))
        moving = count_moving(cluster)
    assert moving >= 1000, moving
    note(f"1,200 moves, {moving:,} at the end; {most} DescribeLogDirs to a broker in {seconds:.0f} s")
    print("follow_cpu", cpu)
    print("follow_gap", f"{seconds / (most - 1):.1f}")


def large():
    """The console resumes the run, and drives it while keys are typed."""
    def count_done():
        files = Path(os.environ["XDG_STATE_HOME"]).glob("kafops/runs/*/*.json")
        saved = json.loads(max(files, key=os.path.getmtime).read_text())
        return sum(part.get("state") == "done" for part in saved["partitions"])

    with Cluster(KAFKA, "---", *LARGE) as cluster:
        create_topics(cluster, 200, lambda number: [1 + number % 3])
        plan_all(cluster, lambda ids: [1 + ids[0] % 3])
        assert start_run(cluster, "--for", "1s").wait() == 4
        before = count_done()
        keys = ptybench("", "typing", "7\rcyes\r", 600, *kafops(cluster, "--operate"))
        done = count_done() - before
    assert done >= 100, "the console didn't drive the run"
    note(f"600 keys while {done:,} of 20,000 partitions moved: median {keys[0]}, slowest {keys[2]} ms")
    print("large_key", keys[1])


def drain():
    throttle = 1_000_000
    random.seed(1)
    with Cluster(KAFKA, "-----") as cluster:
        cluster.create("t", [random.sample(list(cluster.racks), 3) for _ in range(60)])
        cluster.must("fill", "t", 60, 900)
        items = cluster.kafops("--drain", 1, "--output-file", PLAN)[1]["items"]
        begun = time.monotonic()
        assert start_run(cluster, "--throttle", throttle).wait() == 0
        seconds = time.monotonic() - begun
    busiest = max(sum(item["bytes_to_copy"] for item in items if item[side][0] == broker)
                  for side in ("replicas", "adding") for broker in cluster.racks)
    note(f"a drain of {len(items)} partitions, 5 leaders, 4 targets, 1 MB/s: "
         f"{busiest / 1e6:.0f} MB on the busiest broker in {seconds:.0f} s")
    print("drain_use", f"{busiest / seconds / throttle * 100:.0f}")


def page():
    """Two consoles watch a drain, long enough for rates, sparklines and finished partitions."""
    random.seed(1)
    with Cluster(KAFKA, "-----") as cluster:
        cluster.create("t", [random.sample(list(cluster.racks), 3) for _ in range(60)])
        cluster.must("fill", "t", 60, 900)
        cluster.kafops("--drain", 1, "--output-file", PLAN)
        run = start_run(cluster, "--throttle", 600_000)
        wait("the first move", lambda: count_moving(cluster))
        env = {**os.environ, "PTYBENCH_KEY": "7", "PTYBENCH_TEXT": "RUNNING"}
        consoles = [subprocess.Popen([PTYBENCH + size, "idle", "90", *kafops(cluster)], text=True,
                                     stdout=subprocess.PIPE, env=env) for size in ("", "-wall")]
        rates = [int(console.communicate()[0].split()[2]) // 90 for console in consoles]
        assert run.poll() is None, "the run ended early"
        run.terminate()
        run.wait()
    note(f"the page of a drain to 4 brokers: {rates[0]} B/s at 80x24, {rates[1]} B/s at 160x50")
    print("page_rate", max(rates))


def small():
    def by_tool():
        sandbox("kafka", "reassign-partitions", "--execute", "--reassignment-json-file", PLAN)
        while count_moving(cluster):
            time.sleep(0.2)

    def by_kafops():
        assert start_run(cluster).wait() == 0, LOG.read_text()[-2000:]

    times = {by_tool: [], by_kafops: []}
    with Cluster(KAFKA, "---", *LARGE) as cluster:
        create_topics(cluster, 20, lambda _: [1, 2])
        for topic in cluster.topics:
            cluster.must("fill", topic, 100, 1)
        for way in by_tool, by_kafops, by_kafops, by_tool:
            plan_all(cluster, lambda ids: [1, 5 - ids[1]])
            begun = time.monotonic()
            way()
            times[way].append(time.monotonic() - begun)
            # A broker renames its old logs after the move has ended. Until then, the check refuses it.
            wait("the old logs' deletion",
                 lambda: len(disks()) == 4000 and not any(HOME.glob("broker-*/d[12]/*-delete")))
    tool, ours = (" and ".join(f"{seconds:.0f}" for seconds in both) for both in times.values())
    note(f"2,000 small partitions, there and back: Kafka's tool {tool} s, kafops {ours} s")
    print("small_ratio", f"{sum(times[by_kafops]) / sum(times[by_tool]):.2f}")


def writes():
    """40 partitions with writes move first, and then 100 without. Their writes equal the throttle."""
    def finished():
        nodes = {topic: cluster.znode(f"/brokers/topics/{topic}") for topic in cluster.topics}
        return {f"{topic}-{p}" for topic, node in nodes.items()
                for p, ids in node["partitions"].items()
                if 2 in ids and p not in node["adding_replicas"]}

    def rate(points):
        return statistics.linear_regression(*zip(*points)).slope / MIB

    with Cluster(KAFKA, "--", "--broker-jvm", "-Xmx1g") as cluster:
        for topic, partitions, records in ("idle", 100, 700), ("busy", 40, 800):
            cluster.create(topic, [[1]] * partitions)
            cluster.must("fill", topic, partitions, records)
        cluster.must("load", "busy", 40, 32)
        plan_all(cluster, lambda _: [1, 2])
        run, begun = start_run(cluster, "--throttle", 12 * MIB, "--parallel", 8), time.monotonic()
        copied, ended, early, late, written = {}, set(), [], [], []
        while run.poll() is None:
            time.sleep(0.5)
            sizes, now = disks(), time.monotonic() - begun
            copied.update({name: size for (name, broker), (_, size) in sizes.items()
                           if broker == 2 and name not in ended})
            ended = finished()
            written.append((now, sizes["busy-0", 1][1]))
            if now > 11:  # an idle quota allows a burst
                is_late = sum(name.startswith("busy") for name in ended) == 40
                (late if is_late else early).append((now, sum(copied.values())))
        assert run.returncode == 0 and rate(written) >= 0.29, (run.returncode, rate(written))
    note(f"throttle 12 MiB/s, writes 40 x {rate(written):.2f} MiB/s: copies at {rate(early):.1f} "
         f"MiB/s for {late[0][0]:.0f} s, then at {rate(late):.1f} MiB/s for {now - late[0][0]:.0f} s")
    print("writes_ratio", f"{rate(late) / rate(early):.2f}")


signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # so that the cluster is stopped
for measure in follow, drain, page, writes, small, large:
    if measure.__name__ in sys.argv[1:] or len(sys.argv) == 1:
        measure()
