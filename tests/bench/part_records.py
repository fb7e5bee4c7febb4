# SPDX-License-Identifier: Apache-2.0
"""Emptying 2,000 partitions on three real brokers of Kafka 4.4.0, against Kafka's tool."""

import json
import subprocess
from concurrent import futures
from datetime import datetime
from pathlib import Path

from cluster import PLAN, SANDBOX
from part_kraft import TOPICS, start_cluster
from turns import PROGRAMS, command_ms, figure, fresh_state, take_turns
from verdict import OURS, TIME, Peer

PARTITIONS = 25  # of each topic
TOOL = Peer("`kafka-delete-records`", limit=0.5, is_goal=True)


def fill(address):
    """So many keys reach each partition."""
    records = "".join(f"{key}:value\n" for key in range(20 * PARTITIONS))

    def fill_topic(topic):
        producer = ["kcat", "-P", "-K:", "-b", address, "-t", topic]
        subprocess.run(producer, input=records, text=True, check=True)

    # One producer takes about a second.
    with futures.ThreadPoolExecutor(20) as pool:
        list(pool.map(fill_topic, TOPICS))


def requests_ms(env: dict[str, str]) -> float:
    """From the intent in the journal until the last leader's answer."""
    lines = Path(env["XDG_STATE_HOME"], "kafops/journal").read_text().splitlines()
    times = [datetime.fromisoformat(json.loads(line)["at"]) for line in lines]
    return (max(times) - min(times)).total_seconds() * 1000


def figures():
    """bench.sh stops the cluster."""
    address = f"127.0.0.1:{start_cluster()['BROKER1_PORT']}"
    source = ["--bootstrap-server", address]
    entries = [{"topic": topic, "partition": number, "offset": -1}
               for topic in TOPICS for number in range(PARTITIONS)]
    PLAN.write_text(json.dumps({"version": 1, "partitions": entries}))
    ours = [PROGRAMS[OURS], "delete-records", "--offset-json-file", PLAN, *source]
    status = subprocess.run([PROGRAMS[OURS], "status", "--json", *source], capture_output=True, check=False)
    consent = ["--operate", "--execute", "--expect-count", len(TOPICS), "--accept-data-loss",
               "--expect-cluster", json.loads(status.stdout)["cluster_id"]]
    tool = [SANDBOX, "kafka", "--stock", "delete-records", "--offset-json-file", PLAN, *source]

    waits = []

    def empty_ms(args, text):
        fill(address)
        env = fresh_state()
        took = command_ms(args, text, len(entries), env)
        if args is not tool:
            waits.append(requests_ms(env))
        return took

    samples = take_turns(5, lambda args: empty_ms(args, "deleted"), {OURS: ours + consent},
                         {TOOL.name: lambda: empty_ms(tool, "low_watermark")})
    yield figure("`delete-records`, 2,000 partitions", TIME, samples, TOOL)
    yield figure("Its wait for the leaders' answers", TIME, samples | {OURS: waits}, TOOL)
    fill(address)
    samples = take_turns(5, lambda args: command_ms(args, "would-delete", len(entries)), {OURS: ours})
    yield figure("Its check alone", TIME, samples)
