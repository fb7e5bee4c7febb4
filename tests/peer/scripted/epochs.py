# SPDX-License-Identifier: Apache-2.0
"""The epochs of consumer, share and streams groups."""
import collections


class Epochs:
    def __init__(self):
        self._epochs = collections.Counter()  # by group
        self._causes = {}
        self._reconciling = set()

    def follow(self, cluster):
        """Raises the epoch of each group whose members or topics have changed."""
        for name, group in cluster.groups.items():
            if group.type == "classic":
                continue
            causes = (group.members, [racks_of(cluster, topic) for topic in subscribed_topics(group)])
            if causes == self._causes.get(name):
                continue
            if name in self._causes:
                self._reconciling.add(name)
            self._causes[name] = causes
            self._epochs[name] += 1

    def state_of(self, name, group):
        if not group.members:
            return "Empty"
        can_reconcile = group.type in ("consumer", "streams")
        if can_reconcile and (group.reconciles or name in self._reconciling):
            return "Reconciling"
        return "Stable"

    def describe(self, name, group):
        """Returns the state and the epoch. The members reach a new epoch only after a client has seen it."""
        state = self.state_of(name, group)
        self._reconciling.discard(name)
        return state, self._epochs[name]


def subscribed_topics(group):
    return sorted({topic for member in group.members.values() for topic in member.partitions})


def racks_of(cluster, topic):
    """From Kafka 4.1 on, a topic's hash covers the racks of each partition (Utils.computeTopicHash)."""
    if topic not in cluster.topics:
        return None
    racks = {number: broker.rack for number, broker in cluster.brokers.items() if broker.rack}
    return [sorted(racks[replica] for replica in partition.replicas if replica in racks)
            for partition in cluster.topics[topic].partitions.values()]
