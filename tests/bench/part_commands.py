# SPDX-License-Identifier: Apache-2.0
"""Commands on scripted brokers with 200,000 partitions."""

import subprocess
import time
from pathlib import Path

from turns import (command_figure, figure, fresh_state, large_cluster, now_ms, scripted_brokers, take_turns,
                   words)
from verdict import Kind

CLUSTER_ID = "kNv3pXoQTmuHx2d0aFqZxw"  # of mdserve
WATCH_FOR_WRITES = Kind("ms", limit=1, slack=3000)


def first_request_ms(program, source):
    """The journal gets its first line right before the first request."""
    env = fresh_state()
    journal = Path(env["XDG_STATE_HOME"], "kafops/journal")
    args = [program, "delete", "--topic", "bench-01...", *source, "--operate", "--execute",
            "--expect-count", 1000, "--expect-cluster", CLUSTER_ID]
    begun = now_ms()
    with subprocess.Popen(words(args), env=env, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as run:
        while run.poll() is None and not journal.exists():
            time.sleep(0.002)
        took = now_ms() - begun
    assert '"phase":"intent"' in journal.read_text(), journal.read_text()[:2000]
    return took


def deletion_figure():
    old_ms = int(time.time() - 86400) * 1000
    # The groups read only among the first 1,000 topics, which stay.
    shape = ("--topics", 2000, "--partitions", 10, "--brokers", 12, "--groups", 500, "--newest-ms", old_ms)
    with scripted_brokers(*shape) as brokers:
        samples = take_turns(5, lambda program: first_request_ms(program, brokers.source))
    return figure("`delete`, 1,000 idle topics, until the first request", WATCH_FOR_WRITES, samples)


def figures():
    yield deletion_figure()
    with large_cluster() as brokers:
        yield command_figure("`describe`", ["describe", *brokers.source], "bench-", 200000, turns=9)
        yield command_figure("`status`", ["status", *brokers.source], "200,000 partitions", 1, turns=9)
        yield command_figure("`groups`, 10,000 groups", ["groups", *brokers.source], "-reader", 10000)
