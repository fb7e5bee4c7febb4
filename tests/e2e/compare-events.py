#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""compare-events.py LOG EVENTS START: each state of a partition that lasted 3 s is among the events.

LOG is a broker's state change log, or the output of kafka-dump-log for the metadata log.
EVENTS is the output of kafops events --watch --partitions. The states must be in the same order.
START is when the recording began, in seconds since 1970.
"""
import json
import re
import sys
from datetime import datetime

CACHED = re.compile(r"^(\S+ \S+) .*Cached leader info .*topicName='(.*?)', partitionIndex=(\d+),"
                    r".* leader=(-?\d+),.* isr=\[(.*?)\]")
RECORD = re.compile(r"CreateTime: (\d+) .* payload: (\{.*)")
TOPICS = ("orders", "single", "busy")


def brokers(text):
    return frozenset(re.findall(r"\d+", text))


def logged(lines):
    """Yields time, partition, leader and ISR."""
    names, states = {}, {}
    for line in lines:
        if found := CACHED.search(line):
            time = datetime.strptime(found[1], "%Y-%m-%d %H:%M:%S,%f").timestamp()
            yield time, (found[2], int(found[3])), found[4], brokers(found[5])
        elif found := RECORD.search(line):
            record = json.loads(found[2])
            data = record["data"]
            if record["type"] == "TOPIC_RECORD":
                names[data["topicId"]] = data["name"]
            elif record["type"] in ("PARTITION_RECORD", "PARTITION_CHANGE_RECORD"):
                key = names[data["topicId"]], data["partitionId"]
                state = states.setdefault(key, {})
                state.update(data)
                yield int(found[1]) / 1000, key, str(state["leader"]), brokers(str(state["isr"]))


def main():
    expected, seen = {}, {}
    with open(sys.argv[1]) as log:
        for time, key, *state in logged(log):
            states = expected.setdefault(key, [])
            if time < float(sys.argv[3]):
                states.clear()
            if not states or states[-1][1] != state:
                states.append((time, state))
    with open(sys.argv[2]) as events:
        rows = [item for item in map(json.loads, events) if item.get("cause")]
    for row in sorted(rows, key=lambda row: row["at"]):
        key = row["topic"], row["partition"]
        if key[0] in TOPICS and key[1] is not None:
            leader, isr = seen.setdefault(key, [expected[key][0][1]])[-1]
            seen[key].append([row["after"] if row["event"] == "leader-changed" else leader,
                              isr if row["isr_after"] is None else brokers(row["isr_after"])])
    n_states = n_missing = 0
    for key, states in expected.items():
        ends = [time for time, _ in states[1:]] + [float("inf")]
        remaining = iter(seen.get(key, [states[0][1]]))
        for (time, state), end in zip(states, ends):
            if key[0] in TOPICS and end - time >= 3:
                n_states += 1
                if state not in remaining:
                    n_missing += 1
                    print(f"missing: {key} {state}, of {states}, in {seen.get(key)}")
    print(f"{n_states} states lasted 3 s or more, and {n_missing} are missing")
    return n_missing > 0 or n_states < 20


if __name__ == "__main__":
    sys.exit(main())
