# SPDX-License-Identifier: Apache-2.0
"""Compares the events of `kafops moves --watch` with the logs of the controller and the brokers.

A move is (TOPIC-PARTITION, None) for a reassignment, and (TOPIC-PARTITION, broker) between log
dirs. At every moment, what kafops shows for it must have been true a short time before.
"""

import re
from datetime import datetime, timezone

from cluster import HOME

LATE_S = 5  # ZooKeeper's watches take milliseconds, but the machine may be busy
DIR_LATE_S = 15  # kafops asks a broker for its log dirs every 5 s
EARLY_S = 1.5  # Kafka writes a log line after the change
STEP_S = 0.25
ENDED = ("done", "cancelled", "removed")

LIVE = re.compile(r"(?:all live brokers: |active brokers in the cluster: \w*Set\()([\d, ]*)")
ASSIGNED = re.compile(r"updated assignment of partition (\S+) to ReplicaAssignment\(replicas=(.*), "
                      r"addingReplicas=(.*), removingReplicas=(.*?)\)")
DELETION = re.compile(r"Deletion of topic (\S+) (\(re\)started|successfully completed)")
DIR_STATES = {"copying": re.compile(r"Created log for partition (\S+) in \S+-future"),
              "done": re.compile(r"successfully replaced with the future replica for (\S+)"),
              "cancelled": re.compile(r"Log for partition (\S+) is renamed to \S+-delete")}


def seconds(stamp):
    return datetime.fromisoformat(stamp[:23].replace(",", ".")).replace(
        tzinfo=timezone.utc).timestamp()


def ids(text):
    return [int(word) for word in re.findall(r"\d+", text)]


def topic_of(move):
    return move[0].rsplit("-", 1)[0]


def log_sizes():
    return {log: log.stat().st_size for log in HOME.glob("broker-*/*.log")}


class Logs:
    """What Kafka has logged since `sizes` were taken, when all brokers were alive."""

    def __init__(self, sizes, brokers):
        self.changes, self.is_kraft = {"live": [(0, set(brokers))]}, False
        for log, size in sizes.items():
            with log.open() as lines:
                lines.seek(size)
                for line in lines:
                    self.read(line, int(log.parent.name.split("-")[1]))
        for changes in self.changes.values():
            changes.sort(key=lambda change: change[0])

    def add_metadata_log(self, changes, since):
        self.is_kraft = True
        for key, values in changes.items():
            for change in values:
                if change[0] >= since:
                    self.changes.setdefault(key, []).append(change)

    def read(self, line, broker):
        def add(key, value):
            self.changes.setdefault(key, []).append((seconds(line), value))

        if match := LIVE.search(line):
            add("live", set(ids(match[1])))
        elif match := ASSIGNED.search(line):
            add((match[1], None), [ids(text) for text in match.groups()[1:]])
        elif match := DELETION.search(line):
            add(match[1], "deleted" if match[2].endswith("completed") else "deleting")
        for state, pattern in DIR_STATES.items():
            if match := pattern.search(line):
                add((match[1], broker), state)

    def at(self, key, time):
        return next((value for at, value in self.changes.get(key, [])[::-1] if at <= time), None)

    def moments(self, move, start, end):
        return [start, *(at for key in (move, topic_of(move), "live")
                         for at, _ in self.changes.get(key, []) if start < at <= end)]

    def is_moving(self, move, time):
        state = self.at(topic_of(move), time) != "deleted" and self.at(move, time)
        return state == "copying" if move[1] else bool(state and (state[1] or state[2]))

    def count_starts(self, move):
        moving = [self.is_moving(move, at) for at, _ in self.changes.get(move, [])]
        return sum(now and not before for before, now in zip([False, *moving], moving))


def reassignment_agrees(item, logs, move, time, suspects):
    replicas, adding, removing = logs.at(move, time)
    target = [broker for broker in replicas if broker not in removing]
    origin = [broker for broker in replicas if broker not in adding]
    live = logs.at("live", time)
    needed = adding if logs.is_kraft else target
    down = [b for b in needed if b not in live] if live.intersection(origin) else origin
    phase, waits_for = item["phase"], item["waiting_for"]
    if (item["target_replicas"], set(item["adding_replicas"])) != (target, set(adding)):
        return False
    if logs.at(topic_of(move), time) == "deleting":
        return (phase, waits_for) == ("stuck", None)
    if down:
        return phase == "stuck" and waits_for in down
    if phase == "finishing":
        return not all(logs.is_moving(move, t) for t in logs.moments(move, time, time + LATE_S))
    if phase == "waiting-for-replica":
        return waits_for in suspects and waits_for in target and waits_for not in adding
    return waits_for in suspects if phase == "stuck" else bool(adding)


def agrees(item, logs, move, time, suspects):
    """`suspects` are brokers with a fault that the controller doesn't log."""
    if not item or item["phase"] in (*ENDED, "leftover-entry"):
        return not logs.is_moving(move, time)
    if item["phase"] == "submitted" and item["bytes_done"] is None:  # else it has no bytes yet
        return not logs.is_moving(move, time)
    if not logs.is_moving(move, time):
        return False
    if not move[1]:
        return reassignment_agrees(item, logs, move, time, suspects)
    is_down = move[1] not in logs.at("live", time)
    if item["phase"] == "stuck":
        return item["waiting_for"] == move[1] and (is_down or move[1] in suspects)
    return not is_down


def ends_as_logged(item, logs, move, time):
    state = logs.at(move, time)
    if logs.is_moving(move, time) or not state:
        return False
    if move[1]:
        return item["phase"] == state
    return (item["phase"] == "done") == (state[0] == item["target_replicas"])


def check_progress(events):
    before = None
    for _, event in events:
        item = event["item"]
        done, total, percent = (item[key] or 0 for key in ("bytes_done", "bytes_total", "percent"))
        assert done <= total and percent <= 100, f"more than 100 %: {item}"
        if before and event["event"] != "move-started":
            assert done >= before[0] and percent >= before[1], f"progress fell: {item}"
        before = done, percent


def judge(events, logs, end, suspects=()):
    """Raises AssertionError at the first disagreement. Returns how late each phase was shown."""
    by_move = {move: [] for move in logs.changes if isinstance(move, tuple)}
    for event in events:
        move = f"{event['topic']}-{event['partition']}", event["item"]["broker"]
        by_move.setdefault(move, []).append((seconds(event["at"]), event))
    delays = []
    for move, shown in by_move.items():
        def moments(time):
            return logs.moments(move, time - (DIR_LATE_S if move[1] else LATE_S), time + EARLY_S)

        check_progress(shown)
        for at, event in shown:
            if event["event"] != "progress":
                delays.append(min(abs(at - t) for t in moments(at)))
            if event["item"]["phase"] in ("done", "cancelled"):
                assert any(ends_as_logged(event["item"], logs, move, t) for t in moments(at)), (
                    f"{move} didn't end so: {event}; logged: {logs.changes.get(move)}")
        start = min(at for at, _ in shown + logs.changes.get(move, []))
        steps = [start + i * STEP_S for i in range(int((end - start) / STEP_S))]
        for time in steps + [at for at, _ in shown]:
            item = next((event["item"] for at, event in shown[::-1] if at <= time), None)
            assert any(agrees(item, logs, move, t, suspects) for t in (time, *moments(time))), (
                f"{move} at {time:.2f}: {item}; logged: {logs.changes.get(move)}, "
                f"live: {logs.changes['live']}")
    return delays
