# SPDX-License-Identifier: Apache-2.0
"""The console on a real ZooKeeper with 50,000 partitions. The brokers refuse connections."""

import subprocess
import time
from statistics import median

from cluster import Cluster
from terminal import LOADED, TOPIC_ROWS, Console
from turns import PROGRAMS, TOOLS, background, figure, fresh_state, pick, scripted_brokers, take_turns, words
from verdict import DELAY, MEMORY, TIME, Peer

SHAPE = ("--topics", 2000, "--partitions", 25)


def tool(name, *args):
    return subprocess.check_output(words([TOOLS / name, *args]), text=True)


def bare_read(zookeeper):
    _, seconds, _ = tool("zkread", zookeeper, "--windows", 500).splitlines()[-1].split()
    return {"loaded": float(seconds) * 1000}


def change_ms(console, zookeeper):
    """Shrinks and expands an ISR of the first topic. zkseed prints when it has sent a change."""
    times = []
    with background(TOOLS / "zkseed", zookeeper, "change", "--topics", 1, "--partitions", 1,
                    "--count", 4, "--per-line", 1) as writer:
        for state in ("under", "ok") * 2:
            console.rest(800)  # more changes would reach the console's limit for slow terminals
            print(file=writer.stdin, flush=True)
            console.wait(rf"(?m)^..bench-00000 +\d+ +\d+ +{state} ")
            shown = time.time()
            sent_us = int(writer.stdout.readline().split()[0])
            times.append(shown * 1000 - sent_us / 1000)
    return median(times)


def session(program, zookeeper):
    with Console(program, "--zookeeper", zookeeper, "--view", "topics") as console:
        first = console.wait(TOPIC_ROWS)
        loaded = console.wait(LOADED)
        change = change_ms(console, zookeeper)
        return {"first": first, "loaded": loaded, "change": change, "memory": console.peak_mb()}


def key_in_outage(program, zookeeper, env):
    with Console(program, "--zookeeper", zookeeper, "--view", "topics", env=env) as console:
        console.wait(r"bench-\d+ .* under ")
        return console.slowest_key(until=LOADED, then_ms=1500)


def figures():
    # The heap starts at its full size, because each step of growth pauses ZooKeeper.
    heap = ("--zk-jvm", "-Xms2g", "--zk-jvm", "-Xmx2g")
    with Cluster("2.8.2", "", *heap) as cluster, scripted_brokers(*SHAPE, mode="refusing") as brokers:
        zookeeper = cluster.zookeeper
        tool("zkseed", zookeeper, "seed", "--port", brokers.port, *SHAPE)
        bare_read(zookeeper)  # warms the JVM up
        floor = Peer("a bare client", limit=1.3)
        samples = take_turns(7, lambda program: session(program, zookeeper),
                             peers={floor.name: lambda: bare_read(zookeeper)})
        yield figure("First screen, ZooKeeper", DELAY, pick(samples, "first"))
        yield figure("Full read, ZooKeeper", TIME, pick(samples, "loaded"), floor)
        yield figure("A change appears, ZooKeeper", DELAY, pick(samples, "change"))
        yield figure("Peak memory, ZooKeeper", MEMORY, pick(samples, "memory"))

        tool("zkseed", zookeeper, "change", *SHAPE, "--count", 50000)  # shrinks every ISR
        # From its second turn on, a console also finds the outage in its history.
        states = {program: fresh_state() for program in PROGRAMS.values()}
        samples = take_turns(7, lambda program: key_in_outage(program, zookeeper, states[program]))
        yield figure("Slowest key, all partitions under-replicated", DELAY, samples)
