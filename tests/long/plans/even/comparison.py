# SPDX-License-Identifier: Apache-2.0
"""Prints the table of doc/speed.md that compares the plans of kafops with those of Kafka's --generate."""

import dataclasses
import json
import os
import statistics
import subprocess

import generator
import tap
from case import apply
from measures import EVENNESS, Loads, by_size, copied
from scripted import serving

SECONDS = 300  # for one plan
TOOL = "org.apache.kafka.tools.reassign.ReassignPartitionsCommand"
JOBS = {"drain": "Drain a broker", "add1": "Add a broker"}
PLANNERS = ("kafops", "`--generate`")
MEASURES = ("bytes", "replicas", "leaders")


def generate_options(case, folder):
    """--generate moves whole topics, so it gets only those that the job needs."""
    topics = {part.topic for index, part in enumerate(case.partitions) if case.may_change(index)}
    path = folder / "topics.json"
    path.write_text(json.dumps({"version": 1, "topics": [{"topic": topic} for topic in sorted(topics)]}))
    return ["--topics-to-move-json-file", str(path), "--broker-list", ",".join(map(str, case.members))]


def generate(cluster):
    """Returns the plan of Kafka's tool, in the form of `kafops plan --json`."""
    cluster.patch({"kraft": False})  # the tool can't read the scripted version of DescribeCluster
    command = ["java", "-cp", os.environ["KAFKA_JARS"] + "/*", TOOL, "--generate",
               "--bootstrap-server", cluster.address(), *generate_options(cluster.case, cluster.folder)]
    done = subprocess.run(command, capture_output=True, text=True, timeout=SECONDS)
    _, heading, proposal = done.stdout.partition("Proposed partition reassignment configuration")
    assert heading, f"Kafka's tool has no plan: {done.stdout[:300]}"
    return [{"topic": row["topic"], "partition": row["partition"], "target_replicas": row["replicas"],
             "target_log_dirs": row["log_dirs"]} for row in json.loads(proposal)["partitions"]]


def percentages(case, items):
    """The part of all bytes that is copied, and each measure's largest distance from a fair share."""
    after = apply(case, items)
    stored = sum(part.size * len(replicas) for part, replicas in zip(case.partitions, case.before.lists))
    # The shares of a drain assume that the other replicas stay, but --generate moves those too.
    loads = Loads(dataclasses.replace(case, goal="rebalance"), after, case.members)
    distances = [EVENNESS[name](loads) - 1 for name in MEASURES]
    return [100 * ratio for ratio in [copied(case, after, by_size) / stored, *distances]]


def measure_planners(program, seed, job):
    """Returns the percentages in the order of PLANNERS."""
    case = generator.make_case(seed, job)
    with serving(case) as cluster:
        ours = cluster.plan(program, SECONDS).items
        theirs = generate(cluster)
    rows = [percentages(case, ours), percentages(case, theirs)]
    for planner, row in zip(PLANNERS, rows):
        tap.note(f"{job}, seed {seed}, {planner}: " + " ".join(f"{value:.1f}" for value in row))
    return rows


def cell(values):
    return f"{statistics.median(values):.1f} % ({max(values):.1f} %)"


def run(program, seeds):
    tap.figure("| Job | Planner | Data copied | Bytes | Replicas | Leaders |")
    for job, title in JOBS.items():
        with tap.claim(f"{job}: both planners have a plan for each cluster"):
            by_seed = [measure_planners(program, seed, job) for seed in seeds]
            for planner, rows in zip(PLANNERS, zip(*by_seed)):
                cells = [cell(column) for column in zip(*rows)]
                tap.figure(f"| {' | '.join([title, planner, *cells])} |")
