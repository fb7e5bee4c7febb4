# SPDX-License-Identifier: Apache-2.0
"""Turns the words of a preset into patches of the state, and has the helpers to write such patches."""
import re

from .state import BadState, Fault, merge


class Words:
    """`table` maps a regular expression to a patch, a list of patches, or a function that returns either.

    A function gets the cluster and the expression's groups. The words apply in the order of the table.
    `in_force(words, store)` resolves the words that depend on the time or on earlier requests.
    """

    def __init__(self, table, in_force=lambda words, store: words):
        self.table = [(re.compile(pattern), meaning) for pattern, meaning in table.items()]
        self.in_force = in_force

    def apply(self, cluster, words):
        remaining = list(dict.fromkeys(words))
        for pattern, meaning in self.table:
            for match in list(filter(None, map(pattern.fullmatch, remaining))):
                remaining.remove(match.string)
                patches = meaning(cluster, *match.groups()) if callable(meaning) else meaning
                for patch in patches if isinstance(patches, list) else [patches]:
                    cluster = merge(cluster, without_missing_topics(cluster, patch))
        if remaining:
            raise BadState(f"The preset has no word {remaining[0]}.")
        return cluster


def without_missing_topics(cluster, patch):
    """A word about t1 has no effect on a cluster without t1. Only a whole Topic adds a topic."""
    topics = {name: value for name, value in patch.get("topics", {}).items()
              if name == "*" or name in cluster.topics or not isinstance(value, dict)}
    return patch | {"topics": topics}


def broker(number, **fields):
    return {"brokers": {number: fields}}


def topic(name, **fields):
    return {"topics": {name: fields}}


def partition(name, number, **fields):
    return topic(name, partitions={number: fields})


def group(name, **fields):
    return {"groups": {name: fields}}


def fault(request, **fields):
    return {"faults": {f"{request} {fields}": Fault(request, **fields)}}
