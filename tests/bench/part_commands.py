# SPDX-License-Identifier: Apache-2.0
"""Commands on scripted brokers with 200,000 partitions."""

from turns import command_figure, large_cluster


def figures():
    with large_cluster() as brokers:
        yield command_figure("`describe`", ["describe", *brokers.source], "bench-", 200000, turns=9)
        yield command_figure("`status`", ["status", *brokers.source], "200,000 partitions", 1, turns=9)
        yield command_figure("`groups`, 10,000 groups", ["groups", *brokers.source], "-reader", 10000)
