# SPDX-License-Identifier: Apache-2.0
"""The console on scripted brokers with 200,000 partitions."""

import signal
import tempfile
from statistics import mean

from terminal import LOADED, Console, both_consoles, first_screen_ms, idle_shares
from turns import PROGRAMS, command_ms, figure, large_cluster, pick, scripted_brokers, take_turns
from verdict import DELAY, MEMORY, RELEASE, SHARE, TIME


def key_in_lists(console):
    """Opens the topics, the brokers, the log dirs and the groups, and moves the cursor in each."""
    times = []
    for key in "2jjkk3jjkk6jjkk0jjkk1":
        console.rest(40)
        times.append(console.press(key))
    return mean(times)


def key_while_dirs_arrive(program, brokers):
    brokers.send_signal(signal.SIGUSR1)
    with Console(program, *brokers.source, "--view", "dirs") as console:
        console.wait(LOADED)
        console.rest(1000)
        assert console.shows("3 brokers, 0 log dirs")
        brokers.send_signal(signal.SIGUSR2)
        key = console.slowest_key(until="3 brokers, 6 log dirs", then_ms=500)
        return {"key": key, "memory": console.peak_mb()}


def slowest_steady_key(console):
    """Four keys a second, for longer than the pause between two checks of the plan."""
    times = []
    for key in "jk" * 6:
        times.append(console.press(key))
        console.rest(250)
    return max(times[1:])  # the first key may arrive during a check


def throttle_key(console):
    return mean(console.press(key) for key in "10M\x7f\x7f\x7f")


def open_plan(source):
    plan = f"{tempfile.mkdtemp()}/plan.json"
    command_ms([PROGRAMS[RELEASE], "plan", "--drain", "8,11", *source, "--output", "plan",
                "--output-file", plan, "--timeout", 120], "bench-", 20000)
    with both_consoles(*source, "--view", "dirs") as consoles:
        for console in consoles.values():
            console.wait("126 log dirs")
            console.press(f":plan {plan}\r")
            console.wait(r"\b20,\d{3} partitions change")
        yield figure("Idle plan, 20,000 rows", SHARE, idle_shares(consoles, seconds=30))
        yield figure("Slowest key in that plan", DELAY, take_turns(5, slowest_steady_key, consoles))
        for console in consoles.values():
            console.press("c")
        yield figure("A key in its throttle", TIME, take_turns(5, throttle_key, consoles))


def figures():
    with large_cluster() as brokers:
        samples = take_turns(9, lambda program: first_screen_ms(program, brokers.source))
        yield figure("First screen", TIME, samples)
        with both_consoles(*brokers.source) as consoles:
            idle_shares(consoles, seconds=45)  # they read 50 topic configs a second
            for console in consoles.values():
                console.wait(r"(?s)Under min ISR +0 .* 10,000 groups")
            yield figure("Idle overview, 10,000 groups", SHARE, idle_shares(consoles, seconds=60))
            yield figure("A key in the lists", TIME, take_turns(11, key_in_lists, consoles))

    with scripted_brokers("--topics", 4000, "--partitions", 50) as brokers:
        samples = take_turns(9, lambda program: key_while_dirs_arrive(program, brokers))
        yield figure("Slowest key while log dirs arrive", DELAY, pick(samples, "key"))
        yield figure("Peak memory", MEMORY, pick(samples, "memory"))

    shape = ("--topics", 10000, "--partitions", 20, "--brokers", 63, "--new-brokers", 3)
    with scripted_brokers(*shape) as brokers:
        yield from open_plan(brokers.source)
