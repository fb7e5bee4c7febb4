# SPDX-License-Identifier: Apache-2.0
"""The console and the commands on three real brokers of Kafka 4.4.0, with 2,000 partitions."""

import contextlib
import json
import random
import re
import socket
import struct
import subprocess
import time
from pathlib import Path
from statistics import mean

from cluster import PLAN, SANDBOX, sandbox
from terminal import LOADED, Console, both_consoles, first_screen_ms, idle_shares
from turns import PROGRAMS, command_figure, command_ms, count_trips, figure, now_ms, take_turns
from verdict import DELAY, OURS, SHARE, TIME, TRIPS, Peer, Row

TOPICS = [f"bench-{number}" for number in range(80)]
BROKERS = (1, 2, 3)
API_VERSIONS, ALTER_REASSIGNMENTS = 18, 45


def start_cluster():
    """Returns the sandbox's variables. As in production, the JVMs have their second compiler."""
    env = sandbox("up", "--kraft", "--kafka", "4.4.0", "--brokers", 3,
                  "--controllers", 1, "--separate-controllers", "--broker-jvm", "-XX:TieredStopAtLevel=4",
                  "--broker-jvm", "-Xms512m", "--broker-jvm", "-Xmx512m",
                  "--set", "*:broker.session.timeout.ms=30000",
                  "--set", "*:replica.high.watermark.checkpoint.interval.ms=5000")
    sandbox("make", "changing", 1, "@1,2,3")
    for first in range(0, len(TOPICS), 20):
        lines = "".join(f"{topic} 25 3\n" for topic in TOPICS[first:first + 20])
        subprocess.run([SANDBOX, "make"], input=lines, text=True, check=True)
        sandbox("sync")
    sandbox("fill", TOPICS[0], 100000)  # so that groups have a lag
    sandbox("commit", 100, "bench-.*")
    return dict(re.findall(r"(\w+)='?([^'\s]*)", env))


def connect(port):
    return socket.create_connection(("127.0.0.1", int(port))).makefile("rwb")


def request(broker, key, version, body):
    """Unlike Kafka's tools, this takes almost no processor time. The header is the flexible one."""
    frame = struct.pack(">hhihx", key, version, 1, -1) + body
    broker.write(struct.pack(">i", len(frame)) + frame)
    broker.flush()
    return broker.read(int.from_bytes(broker.read(4), "big"))


def warm_up(ports, source):
    """A broker in use has compiled the code that answers kafops."""
    for port in ports:
        with connect(port) as broker:
            for _ in range(6000):
                request(broker, API_VERSIONS, 3, b"\x06bench\x021\x00")
    for _ in range(100):
        command_ms([PROGRAMS[OURS], "describe", *source], "bench-", 2000)


def change_ms(console, broker):
    """From the controller's answer to a reorder of replicas, until the console shows the order."""
    times = []
    for order in [(2, 1, 3), (1, 2, 3)] * 3:
        console.rest(random.uniform(100, 600))  # spreads the changes over the controller's tick
        partitions = struct.pack(">bib3i3x", 2, 0, 4, *order)
        request(broker, ALTER_REASSIGNMENTS, 0, struct.pack(">ib", 30000, 2) + b"\x09changing" + partitions)
        begun = now_ms()
        console.wait(r"(?m)^> +0 +\d\S* +" + " ".join(map(str, order)))
        times.append(now_ms() - begun)
    return mean(times)


def changes(port, source):
    with both_consoles(*source) as consoles, connect(port) as broker:
        for console in consoles.values():
            console.press(":topic changing\r")
        samples = take_turns(7, lambda console: change_ms(console, broker), consoles)
    return figure("A change appears, KRaft", DELAY, samples)


def against_tools(source):
    def against(tool, tool_args, args, text, count, times_as_fast):
        return command_figure(f"`{args[0]}`, KRaft", [*args, *source], text, count, turns=7,
                              peer=Peer(f"`kafka-{tool}`", limit=1 / times_as_fast),
                              peer_args=[SANDBOX, "kafka", "--stock", tool, *tool_args, *source])

    yield command_figure("`describe`, KRaft", ["describe", *source], "\n", 2000, turns=51,
                         peer=Peer("`kcat -L`", limit=1.3, is_goal=True),
                         peer_args=["kcat", "-L", "-b", source[1]])
    yield against("topics", ["--describe"], ["topics"], "bench-", 80, times_as_fast=8)
    yield against("consumer-groups", ["--describe", "--all-groups", "--timeout", 120000], ["groups"],
                  "group-", 100, times_as_fast=8)
    PLAN.write_text(json.dumps({"version": 1, "topics": [{"topic": topic} for topic in TOPICS]}))
    layout = ["--broker-list", "1,2,3", "--topics-to-move-json-file", PLAN]
    yield against("reassign-partitions", ["--generate", *layout], ["plan", *layout, "--output", "plan"],
                  "bench-", 2000, times_as_fast=5)


def jvm_seconds(pid):
    """The processor time of a JVM, without that of its compilers."""
    nanoseconds = 0
    for thread in Path(f"/proc/{pid}/task").iterdir():
        with contextlib.suppress(OSError):  # the thread has ended
            if "CompilerThre" not in (thread / "comm").read_text():
                nanoseconds += int((thread / "schedstat").read_text().split()[0])
    return nanoseconds / 1e9


def broker_share(pids, pause):
    """The brokers' mean percentage of a core during pause(seconds)."""
    seconds = 30  # the interval of the rarest poll
    before = mean(map(jvm_seconds, pids))
    pause(seconds)
    return 100 * (mean(map(jvm_seconds, pids)) - before) / seconds


def idle(pids, source):
    with both_consoles(*source) as consoles:
        idle_shares(consoles, seconds=5)
        yield figure("Idle overview, KRaft", SHARE, idle_shares(consoles, seconds=30))
    with Console(PROGRAMS[OURS], *source) as console:
        console.wait(LOADED)
        console.rest(5000)
        watched = broker_share(pids, lambda seconds: console.rest(seconds * 1000))
    alone = broker_share(pids, time.sleep)
    yield Row("A broker with that console", f"{watched:.1f} %", notes=[f"{alone:.1f} % without"])


def trips(ports):
    for command, text in ("describe", "bench-"), ("status", "HEALTHY"), ("groups", "group-"):
        samples = take_turns(5, lambda program: count_trips(program, [command], text, ports))
        yield figure(f"`{command}`, slow link", TRIPS, samples)


def figures():
    """bench.sh stops the cluster."""
    random.seed(1)
    env = start_cluster()
    ports = [env[f"BROKER{broker}_PORT"] for broker in BROKERS]
    source = ["--bootstrap-server", f"127.0.0.1:{ports[0]}"]
    warm_up(ports, source)
    samples = take_turns(21, lambda program: first_screen_ms(program, source))
    yield figure("First screen, KRaft", TIME, samples)
    yield changes(ports[0], source)
    yield from against_tools(source)
    yield from trips(ports)
    yield from idle([env[f"BROKER{broker}_PID"] for broker in BROKERS], source)
