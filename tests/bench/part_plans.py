# SPDX-License-Identifier: Apache-2.0
"""The speed of the form for 200,000 partitions on 63 scripted brokers, and the quality of plans."""

import re
import subprocess
from statistics import median

from cluster import PLAN
from terminal import both_consoles
from turns import PROGRAMS, TOOLS, command_ms, figure, pick, scripted_brokers, take_turns
from verdict import OURS, RELEASE, TIME, Peer, Row, compare_with_peer, number

CURSOR_ROW = r"(?m)^> \S+ +\d+ [^│\n]*"


def plan_ms(program, source, *goal):
    return command_ms([program, "plan", *goal, *source, "--output", "plan", "--timeout", 120],
                      "bench-", 20000)


def rested_ms(console, key):
    console.rest(30)
    return console.press(key)


def numbers_in_row(console):
    return re.findall(r"\d+", console.shows(CURSOR_ROW)[0])


def list_edit(console):
    """Types a replica list, accepts it, and undoes the edit."""
    before = numbers_in_row(console)
    times = [rested_ms(console, key) for key in "e\x151,2,3\r"]
    assert numbers_in_row(console) != before
    undo = rested_ms(console, "u")
    assert numbers_in_row(console) == before
    return sum(times) + undo


def matrix_edit(console):
    """The slowest key that changes a log dir, removes a replica, adds it, undoes, or moves the cursor."""
    console.press("m")
    remove, add = "\r\r" if console.shows("Enter remove") else "-+"  # a release may have other keys
    keys = [rested_ms(console, key) for key in "d" + remove]
    assert console.shows(r"(?m)^> .* 3>2 ")
    keys += [rested_ms(console, key) for key in add + "uuujk"]
    console.press("m")
    return max(keys)


def open_list(console):
    console.press(f":plan {PLAN}\r")
    console.wait(r"\b20,\d{3} partitions change")


def edits(consoles, rows="20,000 rows"):
    for console in consoles.values():
        open_list(console)

    def measure(console):
        return {"all": list_edit(console),
                "list": max(rested_ms(console, key) for key in "jjkk"),
                "matrix": matrix_edit(console)}

    samples = take_turns(21, measure, consoles)
    yield figure(f"An edit and its undo, plan of {rows}", TIME, pick(samples, "all"))
    yield figure(f"A key in the plan's list, {rows}", TIME, pick(samples, "list"))
    yield figure(f"A key in the matrix, {rows}", TIME, pick(samples, "matrix"))


def goal_key_ms(console):
    """The slowest of the keys that each restart the planner, and of a key while it works."""
    keys = []
    steps = ((" ", r"> +1 .*\[ \]"), (" ", r"> +1 .*\[x\] +\[x\]"), ("j", "> +2 "), ("k", "> +1 "))
    for key, effect in steps:
        console.rest(30)
        keys.append(console.press_until(key, effect))
    return max(keys)


def goal_page(console):
    """The release has no such page, so a key is compared with the wait for the planner."""
    console.press("7")
    console.wait("partitions change")
    console.press("jj")
    keys, plans = [], []
    for _ in range(5):
        keys.append(goal_key_ms(console))
        assert console.shows(r"Planning\.\.\."), "a key has waited for the planner"
        plans.append(console.press_until("", "partitions change"))
    row = Row("A key in the page Goal", f"{number(median(keys))} ms")
    compare_with_peer(row, Peer("the planner", limit=0.2), keys, plans)
    return row


def forms(source):
    plan_ms(PROGRAMS[RELEASE], source, "--drain", "8,11", "--output-file", PLAN)
    with both_consoles(*source, "--view", "dirs") as consoles:
        for console in consoles.values():
            console.wait("126 log dirs")
        yield goal_page(consoles[OURS])
        yield from edits(consoles)


def quality():
    """goalbench has the limits, and fails if a plan misses one."""
    lines = subprocess.check_output([TOOLS / "goalbench"], text=True).splitlines()
    percent = {name: float(value) for name, value, _ in map(str.split, lines)}
    busiest = max(percent["goal_traffic_led_above_best"], percent["goal_traffic_written_above_best"])
    yield Row("Bytes above the minimum, 1,000 small clusters", f"{percent['goal_small_above_least']:g} %")
    yield Row("Bytes above a lower bound, 100 large clusters", f"{percent['goal_large_above_bound']:g} %")
    yield Row("Busiest broker above the optimum, `--by traffic`", f"{busiest:g} %")


def figures():
    shape = ("--topics", 10000, "--partitions", 20, "--brokers", 63, "--new-brokers", 3)
    with scripted_brokers(*shape) as brokers:
        yield from forms(brokers.source)
    yield from quality()
