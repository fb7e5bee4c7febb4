# SPDX-License-Identifier: Apache-2.0
"""A console that drives a run of 20,000 empty partitions on Kafka 2.8.2."""

import subprocess

from cluster import PLAN, Cluster, disks, entry, plan_text
from tap import happens
from terminal import LOADED, Console
from turns import figure, fresh_state, take_turns, words
from verdict import DELAY

TOPICS, PARTITIONS = 200, 100
# For thousands of partitions on a broker.
LARGE = ("--broker-jvm", "-Xmx2g", "--zk-jvm", "-Xmx1g", "--set", "*:log.index.size.max.bytes=4096",
         "--set", "*:log.segment.delete.delay.ms=1")


def resume(console):
    """Release 1.3 first shows a menu, and then asks a question."""
    console.press("7")
    console.wait("Resume a run|No process drives")
    if console.shows("Resume a run"):
        console.press("\r")
        console.wait("No process drives")
    console.press("c")
    console.wait(r"Resume it\?|(RUNNING|WAITING) .* done")
    if console.shows(r"Resume it\?"):
        console.press("yes\r")
        console.wait(r"(RUNNING|WAITING) .* done")


def is_settled(cluster):
    is_moving = any(len(replicas) > 1 for replicas in cluster.assignment().values())
    return not is_moving and len(disks()) == TOPICS * PARTITIONS


def key_in_run(program, cluster):
    """Each turn starts its own run, because a release may not read the run files of its successor."""
    assert happens(lambda: is_settled(cluster), 600), "the brokers still create or move logs"
    PLAN.write_text(plan_text(*(entry(topic, [1 + replicas[0] % 3], partition)
                                for (topic, partition), replicas in cluster.assignment().items())))
    env = fresh_state()
    options = ["--operate", *cluster.source()]
    # Without --parallel, hundreds of empty partitions move at once, and the next turn waits for them.
    start = [program, "reassign", *options, "--execute", "--reassignment-json-file", PLAN,
             "--expect-partitions", TOPICS * PARTITIONS, "--parallel", 50, "--for", "1s", "--timeout", 120]
    started = subprocess.run(words(start), env=env, capture_output=True, text=True)
    assert started.returncode == 4, started.stdout[-2000:] + started.stderr[-2000:]

    with Console(program, *options, env=env) as console:
        console.wait(LOADED)
        resume(console)
        done = console.shows(r"([\d,]+) of [\d,]+ done")[1]
        has_advanced = rf" (?!{done} )[\d,]+ of [\d,]+ done"
        slowest = console.slowest_key(until=has_advanced, then_ms=4000)
        console.press(":quit\r")
        console.wait("leave or interrupt")
        console.press("interrupt\r")
        return slowest


def figures():
    with Cluster("2.8.2", "---", *LARGE) as cluster:
        for number in range(TOPICS):
            cluster.create(f"t{number}", [[1 + number % 3]] * PARTITIONS)
        samples = take_turns(5, lambda program: key_in_run(program, cluster))
        yield figure("Slowest key, run of 20,000 partitions", DELAY, samples)
