# SPDX-License-Identifier: Apache-2.0
"""The console on scripted brokers with 200,000 partitions."""

import signal
from statistics import mean

from terminal import LOADED, Console, both_consoles, first_screen_ms, idle_shares
from turns import figure, large_cluster, pick, scripted_brokers, take_turns
from verdict import DELAY, MEMORY, SHARE, TIME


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
