# SPDX-License-Identifier: Apache-2.0
"""The speed of plans for 200,000 partitions on 63 scripted brokers, and their quality."""

import subprocess
from statistics import median

from cluster import PLAN
from terminal import both_consoles
from turns import PROGRAMS, TOOLS, command_ms, figure, pick, scripted_brokers, take_turns
from verdict import OURS, RELEASE, TIME, Peer, Row, compare_with_peer, number


def plan_ms(program, source, *goal):
    return command_ms([program, "plan", *goal, *source, "--output", "plan", "--timeout", 120],
                      "bench-", 20000)


def goals(source):
    samples = take_turns(5, lambda program: {
        "drain": plan_ms(program, source, "--drain", "8,11,14"),
        "rebalance": plan_ms(program, source, "--rebalance", "--topic", ".*")})
    drains, rebalances = pick(samples, "drain"), pick(samples, "rebalance")
    yield figure("`plan --drain`", TIME, drains)
    drain = Peer("a drain", limit=2, is_goal=True)
    rebalances[drain.name] = drains[OURS]
    yield figure("`plan --rebalance --topic '.*'`", TIME, rebalances, drain)


def rested_ms(console, key):
    console.rest(30)
    return console.press(key)


def list_edit(console):
    """Types a replica list, accepts it, and undoes the edit."""
    keys = [rested_ms(console, key) for key in "\r\x151,2,3\r"]
    assert console.shows(r"> bench-.* 1,2,3 ")
    undo = rested_ms(console, "u")
    assert not console.shows(r"> bench-.* 1,2,3")
    return {"all": sum(keys) + undo, "edit": max(keys)}


def matrix_edit(console):
    """The slowest key that changes a log dir, removes a replica, adds it, undoes, or moves the cursor."""
    console.press("m")
    remove, add = "\r\r" if console.shows("Enter remove") else "-+"  # a release may have other keys
    keys = [rested_ms(console, key) for key in "d" + remove]
    assert console.shows(r"> bench-.* 3>2 ")
    keys += [rested_ms(console, key) for key in add + "uuujk"]
    console.press("m")
    return max(keys)


def edits(consoles):
    """A release that can't edit in its matrix makes the edit in its list."""
    editors = []
    for console in consoles.values():
        console.press(f":plan {PLAN}\r")
        console.wait(r"20,\d{3} partitions change")
        if console.shows("L leader"):
            editors.append(console)
            console.press("m")
    assert consoles[OURS] in editors

    def measure(console):
        took = list_edit(console)
        if console in editors:
            took["edit"] = matrix_edit(console)
        return took

    samples = take_turns(21, measure, consoles)
    yield figure("An edit and its undo, plan of 20,000 rows", TIME, pick(samples, "all"))
    yield figure("A key in the matrix, 20,000 rows", TIME, pick(samples, "edit"))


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
        yield from goals(brokers.source)
        yield from forms(brokers.source)
    yield from quality()
