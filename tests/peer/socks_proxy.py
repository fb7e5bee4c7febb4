#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A SOCKS5 proxy on loopback that resolves no names: it only leads to the ports in its table.

usage: socks_proxy.py FOLDER [--port PORT]

Like `ssh -D`, it reports success first, and closes the connection if it can't reach the target.
Files in FOLDER:

  table      you write one line for each target: HOST:PORT, a blank, and a port on 127.0.0.1
  fault      you may write a fault for the next connections:
               refuse  answers "connection refused"
               login   wants a login
               silent  never answers
               http    answers as a web server
               ssh     answers as an SSH server
               close   closes the connection at once
               die     closes it in the middle of its answer
               stall   reports success, and then forwards nothing
  port       written when the proxy listens
  requests   one line for each request: HOST:PORT
"""

import argparse
import pathlib
import select
import socket
import socketserver

GREETINGS = {
    "login": b"\5\xff",
    "silent": b"",
    "http": b"HTTP/1.1 400 Bad Request\r\n\r\n",
    "ssh": b"SSH-2.0-OpenSSH_9.2\r\n",
}


class Handler(socketserver.BaseRequestHandler):
    def read(self, size):
        data = self.request.recv(size, socket.MSG_WAITALL)
        if len(data) < size:
            raise ConnectionError
        return data

    def setting(self, name):
        path = self.server.folder / name
        return path.read_text().strip() if path.exists() else ""

    def read_target(self):
        kind = self.read(4)[3]
        if kind == 3:
            host = self.read(self.read(1)[0]).decode()
        elif kind == 1:
            host = socket.inet_ntop(socket.AF_INET, self.read(4))
        else:
            host = f"[{socket.inet_ntop(socket.AF_INET6, self.read(16))}]"
        return f"{host}:{int.from_bytes(self.read(2), 'big')}"

    def relay(self, port):
        with socket.create_connection(("127.0.0.1", port)) as far:
            other = {self.request: far, far: self.request}
            for side in other:
                side.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while True:
                for side in select.select(list(other), [], [])[0]:
                    data = side.recv(65536)
                    if not data:
                        return
                    other[side].sendall(data)

    def serve(self):
        fault = self.setting("fault")
        if fault == "close":
            return
        self.read(self.read(2)[1])
        self.request.sendall(GREETINGS.get(fault, b"\5\0"))
        target = self.read_target()
        with open(self.server.folder / "requests", "a") as requests:
            requests.write(target + "\n")
        reply = bytes([5, 5 if fault == "refuse" else 0, 0, 1]) + bytes(6)
        self.request.sendall(reply[:5] if fault == "die" else reply)
        while fault == "stall":
            self.read(1)
        table = dict(line.split() for line in self.setting("table").splitlines())
        if fault not in ("refuse", "die") and target in table:
            self.relay(int(table[target]))

    def handle(self):
        try:
            self.serve()
        except OSError:
            pass


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = True
    daemon_threads = True
    request_queue_size = 64


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("folder", type=pathlib.Path)
    parser.add_argument("--port", type=int, default=0)
    args = parser.parse_args()
    args.folder.mkdir(parents=True, exist_ok=True)
    server = Server(("127.0.0.1", args.port), Handler)
    server.folder = args.folder
    (args.folder / "requests").touch()
    (args.folder / "port").write_text(f"{server.server_address[1]}\n")
    server.serve_forever()


if __name__ == "__main__":
    main()
