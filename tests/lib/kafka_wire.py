# SPDX-License-Identifier: Apache-2.0
"""The primitive types of Kafka's protocol, for scripted brokers and clients."""
import struct


def pack(form, *values):
    return struct.pack(">" + form, *values)


def varint(number):
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)


def text(value):
    return pack("h", -1) if value is None else pack("h", len(value.encode())) + value.encode()


def array(items):
    return pack("i", len(items)) + b"".join(items)


def ids(*values):
    return pack(f"i{len(values)}i", len(values), *values)


def compact_text(value):
    return varint(0) if value is None else varint(len(value.encode()) + 1) + value.encode()


def compact_array(items):
    return varint(len(items) + 1) + b"".join(items)


def compact_ids(values):
    return varint(len(values) + 1) + pack(f"{len(values)}i", *values)


def take(body, form):
    return struct.unpack(">" + form, body.read(struct.calcsize(form)))[0]


def take_text(body):
    return body.read(max(take(body, "h"), 0)).decode()


def take_count(body):
    """Of a compact array or text."""
    number, shift = 0, 0
    while (byte := take(body, "B")) >= 128:
        number, shift = number | (byte & 127) << shift, shift + 7
    return (number | byte << shift) - 1


def take_compact_text(body):
    return body.read(take_count(body)).decode()
