# SPDX-License-Identifier: Apache-2.0
"""The speed of plans for 200,000 partitions on 63 scripted brokers, and their quality."""

import subprocess

from cluster import PLAN
from terminal import both_consoles
from turns import PROGRAMS, TOOLS, command_ms, figure, pick, scripted_brokers, take_turns
from verdict import OURS, RELEASE, TIME, Peer, Row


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


def edit_ms(console):
    """The sum of the keys that type a replica list, accept it, and undo the edit."""
    def press(key):
        console.rest(30)
        return console.press(key)

    took = sum(press(key) for key in "\r\x151,2,3\r")
    assert console.shows(r"> bench-.* 1,2,3 ")
    took += press("u")
    assert not console.shows(r"> bench-.* 1,2,3")
    return took


def edits(source):
    plan_ms(PROGRAMS[RELEASE], source, "--drain", "8,11", "--output-file", PLAN)
    with both_consoles(*source, "--view", "dirs") as consoles:
        for console in consoles.values():
            console.wait("126 log dirs")
            console.press(f":plan {PLAN}\r")
            console.wait(r"20,\d{3} partitions change")
        yield figure("An edit and its undo, plan of 20,000 rows", TIME, take_turns(21, edit_ms, consoles))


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
        yield from edits(brokers.source)
    yield from quality()
