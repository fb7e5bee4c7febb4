# SPDX-License-Identifier: Apache-2.0
"""Counts what a command or an idle console reads from scripted brokers."""

import contextlib
import signal
from dataclasses import dataclass

from terminal import LOADED, Console
from turns import PROGRAMS, now_ms, scripted_brokers

CLUSTER = ("--topics", 2500, "--partitions", 20, "--brokers", 30, "--groups", 1000, "--writes", 10,
           "--prefix", "prod.eu-west-1.checkout.order-events-")
SETTLE_SECONDS = 60  # the first sizes, rates and topic configs
MINUTES = 2


@dataclass
class Load:
    """The answers of a minute or of a command, by the name of their API."""
    requests: dict
    megabytes: dict

    def total(self):
        return sum(self.megabytes.values())

    def without_metadata(self):
        return self.total() - self.megabytes["Metadata"]

    def text(self):
        return ", ".join(f"{api} {self.megabytes[api]:.1f} MB in {count:.0f}"
                         for api, count in self.requests.items())


def take_load(brokers, minutes=1):
    """Also restarts the counts."""
    brokers.send_signal(signal.SIGHUP)
    counts = [word.split(":") for word in brokers.stdout.readline().split()]
    return Load({api: int(requests) / minutes for api, requests, _ in counts},
                {api: int(size) / 1e6 / minutes for api, _, size in counts})


def rest(consoles, seconds):
    end = now_ms() + seconds * 1000
    while now_ms() < end:
        for console in consoles:
            console.rest(20)


def idle_loads(keys):
    """`keys` has the key of each view. Returns a Load for each view and program, on brokers of its own."""
    with contextlib.ExitStack() as stack:
        clusters, consoles = {}, []
        for view, key in keys.items():
            for name, program in PROGRAMS.items():
                brokers = clusters[view, name] = stack.enter_context(scripted_brokers(*CLUSTER))
                console = stack.enter_context(Console(program, *brokers.source, columns=120, rows=35))
                console.wait(LOADED)
                console.press(key)
                consoles.append(console)
        rest(consoles, SETTLE_SECONDS)
        for brokers in clusters.values():
            take_load(brokers)
        rest(consoles, MINUTES * 60)
        assert all(console.shows(LOADED) for console in consoles), "a console lost the cluster"
        return {key: take_load(brokers, MINUTES) for key, brokers in clusters.items()}
