# SPDX-License-Identifier: Apache-2.0
"""The way of one account to the brokers: a SOCKS proxy that can fail, and that sees each change."""

import contextlib
import select
import socket
import struct
import threading
import time

import socks_proxy

HOST = "127.0.0.1"
CHANGES = (34, 43, 44, 45)  # the APIs of log dirs, elections, configs and reassignments
SO_TIMESTAMP = 29
SLOW_SECONDS = 0.4


class Handler(socks_proxy.Handler):
    def serve(self):
        if self.server.state != "closed":
            self.server.clients.append(self.request)
            self.request.setsockopt(socket.SOL_SOCKET, SO_TIMESTAMP, 1)
            super().serve()

    def setting(self, name):
        return self.server.table if name == "table" else ""

    def relay(self, port):
        with socket.create_connection((HOST, port)) as far:
            while True:
                for side in select.select([self.request, far], [], [])[0]:
                    data = self.read_request() if side is self.request else far.recv(1 << 20)
                    if not data:
                        return
                    self.server.delay(is_answer=side is far)
                    (self.request if side is far else far).sendall(data)

    def read_request(self):
        head, stamps, _, _ = self.request.recvmsg(6, 64, socket.MSG_WAITALL)
        if len(head) < 6:
            return b""
        size, api = struct.unpack(">ih", head)
        if api in CHANGES:
            seconds, microseconds = struct.unpack("qq", stamps[0][2])  # of its arrival
            self.server.see_change(self.client_address[1], seconds + microseconds / 1e6)
        return head + self.read(size - 2)


class Tunnel(socks_proxy.Server):
    """Like ssh, a frozen tunnel delivers what it has taken, also after the client has left."""

    def __init__(self, folder, ports, on_change):
        super().__init__((HOST, 0), Handler)
        self.folder = folder
        self.table = "\n".join(f"{HOST}:{port} {port}" for port in ports)
        self.address = f"socks5://{HOST}:{self.server_address[1]}"
        self.state = "open"
        self.clients = []
        self._on_change = on_change
        self._flows = threading.Event()
        self._flows.set()
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def become(self, state):
        """The states are open, slow, closed, frozen, and armed, which freezes with the next change."""
        self.state = state
        if state == "frozen":
            self._flows.clear()
        else:
            self._flows.set()
        while state == "closed" and self.clients:
            with contextlib.suppress(OSError):
                self.clients.pop().shutdown(socket.SHUT_RDWR)

    def see_change(self, client_port, sent_at):
        if self.state == "armed":
            self.become("frozen")
        self._on_change(client_port, sent_at)

    def delay(self, is_answer):
        self._flows.wait()
        if is_answer and self.state == "slow":
            time.sleep(SLOW_SECONDS)
