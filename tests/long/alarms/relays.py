# SPDX-License-Identifier: Apache-2.0
"""A slow link from the watchers to the brokers, and a link from a broker to ZooKeeper that can fail."""

import contextlib
import random
import select
import socket
import socketserver
import threading

import socks_proxy
from cluster import HOME
from link import Sender, Wire

HOST = "127.0.0.1"
LARGE_BYTES = 1200  # the full Metadata has more, and ApiVersions less
# The seconds for an answer, by its size.
LINKS = {"narrow": lambda size: 1 if size > LARGE_BYTES else 0.05,
         "far": lambda size: random.uniform(1, 2)}


def relay(client, port, delay_of):
    with socket.create_connection((HOST, port)) as far, Sender(Wire(), client) as sender:
        far.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        while True:
            for side in select.select([client, far], [], [])[0]:
                data = side.recv(1 << 20)
                delay = delay_of(data)
                if not data:
                    return
                if side is far:
                    sender.send(data, delay, None)
                else:
                    far.sendall(data)


class Relay(socks_proxy.Server):
    def __init__(self):
        super().__init__((HOST, 0), self.Handler)
        self.address = f"{HOST}:{self.server_address[1]}"
        threading.Thread(target=self.serve_forever, daemon=True).start()


class SlowProxy(Relay):
    class Handler(socks_proxy.Handler):
        def relay(self, port):
            relay(self.request, port, self.server.delay_of)

    def __init__(self, servers):
        self.link = None
        self.folder = HOME.parent / "proxy"
        self.folder.mkdir()
        table = [f"{server} {server.split(':')[1]}" for server in servers.split(",")]
        (self.folder / "table").write_text("\n".join(table))
        super().__init__()

    def delay_of(self, data):
        link = LINKS.get(self.link)
        return link(len(data)) if link else 0

    def options(self):
        return ("--proxy", f"socks5://{self.address}") if self.link else ()


class ZooKeeperRelay(Relay):
    class Handler(socketserver.BaseRequestHandler):
        def handle(self):
            with contextlib.suppress(OSError):
                relay(self.request, int((HOME / "zk-1/port").read_text()), self.server.wait_until_open)

    def __init__(self):
        self.is_open = threading.Event()
        self.is_open.set()
        super().__init__()

    def wait_until_open(self, _):
        self.is_open.wait()
        return 0
