#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Makes the trace of a cluster with producers and consumer groups.

usage: busy_trace.py FILE [BROKERS [STUCK_GROUP]]

The trace begins at 03:00. The group clickstream is slow from 03:15, broker 3 dies at 03:20, and
nothing answers from 03:24. The brokers after the third have no replicas.
"""

import math
import struct
import sys

import mktrace as mk

ROUND_SECONDS = 10
STUCK_AT, SLOW_AT, DEATH_AT, SILENCE_AT = 120, 900, 1200, 1440
RECORD_BYTES = 2048
MIB_PER_SECOND = {
    "web.clicks": 9,
    "orders.events": 4,
    "web.sessions": 2.5,
    "mail.outbound": 0.8,
    "audit.log": 0.3,
    "tmp.load-test": 0.1,
}
GROUPS = {
    "billing": "orders.events",
    "clickstream": "web.clicks",
    "fraud-detection": "orders.events",
    "load-test": "tmp.load-test",
    "mailer": "mail.outbound",
    "session-stats": "web.sessions",
}


def end_of(topic, second):
    """The end of each partition. The rate rises and falls in waves."""
    waves = 60 * math.sin(second / 170 + 2) + 5 * math.sin(second / 23 + len(topic))
    per_second = MIB_PER_SECOND.get(topic, 0) * 2**20 / RECORD_BYTES / mk.TOPICS[topic][0]
    return int((second + 100 + waves) * per_second)


def commit_of(group, second):
    if group == "clickstream" and second > SLOW_AT:
        second = (SLOW_AT + second) / 2
    if group == "load-test":
        second = min(second, DEATH_AT)
    return end_of(GROUPS[group], second - 1 - (second // ROUND_SECONDS * len(group)) % 5)


def report_disks(tr, broker, second):
    total = 8192 * mk.GIB
    dirs = []
    for i, held in enumerate(mk.held(broker)):
        grown = {
            name: [(p, size + end_of(name, second) * RECORD_BYTES, 0, 0) for p, size, *_ in parts]
            for name, parts in held.items()
        }
        free = total * (20 + broker * 13 % 70 + i) // 100
        dirs.append((f"/data/d{i + 1}/kafka", 0, grown, total, free))
    tr.answer(broker, 35, 4, mk.log_dirs(dirs))


def step(tr, broker, what, api, body, **more):
    tr.answer(broker, *api, struct.pack(">i", 0) + body, ev="traffic", what=what, **more)


def of_topic(topic, partitions):
    return mk.text16(topic) + mk.array32(partitions)


def described(group):
    ids = [struct.pack(">i", p) for p in range(mk.TOPICS[GROUPS[group]][0])]
    assigned = b"\0\0" + mk.array32([of_topic(GROUPS[group], ids)]) + struct.pack(">i", -1)
    member = b"".join(map(mk.text16, ("m-1", group + "-1", "/10.1.4.7")))
    member += struct.pack(">ii", 0, len(assigned)) + assigned
    texts = b"".join(map(mk.text16, (group, "Stable", "consumer", "range")))
    return b"\0\0" + texts + mk.array32([member])


def report_offsets(tr, broker, states, second):
    for what in ("starts", "stable ends", "ends"):
        topics = []
        for name in MIB_PER_SECOND:
            offset = 0 if what == "starts" else end_of(name, second)
            led = [p for p, state in enumerate(states[name]) if state["leader"] == broker]
            topics.append(of_topic(name, [struct.pack(">ihqq", p, 0, -1, offset) for p in led]))
        step(tr, broker, what, (2, 2), mk.array32(topics))


def report_past(tr, group: str) -> None:
    """A group is stuck only after kafops has read its past."""
    empty_past = struct.pack(">q", 0) + mk.array32([mk.text16(group)]) + mk.array32([])
    tr.answer(1, 1, 0, mk.array32([empty_past]), ev="traffic", what="past")


def report_round(tr, brokers, states, second, stuck_group):
    tr.lines.append({"t": tr.t, "ev": "traffic", "what": "begun"})
    for broker in brokers:
        report_disks(tr, broker, second)
        listed = [mk.text16(group) + mk.text16("consumer") for group in GROUPS if broker == 1]
        step(tr, broker, "groups", (16, 1), b"\0\0" + mk.array32(listed))
    step(tr, 1, "classic groups", (15, 1), mk.array32([described(group) for group in GROUPS]))
    for group, topic in GROUPS.items():
        offset = commit_of(group, min(second, STUCK_AT) if group == stuck_group else second)
        commits = [struct.pack(">iqhh", p, offset, 0, 0) for p in range(len(states[topic]))]
        step(tr, 1, "commits", (9, 3), mk.array32([of_topic(topic, commits)]) + b"\0\0", group=group)
    for broker in brokers[:3]:
        report_offsets(tr, broker, states, second)
    if stuck_group and second > STUCK_AT:
        report_past(tr, stuck_group)
    tr.lines.append({"t": tr.t, "ev": "traffic", "what": "ended"})


def main(path, n_brokers="3", stuck_group=None):
    brokers = list(range(1, int(n_brokers) + 1))
    states = mk.healthy()
    tr = mk.Trace(path)
    tr.conn("up")
    tr.put("root", rc="ok")
    for name, (_, replicas, _) in mk.TOPICS.items():
        mk.CONFIGS[name] = {"min.insync.replicas": str(max(replicas - 1, 1))}
    mk.load(tr, brokers, states, mk.TOPICS)
    for broker in brokers:
        tr.link(broker, "up")
    tr.asked()
    for second in range(0, SILENCE_AT, ROUND_SECONDS):
        report_round(tr.at(second), brokers, states, second, stuck_group)
        if second == DEATH_AT:
            mk.HOSTS = dict.fromkeys(brokers)
            mk.broker_dies(tr.at(second + 1), states, 3, seconds=0.25)
            brokers.remove(3)
    tr.at(SILENCE_AT).conn("connecting", error="refused", tries=1, loss="dropped")
    for broker in brokers:
        tr.link(broker, "failed", "connection refused")
    tr.at(SILENCE_AT + 300).conn("connecting", error="refused", tries=9, loss="dropped")
    tr.save()


if __name__ == "__main__":
    if len(sys.argv) not in (2, 3, 4):
        sys.exit(__doc__)
    main(*sys.argv[1:])
