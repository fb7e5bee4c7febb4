#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Makes the traces that are too large for the repository.

usage: long_trace.py incident|week|storm FILE
"""

import random
import sys

import mktrace as mk

CLUSTER_ID = "9lkx3AmZTqWkXrJVxXnI8g"
WEEK_SECONDS = 7 * 86400


def write_states(tr, states):
    for name, parts in states.items():
        for p, state in enumerate(parts):
            tr.node(f"/brokers/topics/{name}/partitions/{p}/state", state)


def report_disks(tr, broker):
    total = 1024 * mk.GIB
    dirs = [
        (f"/data/d{i + 1}/kafka", 0, held, total, total * (broker % 7 + i + 1) // 9)
        for i, held in enumerate(mk.held(broker))
    ]
    tr.link(broker, "up")
    tr.answer(broker, 35, 4, mk.log_dirs(dirs))


def incident(path):
    """ZooKeeper is away from 03:10 to 03:15, a config changes at 03:20, and broker 3 is down
    from 03:30 to 03:33. Its replicas are in sync at 03:35. The trace ends at 04:40."""
    tr = mk.Trace(path)
    states = mk.healthy()
    tr.conn("up")
    tr.put("root", rc="ok")
    mk.load(tr, mk.HOSTS, states, mk.TOPICS)
    for broker in mk.HOSTS:
        report_disks(tr, broker)
    tr.asked()
    tr.at(600).conn("connecting", error="refused", tries=1, loss="dropped")
    tr.at(900).conn("up")
    tr.put("loaded")
    config = {"version": 1, "config": {"retention.ms": "86400000"}}
    tr.at(1200).node("/config/topics/audit.log", config)
    mk.broker_dies(tr.at(1800), states, 3, seconds=0.25)
    tr.at(1980).children("/brokers/ids", [str(b) for b in mk.HOSTS])
    tr.node("/brokers/ids/3", mk.broker(mk.HOSTS[3], "r3"), None, True)
    write_states(tr.at(1981), {"tmp.load-test": mk.healthy()["tmp.load-test"]})
    for parts in states.values():
        for state in parts:
            state["isr"] = sorted({3, *state["isr"]}) if state["leader_epoch"] == 6 else state["isr"]
    del states["tmp.load-test"]
    write_states(tr.at(2100), states)
    tr.at(6000).conn("up")
    tr.save()


def week(path):
    """Without ZooKeeper. Every 12 s, a replica of 12 partitions leaves or joins the ISR."""
    tr = mk.Trace(path, zookeeper="")
    answers = [
        mk.metadata(mk.HOSTS, CLUSTER_ID, 1, {"orders": [(1, [1, 2, 3], isr, [])] * 12})
        for isr in ([1, 2, 3], [1, 2])
    ]
    tr.link(1, "up")
    tr.at(0).answer(1, 3, 5, answers[0], all=True)
    tr.asked()
    for i, second in enumerate(range(0, WEEK_SECONDS + 1, 12)):
        tr.at(second).answer(1, 3, 5, answers[i % 2], all=True)
    tr.save()


def storm(path):
    """From 2 s to 12 s, 500 partitions change their state each second."""
    tr = mk.Trace(path)
    chance = random.Random(1)
    topics = {f"{name}.{i}": (3, 3, 1) for name in mk.TOPICS for i in range(4)}
    tr.conn("up")
    tr.put("root", rc="ok")
    mk.load(tr, mk.HOSTS, {name: [mk.state(1, [1, 2, 3])] * 3 for name in topics}, topics)
    for i in range(5000):
        node = f"/brokers/topics/{chance.choice(list(topics))}/partitions/{i % 3}/state"
        isr = [1, 2] if chance.random() < 0.2 else [1, 2, 3]
        tr.at(2 + i / 500).node(node, mk.state(1, isr, 6 + i))
    tr.save()


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    {"incident": incident, "week": week, "storm": storm}[sys.argv[1]](sys.argv[2])
