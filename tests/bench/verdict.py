# SPDX-License-Identifier: Apache-2.0
"""Judges the samples of a figure, and writes its row. Less is better in every figure."""

from dataclasses import dataclass, field
from statistics import median

OURS, RELEASE = "kafops", "release"
HEADER = "| What | kafops | Ratio | Note |"
WORSE_THAN_RELEASE = "worse than the release"


@dataclass
class Kind:
    """A sample is worse than the release's if it exceeds that sample * limit + slack."""
    unit: str
    limit: float = None  # None: the figure is only shown
    slack: float = 0


TIME = Kind("ms", limit=1.2, slack=2)
# The slowest of many keys, or a wait for a poll. Both depend on chance.
DELAY = Kind("ms", limit=1.5, slack=5)
MEMORY = Kind("MB", limit=1.1)
TRIPS = Kind("trips", limit=1.1)  # the count of `groups` varies by one
ONE_MORE_TRIP = Kind("trips", limit=1, slack=1)
SHARE = Kind("%")


@dataclass
class Peer:
    """Another tool or a floor. kafops may take `limit` times as long."""
    name: str
    limit: float
    is_goal: bool = False  # a miss is a known limit, and no failure
    compared: str = "as long"  # in the row's note


@dataclass
class Row:
    name: str
    value: str
    to_release: str = ""
    notes: list = field(default_factory=list)
    failures: list = field(default_factory=list)

    def text(self):
        notes = self.notes + [f"FAILED: {failure}" for failure in self.failures]
        return f"| {self.name} | {self.value} | {self.to_release} | {'; '.join(notes)} |"


def number(value):
    if value >= 10:
        return f"{value:,.0f}"
    return f"{value:.2g}"


def ratio(ours, theirs):
    return median(our / their for our, their in zip(ours, theirs, strict=True))


def check(row, miss, ours, allowed):
    """Noise hits single turns, so only a miss in more than four fifths of the turns fails."""
    turns = len(ours)
    assert turns >= 5, "fewer turns would fail by chance"
    missed = sum(our > most for our, most in zip(ours, allowed, strict=True))
    text = f"{miss} in {missed} of {turns} turns"
    if 5 * missed > 4 * turns:
        row.failures.append(text)
    elif 2 * missed > turns:
        row.notes.append(f"unclear: {text}")


def compare_with_peer(row, peer, ours, theirs):
    times = ratio(ours, theirs)
    row.notes.append(f"{peer.name} takes {number(1 / times)} times {peer.compared}")
    if not peer.is_goal:
        check(row, f"below {number(1 / peer.limit)}", ours, [their * peer.limit for their in theirs])
    elif times > peer.limit:
        row.notes.append(f"**known limit**, the goal is {number(1 / peer.limit)}")


def judge(name, kind, samples, peer=None):
    """`samples` has a list for OURS, RELEASE and the peer's name, with one value for each turn."""
    ours, release = samples[OURS], samples.get(RELEASE, [])  # the release may lack the feature
    assert all(value > 0 for value in ours + release), f"{name}: nothing was measured"
    row = Row(name, value=f"{number(median(ours))} {kind.unit}")
    if release:
        row.to_release = f"{ratio(ours, release):.2f}"
    if release and kind.limit:
        check(row, WORSE_THAN_RELEASE, ours, [old * kind.limit + kind.slack for old in release])
    if peer:
        compare_with_peer(row, peer, ours, samples[peer.name])
    return row
