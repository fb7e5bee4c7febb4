# SPDX-License-Identifier: Apache-2.0
"""main.py SETUP SEED [EPISODE...]: runs these episodes, or else a random set. See run.sh."""

import contextlib
import itertools
import signal
import subprocess
import sys
import time
import traceback
from random import Random

import debugger
from episodes import Generator
from faults import BROKER_FAULTS, ZOOKEEPER_FAULTS, WithoutZooKeeper
from judge import Judge
from kraft import cluster_of
from relays import LINKS
from routine import WORK
from tap import note

ROUTINE_PER_HALF = 25
ROUTINE_PER_LINK = 3
BUSY_LOOPS = 2
SLOW_FAULTS = ("stopped@narrow", "cannot-copy@narrow")
SETTINGS = ("zookeeper.session.timeout.ms=9000", "replica.lag.time.max.ms=15000",
            "log.segment.delete.delay.ms=1000", "log.index.size.max.bytes=1048576")


def random_halves(random, is_kraft):
    """Each half has each fault of a broker, once during a drain. The first half ends on slow links."""
    work = itertools.cycle(name for name in WORK if name != "move-controller" or not is_kraft)
    halves = [list(itertools.islice(work, ROUTINE_PER_HALF)) for _ in range(2)]
    for name in BROKER_FAULTS:
        first, second = random.sample(halves, 2)
        first.append(f"{name}-in-drain")
        second.append("killed-while-suspended" if name == "killed" else name)
    if not is_kraft:
        for name in ZOOKEEPER_FAULTS:
            random.choice(halves).append(name)
    idle, busy = (random.sample(half, len(half)) for half in halves)
    idle += SLOW_FAULTS
    idle += [f"{next(work)}@{link}" for link in LINKS for _ in range(ROUTINE_PER_LINK)]
    return idle, busy


def run(generator, names):
    for name in names:
        episode = generator.run(name)
        note(f"{time.strftime('%T')} {episode.name}: {time.time() - episode.begin:.0f} s")


def generate(generator, idle, busy, stack):
    """Returns False if an episode didn't end. The earlier ones are still worth judging."""
    try:
        run(generator, idle)
        for _ in range(BUSY_LOOPS if busy else 0):
            stack.callback(subprocess.Popen(["sh", "-c", "while :; do :; done"]).kill)
        run(generator, busy)
    except Exception:
        note(f"{generator.episodes[-1].name}\n{traceback.format_exc()}")
        return False
    return True


def main(setup, seed, *names):
    version, _, alone = setup.partition("-")
    random = Random(f"{setup} {seed}")
    options = [word for setting in SETTINGS for word in ("--set", f"*:{setting}")]
    if version >= "4":
        options += ["--controllers", 1]
    elif not names or ZOOKEEPER_FAULTS.keys() & {name.partition("@")[0] for name in names}:
        options += [*debugger.OPTIONS, *WithoutZooKeeper.start_relay()]
    with cluster_of(version, "----", *options) as cluster:
        source = ("--bootstrap-server", cluster.servers) if alone else cluster.source()
        idle, busy = (names, ()) if names else random_halves(random, cluster.is_kraft)
        with contextlib.ExitStack() as stack:
            generator = Generator(cluster, source, random, stack)
            is_complete = generate(generator, idle, busy, stack)
            watched_until = time.time()
        judge = Judge(generator)
        has_passed = judge.check(watched_until)
        judge.print_figures(f"{setup}, seed {seed}, {len(busy)} episodes next to busy loops")
    return is_complete and has_passed


signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # so that the cluster is stopped
sys.exit(not main(*sys.argv[1:]))
