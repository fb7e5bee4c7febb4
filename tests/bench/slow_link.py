#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A slow link to brokers on 127.0.0.1. A TCP connect also takes one round trip.

usage: slow_link.py PORT...

Each PORT gets a port of the link, which replaces it in the brokers' answers. Prints the address
of the first broker, and then the number of each round trip that ends. A request belongs to the round
trip after the last one that has ended, so the time for work doesn't count.
"""

import argparse
import asyncio
import contextlib
import functools
import struct

HOST = "127.0.0.1"
TRIP_SECONDS = 0.2
METADATA, DESCRIBE_CLUSTER = 3, 60


async def listen(handler, port):
    server = await asyncio.start_server(functools.partial(handler, port), HOST, 0, backlog=256)
    return server.sockets[0].getsockname()[1]


async def frames(reader):
    with contextlib.suppress(OSError, EOFError):
        while True:
            prefix = await reader.readexactly(4)
            yield prefix + await reader.readexactly(int.from_bytes(prefix, "big"))


def write(writer, data):
    if not writer.is_closing():
        writer.write(data)


def wire_address(port):
    return HOST.encode() + struct.pack(">i", port)


class Link:
    def __init__(self):
        self.ports = {}  # the link's, by the broker's
        self.trips = 0

    def end_trip(self, number):
        if number > self.trips:
            self.trips = number
            print(number, flush=True)

    async def relay(self, port, reader, writer):
        trip = self.trips + 1
        await asyncio.sleep(TRIP_SECONDS)
        self.end_trip(trip)
        far_reader, far_writer = await asyncio.open_connection(HOST, port)
        pending = []  # the API key and the round trip of each request
        await asyncio.gather(self.copy_requests(reader, far_writer, pending),
                             self.copy_answers(far_reader, writer, pending))

    async def copy_requests(self, reader, writer, pending):
        async for frame in frames(reader):
            pending.append((int.from_bytes(frame[4:6], "big"), self.trips + 1))
            write(writer, frame)
        writer.close()

    async def copy_answers(self, reader, writer, pending):
        later = asyncio.get_running_loop().call_later
        async for frame in frames(reader):
            key, trip = pending.pop(0)
            if key in (METADATA, DESCRIBE_CLUSTER):
                for real, own in self.ports.items():
                    frame = frame.replace(wire_address(real), wire_address(own))
            later(TRIP_SECONDS, self.end_trip, trip)
            later(TRIP_SECONDS, write, writer, frame)
        later(TRIP_SECONDS, writer.close)


async def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("ports", type=int, nargs="+")
    args = parser.parse_args()
    link = Link()
    for port in args.ports:
        link.ports[port] = await listen(link.relay, port)
    print(f"{HOST}:{link.ports[args.ports[0]]}", flush=True)
    await asyncio.Event().wait()


if __name__ == "__main__":
    asyncio.run(main())
