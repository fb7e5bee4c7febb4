# SPDX-License-Identifier: Apache-2.0
"""The sockets of the scripted brokers on 127.0.0.1, with a thread for each connection.

FOLDER/address gets the address of the controller, and FOLDER/ports the ports of brokers 1 to 3.
FOLDER/map gets the value of --map-address for the brokers that advertise another address.
"""
import contextlib
import io
import socket
import ssl
import struct
import threading
import weakref

from kafka_wire import pack, take, take_text
from link import Sender, Wire

from .apis import BY_KEY
from .request import Dropped, Request

HOST = "127.0.0.1"


class Connection:
    def __init__(self, server, broker):
        self.server = server
        self.broker = broker
        self.mechanism = None
        self.scram_messages = []
        self.has_token = False


class Server:
    def __init__(self, store):
        self.store = store
        self._ports = {}  # by broker; guarded by the store's lock
        self._clients = weakref.WeakKeyDictionary()  # the broker of each socket; also guarded
        self._wire = Wire()

    def run(self):
        store = self.store
        with store.lock:
            ports = [str(self.port_of(broker)) for broker in (1, 2, 3)]
            port = self.port_of(store.cluster().controller)
            routes = [f"{broker.address}={HOST}:{self.port_of(number)}"
                      for number, broker in store.cluster().brokers.items() if broker.address]
        (store.folder / "map").write_text(",".join(routes) + "\n")
        (store.folder / "ports").write_text(" ".join(ports) + "\n")
        address = store.folder / "address.new"
        address.write_text(f"{HOST}:{port}\n")
        address.rename(store.folder / "address")
        threading.Event().wait()

    def port_of(self, broker):
        """A broker begins to listen when its port is first needed."""
        if broker not in self._ports:
            listener = socket.create_server((HOST, 0))
            self._ports[broker] = listener.getsockname()[1]
            threading.Thread(target=self._listen, args=(broker, listener), daemon=True).start()
        return self._ports[broker]

    def address_of(self, cluster, broker):
        """Returns the advertised host and port."""
        address = cluster.brokers[broker].address
        if address is None:
            return HOST, self.port_of(broker)
        host, port = address.rsplit(":", 1)
        return host, int(port)

    def disconnect(self, broker):
        """Closes the idle connections too, as the end of a process does."""
        with self.store.lock:
            clients = [client for client, owner in self._clients.items() if owner == broker]
        for client in clients:
            with contextlib.suppress(OSError):
                client.shutdown(socket.SHUT_RDWR)

    def _listen(self, broker, listener):
        while True:
            client, _ = listener.accept()
            threading.Thread(target=self._serve, args=(broker, client), daemon=True).start()

    def _serve(self, broker, client):
        with self.store.lock:
            cluster = self.store.cluster()
            self._clients[client] = broker
        if broker in cluster.brokers and cluster.brokers[broker].leads_to is not None:
            broker = cluster.brokers[broker].leads_to
        connection = Connection(self, broker)
        try:
            if cluster.certificate:
                client = self._with_tls(client, cluster.certificate)
            with client, client.makefile("rb") as stream, Sender(self._wire, client) as sender:
                while True:
                    body = io.BytesIO(stream.read(take(stream, "i")))
                    with self.store.lock:
                        answer, link = self._answer(connection, body)
                    sender.send(pack("i", len(answer)) + answer, link.delay, link.bytes_per_second)
        except (Dropped, OSError, struct.error):
            pass  # a fault or the client has ended the connection

    def _with_tls(self, client, name):
        certs = self.store.folder / "certs"
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(certs / f"{name}.pem", certs / f"{name}.key")
        return context.wrap_socket(client, server_side=True)

    def _answer(self, connection, body):
        key, version, correlation = take(body, "h"), take(body, "h"), take(body, "i")
        take_text(body)  # the client id
        self.store.n_requests += 1
        request = Request(self.store, connection, version, body)
        request.begin("any", is_logged=False)
        if not request.cluster.runs(request.broker):
            raise Dropped

        api = BY_KEY[key]
        header = pack("i", correlation)
        if api.flexible_since is not None and version >= api.flexible_since:
            header += body.read(1)  # no tagged fields
        answer = api.answer(request)
        request.end()
        return header + answer, request.cluster.link
