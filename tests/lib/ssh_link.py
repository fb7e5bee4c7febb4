# SPDX-License-Identifier: Apache-2.0
"""A ProxyCommand for ssh: runs its arguments as the server, behind 300 ms and 64 kbit/s on loopback."""
import os
import select
import socket
import subprocess
import sys

from link import Sender, Wire

ONE_WAY_SECONDS = 0.15
BYTES_PER_SECOND = 8000


class Output:
    """Standard output, as the socket that a Sender expects."""

    def setsockopt(self, *_):
        pass

    def sendall(self, data):
        sys.stdout.buffer.write(data)
        sys.stdout.buffer.flush()


def connect_to_server(command):
    with socket.create_server(("127.0.0.1", 0)) as listener:
        server = socket.create_connection(listener.getsockname())
        with listener.accept()[0] as accepted:
            subprocess.Popen(command, stdin=accepted, stdout=accepted, start_new_session=True)
    return server


def main():
    server = connect_to_server(sys.argv[1:])
    senders = {sys.stdin: Sender(Wire(), server), server: Sender(Wire(), Output())}
    while True:
        for side in select.select(senders, [], [])[0]:
            data = os.read(side.fileno(), 1 << 16)
            if not data:
                return
            senders[side].send(data, ONE_WAY_SECONDS, BYTES_PER_SECOND)


main()
