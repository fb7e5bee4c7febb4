# SPDX-License-Identifier: Apache-2.0
"""Fair shares: the most even division among some brokers that their racks and disks allow."""

import collections

EQUAL_DISKS = 1.1  # disks that differ by less count as equal


def tally(pairs):
    sums = collections.Counter()
    for key, weight in pairs:
        sums[key] += weight
    return sums


def largest_parts(case, members):
    """The largest part of the whole that each broker may get.

    Among unequal disks, a share stops where its broker would be over half full, and fuller than the
    fullest broker is today.
    """
    disks = {broker: case.disk_of(broker) for broker in members}
    if max(disks.values()) < EQUAL_DISKS * min(disks.values()):
        return dict.fromkeys(members, 1)
    stored = tally((broker, part.size) for part, replicas in zip(case.partitions, case.before.lists)
                   for broker in replicas)
    fill = max(0.5, *(stored[broker] / disks[broker] for broker in members))
    return {broker: fill * disks[broker] / stored.total() for broker in members}


def level_for(total, amount_at):
    """The level at which the rising function `amount_at` reaches the total."""
    low, high = 0, total
    for _ in range(60):
        level = (low + high) / 2
        if amount_at(level) < total:
            low = level
        else:
            high = level
    return high


def divide(total, limits):
    """Equal shares, each of which stops at its broker's limit."""
    level = level_for(total, lambda level: sum(min(level, limit) for limit in limits.values()))
    return {broker: min(level, limit) for broker, limit in limits.items()}


def even_shares(parts, total):
    """For leaders, which racks don't restrict. `parts` is the result of largest_parts."""
    return divide(total, {broker: part * total for broker, part in parts.items()})


def rack_bounds(racks, patterns):
    """What each rack must hold, and what it can hold.

    A pattern describes a partition: the racks of its replicas that stay on members, the racks of its
    replicas on other brokers, and the number of its free replicas. Those first go to the unused racks.
    """
    least, most = collections.Counter(), collections.Counter()
    for (staying, outside, n_free), weight in patterns.items():
        unused = racks - {*staying, *outside}
        surplus = max(0, n_free - len(unused))
        for rack in racks:
            least[rack] += weight * staying.count(rack)
            most[rack] += weight * (staying.count(rack) + surplus)
            if rack in unused and n_free >= len(unused):
                least[rack] += weight
            if rack in unused and n_free > 0:
                most[rack] += weight
    return least, most


def replica_shares(case, parts, patterns):
    """`patterns` has the weight of one replica for each pattern; see rack_bounds."""
    total = sum(weight * (len(staying) + n_free) for (staying, _, n_free), weight in patterns.items())
    limits = collections.defaultdict(dict)  # by rack and broker
    for broker, part in parts.items():
        limits[case.racks[broker]][broker] = part * total
    least, most = rack_bounds(set(limits), patterns)

    def rack_share(rack, level):
        wanted = sum(min(level, limit) for limit in limits[rack].values())
        return min(most[rack], max(least[rack], wanted))

    level = level_for(total, lambda level: sum(rack_share(rack, level) for rack in limits))
    shares = {}
    for rack in limits:
        shares |= divide(rack_share(rack, level), limits[rack])
    return shares
