#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""zkrelay.py ADDRESS PORT [OPCODE]: passes one ZooKeeper client from ADDRESS to 127.0.0.1:PORT.

Prints its own port. At the first request with OPCODE it prints "held" and keeps all requests back
until it gets SIGUSR1. Ends with the connection, or if the client closes its session meanwhile.
For each read it prints "watch=0" or "watch=1".
"""
import select
import signal
import socket
import struct
import sys

CLOSE_SESSION = -11
READS = (3, 4, 8, 12)  # exists, getData, getChildren, getChildren2: the last byte asks for a watch


def read_packet(connection):
    head = connection.recv(4, socket.MSG_WAITALL)
    if len(head) < 4:
        sys.exit()
    return head + connection.recv(struct.unpack(">i", head)[0], socket.MSG_WAITALL)


def relay(client, server, release, opcode_to_hold):
    held = b""
    server.sendall(read_packet(client))  # the handshake has no opcode
    while True:
        ready = select.select([client, server, release], [], [])[0]
        if server in ready:
            client.sendall(read_packet(server))
        if release in ready:
            release.recv(1)
            server.sendall(held)
            held, opcode_to_hold = b"", None
        if client in ready:
            packet = read_packet(client)
            opcode = struct.unpack_from(">i", packet, 8)[0]
            if opcode in READS:
                print(f"watch={packet[-1]}", flush=True)
            if held and opcode == CLOSE_SESSION:
                return
            if not held and opcode != opcode_to_hold:
                server.sendall(packet)
                continue
            if not held:
                print("held", flush=True)
            held += packet


def main():
    address, port = sys.argv[1], int(sys.argv[2])
    release, on_signal = socket.socketpair()
    signal.signal(signal.SIGUSR1, lambda *_: on_signal.send(b"x"))
    family = socket.AF_INET6 if ":" in address else socket.AF_INET
    with socket.create_server((address, 0), family=family) as listener:
        print(listener.getsockname()[1], flush=True)
        client = listener.accept()[0]
    server = socket.create_connection(("127.0.0.1", port))
    try:
        relay(client, server, release, int(sys.argv[3]) if len(sys.argv) > 3 else None)
    except ConnectionError:
        pass


if __name__ == "__main__":
    main()
