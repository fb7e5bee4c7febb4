#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""raw_client.py HOST:PORT VERB ARGUMENTS: does on partition 0 what no real client does on request.

  hang TOPIC           writes a transactional record of an invented producer
  open TOPIC ID        begins a transaction with one record, and prints what `end` needs
  end ID PRODUCER EPOCH [abort]  commits or aborts it
  commit GROUP TOPIC OFFSET [METADATA]  commits without a member
  committed GROUP TOPIC  prints the offset and its metadata
  trim TOPIC OFFSET    deletes the records before the offset
  fill TOPIC COUNT BYTES HOURS [KEY]  writes records of this size and age; HOURS none: without a timestamp

HOST:PORT leads the partition. Each transactional record is dated two days ago.
"""
import io
import math
import socket
import sys
import time

from kafka_wire import array, ids, pack, take, take_text, text

RETRIABLE = {3, 6, 14, 15, 16, 51}


def call(address, key, version, body):
    with socket.create_connection(address, 30) as connection, connection.makefile("rb") as stream:
        request = pack("hhi", key, version, 1) + text("raw") + body
        connection.sendall(pack("i", len(request)) + request)
        return io.BytesIO(stream.read(take(stream, "i"))[4:])


def until_done(attempt):
    """attempt() returns an error code and a result."""
    deadline = time.monotonic() + 60
    while (answer := attempt())[0] in RETRIABLE and time.monotonic() < deadline:
        time.sleep(0.1)
    assert answer[0] == 0, f"error {answer[0]}"
    return answer[1]


def partition_error(answer, skip=4):
    answer.read(skip + 4)
    take_text(answer)
    answer.read(8)
    return take(answer, "h"), None


def coordinator(name, kind):
    def attempt():
        answer = call(leader, 10, 2, text(name) + pack("b", kind))
        _, error, _, _ = take(answer, "i"), take(answer, "h"), take_text(answer), take(answer, "i")
        return error, (take_text(answer), take(answer, "i"))

    return until_done(attempt)


def crc32c(data):
    crc = 0xffffffff
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ 0x82f63b78 * (crc & 1)
    return crc ^ 0xffffffff


def batch_of(checked):
    return pack("qiibI", 0, len(checked) + 9, -1, 2, crc32c(checked)) + checked


def produce(topic, name, batch):
    data = array([text(topic) + array([pack("ii", 0, len(batch)) + batch])])
    body = text(name) + pack("hi", -1, 30000) + data
    until_done(lambda: partition_error(call(leader, 0, 8, body), 0))


def write(topic, name, producer, epoch):
    written = int(time.time() - 2 * 86400) * 1000
    head = pack("hiqqqhii", 0x10, 0, written, written, producer, epoch, 0, 1)
    produce(topic, name, batch_of(head + b"\x12\0\0\0\x01\x06txn\0"))


def varint(n):
    n, out = (n << 1) ^ (n >> 63), b""
    while n > 127:
        n, out = n >> 7, out + bytes([n & 127 | 128])
    return out + bytes([n])


def fill(topic, count, size, hours, key=""):
    def record(number):
        body = b"\0\0" + varint(number) + varint(len(key) or -1) + key.encode()
        body += varint(int(size)) + bytes(int(size)) + b"\0"
        return varint(len(body)) + body

    written = -1 if hours == "none" else int((time.time() - float(hours) * 3600) * 1000)
    n = math.gcd(int(count), 20)
    head = pack("hiqqqhii", 0, n - 1, written, written, -1, -1, -1, n)
    batch = batch_of(head + b"".join(map(record, range(n))))
    for _ in range(int(count) // n):
        produce(topic, None, batch)


def hang(topic):
    write(topic, "invented", 987654, 0)


def begin(topic, name):
    def init():
        answer = call(address, 22, 1, text(name) + pack("i", 900000))
        _, error = take(answer, "i"), take(answer, "h")
        return error, (take(answer, "q"), take(answer, "h"))

    address = coordinator(name, 1)
    producer = until_done(init)
    body = text(name) + pack("qh", *producer) + array([text(topic) + ids(0)])
    until_done(lambda: partition_error(call(address, 24, 1, body)))
    write(topic, name, *producer)
    print(name, *producer)


def end(name, producer, epoch, how="commit"):
    body = text(name) + pack("qh?", int(producer), int(epoch), how == "commit")
    until_done(lambda: (take(io.BytesIO(call(coordinator(name, 1), 26, 1, body).read()[4:]), "h"), None))


def trim(topic, offset):
    position = array([text(topic) + array([pack("iq", 0, int(offset))])])
    assert call(leader, 21, 1, position + pack("i", 30000)).read().endswith(bytes(2))


def committed(group, topic):
    answer = call(coordinator(group, 0), 9, 3, text(group) + array([text(topic) + ids(0)]))
    answer.read(8 + len(text(topic)) + 8)
    print(take(answer, "q"), take_text(answer))


def commit(group, topic, offset, metadata=""):
    position = array([text(topic) + array([pack("iq", 0, int(offset)) + text(metadata)])])
    body = text(group) + pack("i", -1) + text("") + pack("q", -1) + position
    until_done(lambda: partition_error(call(coordinator(group, 0), 8, 3, body)))


host, port = sys.argv[1].rsplit(":", 1)
leader = host, int(port)
{"hang": hang, "open": begin, "end": end, "commit": commit, "committed": committed, "trim": trim,
 "fill": fill}[sys.argv[2]](*sys.argv[3:])
