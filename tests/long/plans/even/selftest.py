# SPDX-License-Identifier: Apache-2.0
"""The judge passes good plans, and fails bad plans for the right reason. The plans are written out here."""

import sys

from case import GB, MB, OFFSETS, TB, apply
from examples import THREE, ring, small_case
from generator import make_case
from judge import broken_rules, measure
from measures import Loads, by_size
from tap import claim, equal, results


def after(case, topic, lists):
    """`lists` has the new replicas of some partitions, by their number."""
    return apply(case, [{"topic": topic, "partition": number, "target_replicas": replicas,
                         "target_log_dirs": ["any"] * len(replicas)} for number, replicas in lists.items()])


def rules(case, lists):
    return [text.split(": ")[1] for text in broken_rules(case, after(case, "t", lists))]


def drain(**fields):
    topics = {"t": (GB, [[1, 2], [2, 1], [2, 3]])}
    return small_case("abcab", topics, "", goal="drain", leaving={1}, **fields)


GOOD_DRAIN = {0: [2, 4], 1: [2, 3]}
with claim("a good drain breaks no rule"):
    equal(rules(drain(), GOOD_DRAIN), [])

for change, rule in [({0: [1, 2]}, "the broker is not drained"),
                     ({0: [2, 3, 4]}, "the number of replicas is wrong"),
                     ({0: [2, 5]}, "a rack is left out"),
                     ({1: [3, 2]}, "a leader that stays loses its place"),
                     ({2: [2, 4]}, "the goal doesn't touch this partition")]:
    with claim(f"a drain fails if {rule}"):
        equal(rules(drain(), GOOD_DRAIN | change), [rule])

with claim("a dead or excluded broker may get no replica"):
    for case in drain(dead={4}), drain(excluded_brokers={4}):
        equal(rules(case, GOOD_DRAIN), ["a dead or excluded broker gets a replica"])

with claim("an excluded topic may not change"):
    equal(rules(drain(excluded_topics="t"), {0: [2, 4]}), ["the goal doesn't touch this partition"])


def misses(orders):
    """Spreads the leaders of three brokers. `orders` has the new lists of the uneven topics."""
    topics = {"hot": (GB, [THREE] * 12), "tiny": (MB, [THREE] * 12), OFFSETS: (MB, [THREE] * 12)}
    case = small_case("---", topics, "", goal="spread-leaders")
    layout = apply(case, [])
    layout.lists = [replicas for topic in topics for replicas in orders.get(topic, EVERY_ORDER * 2)]
    return measure(case, layout)[1]


EVERY_ORDER = ring(THREE, 3, 3) + ring([3, 2, 1], 3, 3)
LED_BY_1, LED_BY_OTHERS = [[1, 2, 3], [1, 3, 2]] * 4, [[2, 1, 3], [2, 3, 1], [3, 1, 2], [3, 2, 1]]
with claim("even leaders miss no limit"):
    equal(misses({}), [])
with claim("even numbers don't hide that one broker leads the large topic"):
    missed = misses({"hot": LED_BY_1 + LED_BY_OTHERS, "tiny": LED_BY_OTHERS * 3})
    equal(missed, ["led-bytes", "topic-leaders"])
with claim("... or coordinates the groups"):
    equal(misses({OFFSETS: LED_BY_1 + LED_BY_OTHERS, "tiny": LED_BY_OTHERS * 3}), ["coordinators"])
with claim("... or takes over all leaders of another"):
    equal(misses(dict.fromkeys(["hot", "tiny", OFFSETS], ring(THREE, 12, 3))), ["failover"])


def shares_in_gb(case):
    _, shares = Loads(case, case.before, case.members).replicas(by_size)
    return [round(share / GB) for _, share in sorted(shares.items())]


with claim("the brokers of a small rack have larger shares"):
    equal(shares_in_gb(small_case("abca", {"t": (GB, ring(THREE, 60, 3))}, "")), [30, 60, 60, 30])
with claim("with two racks, a rack holds one or two of three replicas"):
    equal(shares_in_gb(small_case("abbbb", {"t": (GB, ring(THREE, 60, 3))}, "")), [60, 30, 30, 30, 30])
with claim("a share stops where a small disk is half full"):
    equal(shares_in_gb(small_case("--", {"t": (10 * GB, [[1]] * 160)}, "", disks={2: TB})), [1100, 500])

with claim("an empty plan misses the limits of a new broker"):
    case = make_case(1, "add1")
    assert {"bytes", "replicas", "leaders"} <= set(measure(case, apply(case, []))[1])

with claim("needless copies miss the limits of the price"):
    case = make_case(1, "add1")
    layout = apply(case, [])
    layout.lists = [[(broker + 2) % 6 + 1 for broker in replicas] for replicas in layout.lists]  # rack mates
    layout.dirs = [dict.fromkeys(replicas, 0) for replicas in layout.lists]
    equal(broken_rules(case, layout), [])
    assert {"copied", "moves"} <= set(measure(case, layout)[1])

print(f"1..{len(results)}")
sys.exit(not all(results))
