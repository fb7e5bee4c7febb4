# SPDX-License-Identifier: Apache-2.0
"""The way from the brokers to a client, with a delay and a bandwidth that all connections share."""
import contextlib
import queue
import socket
import threading
import time

SLICE_SECONDS = 0.04  # connections take turns, so a small answer overtakes a large one


def sleep_until(moment):
    time.sleep(max(0, moment - time.monotonic()))


class Wire:
    def __init__(self):
        self._lock = threading.Lock()
        self._free_at = 0

    def occupy(self, seconds):
        with self._lock:
            end = max(self._free_at, time.monotonic()) + seconds
            self._free_at = end
        sleep_until(end)


class Sender:
    """Sends to one socket, in order. The delays of pipelined answers overlap, as on a real link."""

    def __init__(self, wire, client):
        self._wire = wire
        self._client = client
        self._queue = queue.SimpleQueue()
        self._thread = None
        client.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        if self._thread:
            self._queue.put(None)
            self._thread.join()

    def send(self, data, delay, bytes_per_second):
        if not self._thread and (delay or bytes_per_second):
            self._thread = threading.Thread(target=self._deliver, daemon=True)
            self._thread.start()
        if self._thread:
            self._queue.put((data, time.monotonic() + delay, bytes_per_second))
        else:
            self._client.sendall(data)

    def _deliver(self):
        with contextlib.suppress(OSError):  # the client has left
            for data, due, bytes_per_second in iter(self._queue.get, None):
                sleep_until(due)
                if bytes_per_second:
                    self._trickle(data, bytes_per_second)
                else:
                    self._client.sendall(data)

    def _trickle(self, data, bytes_per_second):
        size = max(1, int(bytes_per_second * SLICE_SECONDS))
        for start in range(0, len(data), size):
            part = data[start:start + size]
            self._wire.occupy(len(part) / bytes_per_second)
            self._client.sendall(part)
