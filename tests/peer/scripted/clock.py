# SPDX-License-Identifier: Apache-2.0
"""Lets the client's clocks leap, so that minutes of --sample or --timeout take a second. It needs `kraft`.

Each round about groups takes one leap, so the next round is due at once. More leaps come while the client
only waits. It then sends nothing but ApiVersions, for the applied offset.
"""
import collections
import time

LEAP_SECONDS = 10  # the time between two rounds
# A client that is only slow must not get a leap, so both must have passed.
IDLE_POLLS = 3
IDLE_SECONDS = 0.3


class Clock:
    def __init__(self, folder):
        self.leaped = 0  # seconds
        self._folder = folder
        self._polls = collections.Counter()  # by connection, since the last other request
        self._busy_at = time.monotonic()

    def follow(self, name, connection):
        if name == "any":
            return
        if name == "versions":
            self._polls[connection] += 1
            is_idle = self._polls[connection] > IDLE_POLLS and time.monotonic() - self._busy_at > IDLE_SECONDS
            if not is_idle:
                return
        if name == "versions" or (name == "groups" and connection.broker == 1):
            self._leap()
        self._polls.clear()
        self._busy_at = time.monotonic()

    def _leap(self):
        self.leaped += LEAP_SECONDS
        link = self._folder / "leap.new"
        link.symlink_to(str(self.leaped))
        link.rename(self._folder / "leap")
