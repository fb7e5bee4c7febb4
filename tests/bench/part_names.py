# SPDX-License-Identifier: Apache-2.0
"""The console on 30 scripted brokers, with 20,000 names that share their first 90 characters."""

import time
from statistics import mean

from cluster import PLAN
from part_console import key_in_lists
from part_plans import edits, plan_ms
from terminal import Console, both_consoles
from turns import PROGRAMS, figure, now_ms, pick, scripted_brokers, take_turns
from verdict import DELAY, OURS, RELEASE, TIME, Peer

PREFIX = "bench-payments-fraud-detection-prod-v1-KSTREAM-AGGREGATE-STATE-STORE-repartition-changelog-"
TOPIC_ROWS = r"(?m)(^.{1,4}bench-\S+ .* ok .*\n){10}"


def first_screen_ms(program, source):
    with Console(program, *source, "--view", "topics") as console:
        return console.wait(TOPIC_ROWS)


def pattern_key_ms(console):
    """Each of these keys changes the matches: from none to all of the topics."""
    console.press("*")
    times = []
    for key in ".*1.*" + "\x7f" * 5:
        console.rest(40)
        times.append(console.press(key))
    console.press("\x1b")
    return mean(times)


def dates_ms(program, source):
    """Sorts by the newest record, and then filters by it, which shows when all dates are known."""
    with Console(program, *source, "--view", "topics") as console:
        console.wait(TOPIC_ROWS)
        console.rest(4000)  # until the first round of the groups has ended
        shown = console.press_until(":sort newest\r", r"(?m)(^.* \d+d ago .*\n){10}")
        begun = now_ms()
        console.press("/newest>90d\r")
        key = console.slowest_key(until="5,000 of 5,000 topics;", then_ms=100)
        return {"shown": shown, "all": shown + now_ms() - begun, "key": key}


def date_figures():
    """The release has no dates, so only our program is measured."""
    newest_ms = int(time.time() - 200 * 86400) * 1000
    shape = ("--topics", 5000, "--partitions", 10, "--brokers", 30, "--prefix", PREFIX)
    with scripted_brokers(*shape, "--newest-ms", newest_ms) as brokers:
        samples = take_turns(5, lambda program: dates_ms(program, brokers.source), {OURS: PROGRAMS[OURS]})
    all_dates = pick(samples, "all")
    wait = {"a wait for all dates": all_dates[OURS]}
    yield figure("Newest record of each topic", TIME, all_dates)
    yield figure("Newest record of the visible topics", TIME, pick(samples, "shown") | wait,
                 Peer(*wait, limit=0.5))
    yield figure("Slowest key during that search", DELAY, pick(samples, "key") | wait,
                 Peer(*wait, limit=0.1))


def figures():
    yield from date_figures()
    shape = ("--topics", 20000, "--partitions", 10, "--brokers", 30, "--prefix", PREFIX)
    with scripted_brokers(*shape) as brokers:
        samples = take_turns(9, lambda program: first_screen_ms(program, brokers.source))
        yield figure("First screen, long names", TIME, samples)
        with both_consoles(*brokers.source, "--view", "topics") as consoles:
            for console in consoles.values():
                console.wait(TOPIC_ROWS)
            samples = take_turns(11, pattern_key_ms, consoles)
            yield figure("A character of a pattern, long names", TIME, samples)
        plan_ms(PROGRAMS[RELEASE], brokers.source, "--drain", "8", "--output-file", PLAN)
        with both_consoles(*brokers.source, "--view", "dirs") as consoles:
            for console in consoles.values():
                console.wait("60 log dirs")
            yield figure("A key in the lists, long names", TIME, take_turns(11, key_in_lists, consoles))
            yield from edits(consoles, "20,000 long names")
