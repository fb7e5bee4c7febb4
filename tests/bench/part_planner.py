# SPDX-License-Identifier: Apache-2.0
"""The time and the memory of `kafops plan`, against the release and against Kafka's tool."""

import json
import re
import subprocess

from cluster import PLAN, SANDBOX, sandbox
from turns import command_ms, command_usage, figure, peak_mb, pick, processor_ms, scripted_brokers, take_turns
from verdict import MEMORY, OURS, TIME, Peer

TOPICS = [f"bench-{number}" for number in range(80)]
N_OLD_TOPICS = 48


def plan_args(program, source, *goal):
    return [program, "plan", *goal, *source, "--output", "plan", "--timeout", 120]


def brokers_with(n_partitions, n_brokers, is_skewed=False):
    """Three more brokers are empty. In a skewed cluster, 60 % of the topics use two thirds of the brokers."""
    n_topics = n_partitions // 20
    options = ["--topics", n_topics, "--partitions", 20, "--brokers", n_brokers + 3, "--new-brokers", 3]
    if is_skewed:
        options += ["--old-topics", n_topics * 6 // 10]
    return scripted_brokers(*options)


def small_drain():
    with brokers_with(2000, 9) as brokers:
        samples = take_turns(21, lambda program: command_ms(
            plan_args(program, brokers.source, "--drain", 8), "bench-", 500))
    return figure("`plan --drain`, 2,000 partitions", TIME, samples)


def large_goals():
    with brokers_with(200000, 60) as brokers:
        def plan_ms(program, *goal):
            return command_ms(plan_args(program, brokers.source, *goal), "bench-", 20000)

        samples = take_turns(5, lambda program: {
            "drain": plan_ms(program, "--drain", "8,11,14"),
            "topics": plan_ms(program, "--rebalance", "--topic", ".*")})
    drains, balances = pick(samples, "drain"), pick(samples, "topics")
    yield figure("`plan --drain`", TIME, drains)
    drain = Peer("a drain", limit=2, is_goal=True)
    balances[drain.name] = drains[OURS]
    yield figure("`plan --rebalance --topic '.*'`", TIME, balances, drain)


def balance_usage(program, source):
    usage = command_usage(plan_args(program, source, "--rebalance"), "bench-", 100)
    return {"time": processor_ms(usage), "memory": peak_mb(usage)}


def skewed_balance(n_partitions, n_brokers):
    with brokers_with(n_partitions, n_brokers, is_skewed=True) as brokers:
        samples = take_turns(5, lambda program: balance_usage(program, brokers.source))
    name = f"`plan --rebalance`, {n_partitions:,} partitions"
    yield figure(f"{name}, processor time", TIME, pick(samples, "time"))
    yield figure(f"{name}, peak memory", MEMORY, pick(samples, "memory"))


def start_skewed_kafka():
    """Returns the options for a client. Broker 3 has none of the old topics. bench.sh stops the cluster."""
    env = sandbox("up", "--kraft", "--kafka", "4.4.0", "--brokers", 3, "--controllers", 1,
                  "--broker-jvm", "-Xmx512m", "--set", "*:broker.session.timeout.ms=30000")
    lines = [f"{topic} 25 @1,2\n" for topic in TOPICS[:N_OLD_TOPICS]]
    lines += [f"{topic} 25 2\n" for topic in TOPICS[N_OLD_TOPICS:]]
    for first in range(0, len(lines), 20):
        subprocess.run([SANDBOX, "make"], input="".join(lines[first:first + 20]), text=True, check=True)
        sandbox("sync")
    for rank, topic in enumerate(TOPICS[::16], 1):
        sandbox("fill", topic, 20000000 // rank)
    return ["--bootstrap-server", "127.0.0.1:" + re.search(r"BROKER1_PORT='?(\d+)", env)[1]]


def against_generate():
    source = start_skewed_kafka()
    PLAN.write_text(json.dumps({"version": 1, "topics": [{"topic": topic} for topic in TOPICS]}))
    tool = Peer("`kafka-reassign-partitions`", limit=1 / 5)
    generate = [SANDBOX, "kafka", "--stock", "reassign-partitions", "--generate", "--broker-list", "1,2,3",
                "--topics-to-move-json-file", PLAN, *source]

    def balance_ms(program):
        return command_ms(plan_args(program, source, "--rebalance"), "bench-", 10)

    samples = take_turns(5, balance_ms, peers={tool.name: lambda: command_ms(generate, "bench-", 2000)})
    return figure("`plan --rebalance`, KRaft", TIME, samples, tool)


def figures():
    """The figures of memory come first, while this script is small."""
    yield from skewed_balance(20000, 30)
    yield from skewed_balance(200000, 60)
    yield small_drain()
    yield from large_goals()
    yield against_generate()
