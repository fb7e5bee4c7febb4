# SPDX-License-Identifier: Apache-2.0
"""What it costs to compare the caches of brokers, which kafops does in ZooKeeper mode without ZooKeeper."""

import resource
import socket
import struct

from load import idle_loads, take_load
from tap import note
from turns import command_ms, figure, large_cluster, pick, take_turns
from verdict import OURS, RELEASE, Kind, Row, number

STOP_TIME = Kind("ms", limit=1.5)
STOP_READINGS = Kind("answers", limit=1, slack=1)
BYTES = Kind("MB", limit=1.2)
SHOWN_TIME, SHOWN_BYTES = Kind("ms"), Kind("MB")
# The topic list reads little else, so Metadata has its largest share there.
VIEW_KEYS = {"overview": "1", "topics": "2"}


def full_metadata_mb(brokers):
    """Sends a Metadata request of version 9, without a client id and with a null list of topics."""
    request = struct.pack(">hhih", 3, 9, 0, -1) + bytes(6)
    with socket.create_connection(("127.0.0.1", brokers.port)) as link:
        link.sendall(struct.pack(">i", len(request)) + request)
        link.recv(1)
    return take_load(brokers).megabytes["Metadata"]


def children_processor_ms():
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return 1000 * (usage.ru_utime + usage.ru_stime)


def command_cost(program, brokers, args, text):
    before = children_processor_ms()
    took = command_ms([program, *args, *brokers.source, "--timeout", 120], text, 1)
    load = take_load(brokers)
    return {"time": took, "processor": children_processor_ms() - before,
            "bytes": load.total(), "metadata": load.megabytes["Metadata"]}


def stop_figures(brokers):
    full_mb = full_metadata_mb(brokers)
    samples = take_turns(9, lambda program: command_cost(program, brokers, ["safe-to-stop", 3], "SAFE"))
    # The answers about samples of topics add only a small fraction.
    readings = {name: [int(mb / full_mb) for mb in values]
                for name, values in pick(samples, "metadata").items()}
    yield figure("`safe-to-stop`", STOP_TIME, pick(samples, "time"))
    yield figure("`safe-to-stop`, processor time", SHOWN_TIME, pick(samples, "processor"))
    yield figure("`safe-to-stop`, full Metadata", STOP_READINGS, readings)
    yield figure("`safe-to-stop`, bytes read", SHOWN_BYTES, pick(samples, "bytes"))


def status_figure(brokers):
    samples = take_turns(5, lambda program: command_cost(program, brokers, ["status"], "200,000 partitions"))
    return figure("`status`, bytes read", BYTES, pick(samples, "bytes"))


def idle_row(view, ours, release):
    note(f"{view}, {OURS}: {ours.text()}")
    note(f"{view}, {RELEASE}: {release.text()}")
    times = ours.total() / release.total()
    row = Row(f"Idle {view}, bytes read in a minute", f"{number(ours.total())} MB", f"{times:.2f}")
    if times > BYTES.limit:
        row.failures.append(f"above {BYTES.limit} times the bytes of the release")
    return row


def figures():
    with large_cluster() as brokers:
        yield from stop_figures(brokers)
        yield status_figure(brokers)
    loads = idle_loads(VIEW_KEYS)
    for view in VIEW_KEYS:
        yield idle_row(view, loads[view, OURS], loads[view, RELEASE])
