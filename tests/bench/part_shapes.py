# SPDX-License-Identifier: Apache-2.0
"""Commands whose cost can outgrow the cluster, against a plainer command on the same scripted brokers."""

from turns import (PROGRAMS, command_usage, figure, large_cluster, peak_mb, processor_ms, scripted_brokers,
                   take_turns)
from verdict import MEMORY, OURS, Kind, Peer


def balance_of_log_dirs():
    """The release isn't measured, because it needs about a minute for each turn."""
    rebalance = Peer("`plan --rebalance`", limit=3)
    shape = ("--topics", 400, "--partitions", 5, "--brokers", 102, "--new-brokers", 3, "--dirs", 12)
    with scripted_brokers(*shape) as brokers:
        def plan_ms(program, *goal):
            return processor_ms(command_usage([program, "plan", *goal, *brokers.source], "bench-", 100))

        samples = take_turns(5, lambda program: plan_ms(program, "--balance-dirs", "1-99"),
                             subjects={OURS: PROGRAMS[OURS]},
                             peers={rebalance.name: lambda: plan_ms(PROGRAMS[OURS], "--rebalance")})
    return figure("`plan --balance-dirs`, processor time", Kind("ms"), samples, rebalance)


def replicas_on_disk():
    status = Peer("`status`", limit=2.5, compared="as much")
    with large_cluster() as brokers:
        def peak(program, command, text, count):
            args = [program, *command, *brokers.source, "--timeout", 120]
            return peak_mb(command_usage(args, text, count))

        samples = take_turns(
            5, lambda program: peak(program, ["dirs", "--replicas"], "bench-", 600000),
            peers={status.name: lambda: peak(PROGRAMS[OURS], ["status"], "200,000 partitions", 1)})
    return figure("`dirs --replicas`, peak memory", MEMORY, samples, status)


def figures():
    yield balance_of_log_dirs()
    yield replicas_on_disk()
