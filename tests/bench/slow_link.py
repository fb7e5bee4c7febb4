#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A slow link to brokers on 127.0.0.1. A TCP connect also takes one round trip.

usage: slow_link.py FOLDER PORT...

Each PORT gets a port of the link, which replaces it in the brokers' answers.
Files in FOLDER:

  delay      you write the milliseconds of a round trip, for the next connections
  address    of the first broker; written when the link listens
"""

import argparse
import asyncio
import contextlib
import functools
import pathlib
import struct

HOST = "127.0.0.1"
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


async def copy_late(reader, writer, seconds):
    later = asyncio.get_running_loop().call_later
    with contextlib.suppress(OSError):
        while data := await reader.read(1 << 20):
            later(seconds, write, writer, data)
    later(seconds, writer.close)


def wire_address(port):
    return HOST.encode() + struct.pack(">i", port)


class Link:
    """A connection passes delay(), which copies bytes, and then relay(), which copies frames."""

    def __init__(self, folder):
        self.folder = folder
        self.ports = {}  # the link's, by the broker's

    async def delay(self, port, reader, writer):
        seconds = int((self.folder / "delay").read_text()) / 1000
        await asyncio.sleep(seconds)
        far_reader, far_writer = await asyncio.open_connection(HOST, port)
        await asyncio.gather(copy_late(reader, far_writer, seconds / 2),
                             copy_late(far_reader, writer, seconds / 2))

    async def relay(self, port, reader, writer):
        far_reader, far_writer = await asyncio.open_connection(HOST, port)
        open_keys = []
        await asyncio.gather(self.copy_requests(reader, far_writer, open_keys),
                             self.copy_answers(far_reader, writer, open_keys))

    async def copy_requests(self, reader, writer, open_keys):
        async for frame in frames(reader):
            open_keys.append(int.from_bytes(frame[4:6], "big"))
            write(writer, frame)
        writer.close()

    async def copy_answers(self, reader, writer, open_keys):
        async for frame in frames(reader):
            if open_keys.pop(0) in (METADATA, DESCRIBE_CLUSTER):
                for real, own in self.ports.items():
                    frame = frame.replace(wire_address(real), wire_address(own))
            write(writer, frame)
        writer.close()


async def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("folder", type=pathlib.Path)
    parser.add_argument("ports", type=int, nargs="+")
    args = parser.parse_args()
    link = Link(args.folder)
    for port in args.ports:
        link.ports[port] = await listen(link.delay, await listen(link.relay, port))
    (args.folder / "address").write_text(f"{HOST}:{link.ports[args.ports[0]]}\n")
    await asyncio.Event().wait()


if __name__ == "__main__":
    asyncio.run(main())
