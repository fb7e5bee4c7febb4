#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Changes a KRaft cluster for kraft.sh. Unlike Kafka's tools, it takes almost no processor time.

  kraft.py create PORT TOPICS    creates so many topics of 100 partitions on brokers 2, 3 and 4
  kraft.py warm PORT             sends as many ApiVersions as a console does in half an hour
  kraft.py churn PORT TOPIC      makes ten changes a second
  kraft.py timed PORTS TOPIC     makes a change at each SIGUSR2, and prints the last time at which
                                 no broker's Metadata showed it (CLOCK_MONOTONIC, in ms)

A change swaps the first two replicas of partition 0. It is a single record, the weakest hint.
"""
import itertools
import signal
import socket
import struct
import sys
import threading
import time

METADATA, API_VERSIONS, CREATE_TOPICS, ALTER_REASSIGNMENTS = 3, 18, 19, 45
ORDERS = ((2, 1, 3), (1, 2, 3))
TIMEOUT_MS = 30000


def pack(form, *values):
    return struct.pack(">" + form, *values)


def text(value):
    return pack("h", len(value)) + value.encode()


def array(items):
    return pack("i", len(items)) + b"".join(items)


def ids(values):
    return array([pack("i", value) for value in values])


def connect(port):
    return socket.create_connection(("127.0.0.1", int(port))).makefile("rwb")


def request(broker, key, version, body):
    frame = pack("hhi", key, version, 1) + text("bench") + body
    broker.write(pack("i", len(frame)) + frame)
    broker.flush()
    return broker.read(struct.unpack(">i", broker.read(4))[0])


def create(port, count):
    broker = connect(port)
    assignment = array([pack("i", partition) + ids((2, 3, 4)) for partition in range(100)])
    names = [f"bench-{i}" for i in range(int(count))]
    for first in range(0, len(names), 50):  # a request may write 10,000 records at most
        topics = [text(name) + pack("ih", -1, -1) + assignment + array([])
                  for name in names[first:first + 50]]
        request(broker, CREATE_TOPICS, 2, array(topics) + pack("i?", TIMEOUT_MS, False))


def warm(port):
    broker = connect(port)
    for _ in range(18000):
        request(broker, API_VERSIONS, 3, b"\0\6bench\0021\0")


def reorder(broker, topic, order):
    """This request has only the flexible encoding."""
    body = (pack("bibb", 0, TIMEOUT_MS, 2, len(topic) + 1) + topic.encode()
            + pack("bib3i3x", 2, 0, 4, *order))
    # The answer ends with the partition's error code, its message and three lists of tags.
    if not request(broker, ALTER_REASSIGNMENTS, 0, body).endswith(topic.encode() + b"\2" + bytes(10)):
        sys.exit(f"kraft.py: can't reassign {topic}")


def churn(port, topic):
    broker, begun = connect(port), time.monotonic()
    for n, order in enumerate(itertools.cycle(ORDERS)):
        time.sleep(max(0, begun + n / 10 - time.monotonic()))
        reorder(broker, topic, order)


def shows(broker, topic, order):
    """The replicas are followed by the length of the ISR, which tells them from the ISR."""
    return ids(order) + pack("i", 3) in request(broker, METADATA, 4, array([text(topic)]) + b"\0")


def timed(ports, topic):
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR2])
    brokers = [connect(port) for port in ports.split(",")]
    writer = connect(ports.split(",")[0])
    print("ready", flush=True)
    for order in itertools.cycle(ORDERS):
        signal.sigwait([signal.SIGUSR2])
        unseen = time.monotonic()
        change = threading.Thread(target=reorder, args=(writer, topic, order))
        change.start()
        while True:
            begun = time.monotonic()
            if any(shows(broker, topic, order) for broker in brokers):
                break
            unseen = begun
            time.sleep(0.005)
        change.join()
        print(f"{unseen * 1000:.1f}", flush=True)


{"create": create, "warm": warm, "churn": churn, "timed": timed}[sys.argv[1]](*sys.argv[2:])
