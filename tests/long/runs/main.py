# SPDX-License-Identifier: Apache-2.0
"""Runs scenarios on one version of Kafka. See run.sh."""

import signal
import statistics
import sys
import time

import debugger
import kraft_scenarios
import rates
import scenarios
from kraft import cluster_of
from tap import claim, note, results, skip
from trial import Trial, delays

# Each fetch takes 0.2 s. So even an unthrottled copy takes seconds, as over a network.
NETWORK = ("--set", "*:replica.fetch.min.bytes=9000000", "--set", "*:replica.fetch.wait.max.ms=200")

signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # so that the cluster is stopped
signal.signal(signal.SIGHUP, lambda *_: sys.exit(129))  # kafops must not inherit a nohup
ALL = {**scenarios.SCENARIOS, **kraft_scenarios.SCENARIOS}
SCENARIOS = {**ALL, **rates.SCENARIOS, "hidden-rate": scenarios.hidden_rate}
GROUPS = {"all": ALL, "rates": rates.SCENARIOS}
version, names = sys.argv[1], [name for word in sys.argv[2:] for name in GROUPS.get(word, [word])]
if not set(names) <= SCENARIOS.keys():
    sys.exit("Bail out! The scenarios are: " + " ".join(SCENARIOS))
if len({name in rates.SCENARIOS for name in names}) > 1:
    sys.exit("Bail out! The scenarios of rates.py need other broker settings. Run them separately.")
# Rates are measured with Kafka's own pause after a throttled fetch.
options = ("--set", "*:replica.fetch.backoff.ms=1000") if names[0] in rates.SCENARIOS else NETWORK
print(f"1..{len(names)}")
with cluster_of(version, "----", *options, *debugger.OPTIONS) as cluster:
    for name in names:
        if name in (kraft_scenarios.NEED_ZOOKEEPER if cluster.is_kraft
                    else kraft_scenarios.SCENARIOS):
            skip(name, "n/a")
            continue
        begun, trial = time.monotonic(), Trial(cluster, name)
        with claim(name):
            SCENARIOS[name](trial)
            trial.check()
        if not results[-1]:
            trial.explain()
        trial.clean_up()
        note(f"{time.monotonic() - begun:.0f} s")
if delays:
    note(f"{version}: {len(delays)} phases compared with Kafka's logs; shown "
         f"{statistics.median(delays) * 1000:.0f} ms from the nearest log line (median)")
sys.exit(not all(results))
