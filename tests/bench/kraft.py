#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Changes a KRaft cluster for the bench. Unlike Kafka's tools, it takes almost no processor time.

  kraft.py create PORT TOPICS    creates so many topics of 100 partitions on brokers 2, 3 and 4
  kraft.py readers PORT TOPICS   creates so many topics on the only broker, each with records and a group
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

PRODUCE, OFFSET_COMMIT, FIND_COORDINATOR = 0, 8, 10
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


def crc32c(data):
    crc = 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = (crc >> 1) ^ (0x82F63B78 * (crc & 1))
    return crc ^ 0xFFFFFFFF


def record_batch(days_ago):
    """One record without key or value."""
    written = int((time.time() - days_ago * 86400) * 1000)
    checked = pack("hiqqqhii", 0, 0, written, written, -1, -1, -1, 1) + bytes([12, 0, 0, 0, 1, 1, 0])
    body = pack("ibI", -1, 2, crc32c(checked)) + checked
    return pack("qi", 0, len(body)) + body


def write_when_ready(broker, key, version, head, topic, data):
    """Repeats a request about partition 0 while its leader or the coordinator is starting."""
    partition = text(topic) + pack("ii", 1, 0)
    deadline = time.monotonic() + TIMEOUT_MS / 1000
    while partition + pack("h", 0) not in request(broker, key, version, head + array([partition + data])):
        if time.monotonic() > deadline:
            sys.exit(f"kraft.py: the broker refuses API {key} for {topic}")
        time.sleep(0.1)


def readers(port, count):
    broker = connect(port)
    batches = [record_batch(days_ago) for days_ago in (2, 1, 0)]
    names = [f"bench-{i}" for i in range(int(count))]
    request(broker, FIND_COORDINATOR, 1, text("any") + b"\0")  # creates __consumer_offsets
    for first in range(0, len(names), 200):
        some = names[first:first + 200]
        topics = [text(name) + pack("ih", 1, 1) + array([]) + array([]) for name in some]
        request(broker, CREATE_TOPICS, 2, array(topics) + pack("i?", TIMEOUT_MS, False))
        for name in some:
            for batch in batches:
                write_when_ready(broker, PRODUCE, 3, pack("hhi", -1, 1, TIMEOUT_MS), name,
                                 pack("i", len(batch)) + batch)
            group = text(f"reader-{name}") + pack("i", -1) + text("")
            write_when_ready(broker, OFFSET_COMMIT, 5, group, name, pack("q", 1) + text(""))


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


VERBS = {"create": create, "readers": readers, "warm": warm, "churn": churn, "timed": timed}
VERBS[sys.argv[1]](*sys.argv[2:])
