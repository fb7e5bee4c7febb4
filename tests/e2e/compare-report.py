#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""compare-report.py LOG REPORT: the offline topics and their times agree with the controller's log.

LOG is as for compare-events.py. REPORT is the output of kafops report --json. Only the time that
kafops has recorded counts, and each time may differ by one poll.
"""
import json
import runpy
import sys
from datetime import datetime
from pathlib import Path

POLL_S = 6  # a KRaft change that looks like a tick shows with the regular poll: 5 s and its jitter
logged = runpy.run_path(str(Path(__file__).with_name("compare-events.py")))["logged"]


def seconds(text):
    return datetime.fromisoformat(text.replace("Z", "+00:00")).timestamp()


def outages(log):
    """Yields topic, partition, start and end."""
    lost = {}
    for time, key, leader, _ in logged(log):
        if leader == "-1":
            lost.setdefault(key, time)
        elif key in lost:
            yield *key, lost.pop(key), time


def tenths(periods):
    return {tenth for *_, start, end in periods for tenth in range(int(start * 10), int(end * 10))}


def agrees(what, reported, expected, slack=0):
    print(f"{what}: {reported} in the report, {expected} in the log")
    return abs(reported - expected) <= slack


def main():
    report = json.loads(Path(sys.argv[2]).read_text())
    with open(sys.argv[1]) as log:
        offline = [one for one in outages(log) if one[2] >= seconds(report["since"])]
    gaps = tenths((seconds(item["from"]), seconds(item["at"]))
                  for item in report["items"] if item["kind"] == "gap")
    impact = [item for item in report["items"] if item["section"] == "impact"]
    total = next(item for item in impact if item["kind"] == "offline")
    topics = {item["name"]: item for item in impact if item["kind"] == "topic-offline"}
    recorded = tenths(offline) - gaps
    results = [agrees("start", seconds(total["from"]), min(recorded) / 10, POLL_S),
               agrees("end", seconds(total["at"]), max(recorded) / 10, POLL_S),
               agrees("topics", len(topics), len({one[0] for one in offline}))]
    for name, item in [(None, total), *topics.items()]:
        own = [one for one in offline if name in (None, one[0])]
        results += [agrees(name or "all topics", item["partitions"], len({one[:2] for one in own})),
                    agrees("seconds", item["duration_ms"] / 1000, len(tenths(own) - gaps) / 10, POLL_S)]
    return not all(results)


sys.exit(main())
