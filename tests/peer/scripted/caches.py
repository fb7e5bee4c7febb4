# SPDX-License-Identifier: Apache-2.0
"""The metadata caches of the brokers that lag or are frozen."""
import collections
import time
from typing import NamedTuple

from .state import Cluster

MOST_LAG_SECONDS = 120


class Image(NamedTuple):
    since: float
    cluster: Cluster
    applied: int  # the offset in the metadata log


class Caches:
    def __init__(self):
        self._images = collections.deque()
        self._behind = {}  # the image of each broker that doesn't follow at once

    def follow(self, cluster, applied):
        """A broker that falls behind with this state keeps the state before it. No cache goes back."""
        now = time.monotonic()
        images = self._images
        newest = Image(now, cluster, applied)
        previous = images[-1] if images else newest
        if not images or previous.cluster is not cluster or previous.applied != applied:
            images.append(newest)
        while len(images) > 1 and images[0].since < now - MOST_LAG_SECONDS:
            images.popleft()

        for number, broker in cluster.brokers.items():
            own = self._behind.pop(number, previous)
            if broker.frozen or broker.cut_off or cluster.controller_hangs:
                self._behind[number] = own
            elif broker.lag:
                due = (image for image in reversed(images) if own.since <= image.since <= now - broker.lag)
                self._behind[number] = next(due, own)

    def old_image(self, broker):
        """Returns None if the broker is up to date."""
        return self._behind.get(broker)
