# SPDX-License-Identifier: Apache-2.0
"""The round trips of the commands that check for harm, on scripted clusters where there is none."""

import json
import sys
import tempfile
from pathlib import Path

from tap import happens
from turns import background, count_trips, figure, take_turns
from verdict import ONE_MORE_TRIP

CLUSTER = Path(__file__).resolve().parents[1] / "peer/cluster.py"
SETTINGS = {"log.retention.hours": "168", "log.retention.bytes": "-1", "log.cleanup.policy": "delete",
            "min.insync.replicas": "2", "inter.broker.protocol.version": "2.8"}
LED_BY_OTHER = {"replicas": [2, 1, 3], "leader": 1, "size": 6000000}
# The sizes of a busy partition are of different moments, so kafops compares its offsets.
BUSY = LED_BY_OTHER | {"logs": {2: {"size": 5000000}}}
STOP = ["safe-to-stop", 1], "SAFE"
ELECT = ["elect", "--topic", "orders", "--operate", "--execute"], "orders"


def trips_on_new_cluster(program, command, partition):
    folder = Path(tempfile.mkdtemp())
    data = {"brokers": {1: {}, 2: {}, 3: {}},
            "settings": {key: {"value": value} for key, value in SETTINGS.items()},
            "topics": {"orders": {"partitions": {0: partition}, "configs": {"retention.ms": "86400000"}}}}
    (folder / "data").write_text(json.dumps(data) + "\n")
    with background(sys.executable, CLUSTER, folder):
        assert happens((folder / "address").exists, 60), "the scripted cluster didn't start"
        return count_trips(program, *command, (folder / "ports").read_text().split())


def figures():
    for name, command, partition in (("`safe-to-stop`", STOP, LED_BY_OTHER),
                                     ("`safe-to-stop`, busy topic", STOP, BUSY),
                                     ("`elect`", ELECT, LED_BY_OTHER),
                                     ("`elect`, busy topic", ELECT, BUSY)):
        samples = take_turns(5, lambda program: trips_on_new_cluster(program, command, partition))
        yield figure(f"{name}, slow link", ONE_MORE_TRIP, samples)
