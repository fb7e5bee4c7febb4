# SPDX-License-Identifier: Apache-2.0
"""main.py SEEDS JOBS: judges the plan of each job on the cluster of each seed. See run.sh."""

import collections
import os
import signal
import sys
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field

import comparison
import examples
import generator
import tap
from case import apply
from judge import broken_rules, measure
from measures import changed_leaders
from scripted import serving

PROGRAM = os.environ["KAFOPS"]
RELEASE = os.environ.get("LAYOUTS_RELEASE")
IS_QUICK = bool(os.environ.get("LAYOUTS_QUICK"))
SECONDS = 300  # for one plan
# Exclusions and dead brokers put some limits out of any plan's reach.
LEAST_HOLDING = {"plain": 0.95, "leaders": 0.95, "variants": 0.8}
MOST_LEADER_CHANGES = 1.1  # times those of the release

GROUPS = {"plain": generator.JOBS, "leaders": generator.LEADER_JOBS, "variants": generator.VARIANTS}
EXTRAS = ("examples", "comparison")
RULES = "each plan follows the rules"
ADMITS = "a plan that misses a limit says so"
NO_FALSE_WARNING = "a plan that holds has no warning about its balance"
SAME = "the same input gives the same bytes"
SETTLED = "planning again after a plan finds nothing to do"


@dataclass
class Verdict:
    seed: int
    job: str
    values: dict = field(default_factory=dict)
    missed: list = field(default_factory=list)
    faults: dict = field(default_factory=dict)  # the evidence against a claim, by its text
    changed_leaders: int = 0
    changed_by_release: int = 0

    @property
    def holds(self):
        return not self.missed and RULES not in self.faults

    def report(self):
        rack_sizes, n_dirs = generator.shape_of(self.seed, self.job)
        word = "holds" if self.holds else "MISS"
        tap.note(f"{word} {self.job}, seed {self.seed}: {'+'.join(map(str, rack_sizes))} brokers, "
                 f"{n_dirs} log dirs")
        marks = dict.fromkeys(self.missed, "!")
        tap.note("  " + " ".join(f"{name}={value:.2f}{marks.get(name, '')}"
                                 for name, value in self.values.items()))
        for text, evidence in self.faults.items():
            tap.note(f"  FALSE that {text}: {evidence}")


def judge_plan(verdict, case, plan, after):
    broken = broken_rules(case, after)
    assert not broken, f"{broken[0]} ({len(broken)} in all)"
    verdict.values, verdict.missed = measure(case, after)
    if verdict.missed and not plan.uneven:
        verdict.faults[ADMITS] = "it misses " + ", ".join(verdict.missed)
    # In these cases, the judge leaves out measures that the plan may rightly warn of.
    has_all_measures = not case.has_few_partitions and not (case.dead and case.is_balance)
    if has_all_measures and not verdict.missed and plan.uneven_warnings:
        verdict.faults[NO_FALSE_WARNING] = plan.uneven_warnings[0]


def plan_again(verdict, cluster, plan, after):
    if cluster.plan(PROGRAM, SECONDS).text != plan.text:
        verdict.faults[SAME] = "the second output differs"
    cluster.change_to(after)
    items = cluster.plan(PROGRAM, SECONDS).items
    if items:
        verdict.faults[SETTLED] = f"{len(items)} partitions change, such as {items[0]}"


def try_case(seed, job):
    case = generator.make_case(seed, job)
    verdict = Verdict(seed, job)
    try:
        with serving(case) as cluster:
            plan = cluster.plan(PROGRAM, SECONDS)
            after = apply(case, plan.items)
            judge_plan(verdict, case, plan, after)
            if RELEASE and case.goal == "rebalance" and job in generator.JOBS:
                old_plan = cluster.plan(RELEASE, SECONDS)
                verdict.changed_by_release = changed_leaders(case, apply(case, old_plan.items))
                verdict.changed_leaders = changed_leaders(case, after)
            if not IS_QUICK:
                plan_again(verdict, cluster, plan, after)
    except AssertionError as failure:
        verdict.faults[RULES] = str(failure)
    return verdict


def try_cases(seeds, jobs):
    cases = [(seed, job) for seed in seeds for job in jobs if generator.has_case(seed, job)]
    with ThreadPoolExecutor(int(os.environ["LAYOUTS_AT_ONCE"])) as pool:
        for verdict in pool.map(lambda case: try_case(*case), cases):
            verdict.report()
            yield verdict


def claim_limits(group, verdicts):
    n_holding = sum(verdict.holds for verdict in verdicts)
    missed = collections.Counter(name for verdict in verdicts for name in verdict.missed)
    misses = "".join(f"; {count} miss {name}" for name, count in missed.most_common())
    tap.figure(f"{group}: {n_holding} of {len(verdicts)} plans hold{misses}")
    with tap.claim(f"{group}: at least {LEAST_HOLDING[group]:.0%} of the plans hold"):
        assert n_holding >= LEAST_HOLDING[group] * len(verdicts)


def claim_all(verdicts):
    for group, jobs in GROUPS.items():
        selected = [verdict for verdict in verdicts if verdict.job in jobs]
        if selected:
            claim_limits(group, selected)
    texts = [RULES, ADMITS, NO_FALSE_WARNING]
    if not IS_QUICK:
        texts += [SAME, SETTLED]
    for text in texts:
        with tap.claim(text):
            tap.equal([f"{verdict.job} {verdict.seed}" for verdict in verdicts if text in verdict.faults], [])
    ours = sum(verdict.changed_leaders for verdict in verdicts)
    theirs = sum(verdict.changed_by_release for verdict in verdicts)
    if ours or theirs:
        tap.figure(f"Balances change {ours:,} preferred leaders, and those of the release {theirs:,}.")
        with tap.claim(f"balances change at most {MOST_LEADER_CHANGES} times the release's leaders"):
            assert ours <= MOST_LEADER_CHANGES * theirs


def main(seeds, words):
    known = [job for jobs in GROUPS.values() for job in jobs]
    jobs = [job for word in words if word not in EXTRAS for job in GROUPS.get(word, [word])]
    if not set(jobs) <= set(known):
        sys.exit("--part takes these words: " + " ".join([*EXTRAS, *GROUPS, *known]))
    if "examples" in words:
        examples.run(PROGRAM)
    if "comparison" in words:
        comparison.run(PROGRAM, seeds)
    if jobs:
        claim_all(list(try_cases(seeds, jobs)))
    print(f"1..{len(tap.results)}")
    return int(not all(tap.results))


signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # so that the clusters are stopped
sys.exit(main([int(seed) for seed in sys.argv[1].split()], sys.argv[2].split()))
