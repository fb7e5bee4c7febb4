# SPDX-License-Identifier: Apache-2.0
"""The console on 30 scripted brokers, with 20,000 names that share their first 90 characters."""

from cluster import PLAN
from part_console import key_in_lists
from part_plans import edits, plan_ms
from terminal import Console, both_consoles
from turns import PROGRAMS, figure, scripted_brokers, take_turns
from verdict import RELEASE, TIME

PREFIX = "bench-payments-fraud-detection-prod-v1-KSTREAM-AGGREGATE-STATE-STORE-repartition-changelog-"
TOPIC_ROWS = r"(?m)(^.{1,4}bench-\S+ .* ok .*\n){10}"


def first_screen_ms(program, source):
    with Console(program, *source, "--view", "topics") as console:
        return console.wait(TOPIC_ROWS)


def figures():
    shape = ("--topics", 20000, "--partitions", 10, "--brokers", 30, "--prefix", PREFIX)
    with scripted_brokers(*shape) as brokers:
        samples = take_turns(9, lambda program: first_screen_ms(program, brokers.source))
        yield figure("First screen, long names", TIME, samples)
        plan_ms(PROGRAMS[RELEASE], brokers.source, "--drain", "8", "--output-file", PLAN)
        with both_consoles(*brokers.source, "--view", "dirs") as consoles:
            for console in consoles.values():
                console.wait("60 log dirs")
            yield figure("A key in the lists, long names", TIME, take_turns(11, key_in_lists, consoles))
            yield from edits(consoles, "20,000 long names")
