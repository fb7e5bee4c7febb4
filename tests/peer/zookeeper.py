#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""ZooKeeper servers on loopback that open a session, but complete no login.

usage: zookeeper.py FOLDER

FOLDER has the certificates of certs.sh. For each server in SERVERS, it gets NAME.port, and
NAME.requests with one line for each request: "connect", or the operation's number.
The file `ready` comes last.

Nothing listens on the port of `down`. `pair` has two addresses: 127.0.0.1 closes each connection,
as a server without a quorum does, and 127.0.0.2 refuses the login.
"""

import contextlib
import pathlib
import socketserver
import ssl
import struct
import sys
import threading

CERTIFICATES = ("good", "expired", "wrong-host")
SERVERS = (*CERTIFICATES, "refusing", "ignoring", "closing", "unproven", "silent", "http", "down", "pair")
CHALLENGE = b'realm="zk-sasl-md5",nonce="abc",charset=utf-8,algorithm=md5-sess'
AUTH_FAILED = -115
folder = pathlib.Path(sys.argv[1])


def answer_login(name, token):
    """Returns the error code and the token of the answer."""
    if name == "ignoring":
        return struct.pack(">ii", 0, -1)
    if token and name != "unproven":
        return struct.pack(">ii", AUTH_FAILED, -1)
    answer = b"rspauth=" + b"0" * 32 if token else CHALLENGE
    return struct.pack(">ii", 0, len(answer)) + answer


def serve(name, connection, log):
    stream = connection.makefile("rb")

    def read():
        return stream.read(struct.unpack(">i", stream.read(4))[0])

    def send(body):
        for byte in struct.pack(">i", len(body)) + body:
            connection.sendall(bytes([byte]))

    read()
    print("connect", file=log, flush=True)
    if name == "pair" and connection.getsockname()[0] == "127.0.0.1":
        return
    if name == "http":
        connection.sendall(b"HTTP/1.1 400 Bad Request\r\n\r\n")
        return
    send(struct.pack(">iiqi17x", 0, 10000, 1, 16))
    while True:
        request = read()
        xid, operation = struct.unpack_from(">ii", request)
        print(operation, file=log, flush=True)
        if name == "closing":
            return
        if name != "silent":
            send(struct.pack(">iq", xid, 0) + answer_login(name, request[12:]))


class Handler(socketserver.BaseRequestHandler):
    def handle(self):
        name, connection = self.server.name, self.request
        with contextlib.suppress(OSError, struct.error), (folder / f"{name}.requests").open("a") as log:
            if name in CERTIFICATES:
                context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
                context.load_cert_chain(folder / f"{name}.pem", folder / f"{name}.key")
                connection = context.wrap_socket(connection, server_side=True)
            serve(name, connection, log)


def start(name, host, port):
    server = socketserver.ThreadingTCPServer((host, port), Handler, bind_and_activate=False)
    server.name = name
    server.server_bind()
    (folder / f"{name}.port").write_text(str(server.server_address[1]))
    (folder / f"{name}.requests").touch()
    if name != "down":
        server.server_activate()
        threading.Thread(target=server.serve_forever, daemon=True).start()
    return server


def main():
    servers = {name: start(name, "127.0.0.1", 0) for name in SERVERS}
    start("pair", "127.0.0.2", servers["pair"].server_address[1])
    (folder / "ready").touch()
    threading.Event().wait()


main()
