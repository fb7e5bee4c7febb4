# SPDX-License-Identifier: Apache-2.0
"""Judges the layout that a plan leaves. No plan may break a rule, and few may miss a limit."""

from measures import COSTS, EVENNESS, Loads

LIMITS = {
    "copied": 1.05,  # the bytes copied, against the least that the goal needs
    "moves": 1.15,  # the same for the number of copies
    "sent": 1.25,  # by the busiest sender of a drain, against what the busiest target receives
    "bytes": 1.06,  # on the broker that is furthest from its fair share
    "replicas": 1.10,  # the same for their number
    "leaders": 1.06,  # the same for preferred leaders
    "led-bytes": 1.10,  # on the broker that leads the most
    "topic-replicas": 1.25,  # the most replicas of one large topic on a broker
    "topic-leaders": 1.34,  # the same for its leaders
    "coordinators": 1.25,  # the same for the leaders of __consumer_offsets
    "failover": 1.20,  # the most leaders on a broker after the loss of another
    "dir-bytes": 1.06,  # in the fullest log dir
    "dir-replicas": 1.10,  # in the log dir that is furthest from its broker's mean
    "dir-hot-replicas": 1.25,  # the most replicas of hot topics in a log dir
    "most-replicas": 1,  # with few partitions, a broker has at most its share, rounded up
    "most-leaders": 1,
}
DRIFT = 0.05  # a goal that need not repair a measure may let it rise by this much
LEADER_MEASURES = ["leaders", "led-bytes", "topic-leaders", "coordinators"]


# ---- rules ----

def broken_in_any_goal(case, index, after):
    old, new = case.before.lists[index], after.lists[index]
    factor = 3 if case.goal == "replication-factor" else len(old)
    if len(new) != factor or len(set(new)) != factor:
        yield "the number of replicas is wrong"
    if len({case.racks[broker] for broker in new}) < min(factor, len(set(case.racks.values()))):
        yield "a rack is left out"
    if (set(new) - set(old)) & (case.dead | case.excluded_brokers):
        yield "a dead or excluded broker gets a replica"
    if (set(old) - set(new)) & case.excluded_brokers:
        yield "an excluded broker loses a replica"
    if new[0] != old[0] and new[0] in case.dead | case.excluded_brokers:
        yield "a dead or excluded broker becomes the leader"
    leader_stays = old[0] in new and old[0] not in case.leaving
    if leader_stays and new[0] != old[0] and not case.is_balance:
        yield "a leader that stays loses its place"


def broken_in_this_goal(case, index, after):
    old, new = case.before.lists[index], after.lists[index]
    if case.goal in ("drain", "replace") and case.leaving & set(new):
        yield "the broker is not drained"
    if case.goal == "replace" and new != [case.new[0] if b in case.leaving else b for b in old]:
        yield "a position changes"
    if case.goal == "drain-dir" and after.dirs[index].get(1) == 0:
        yield "the log dir is not drained"
    if case.goal in ("balance-dirs", "drain-dir") and new != old:
        yield "the list changes in a goal inside brokers"
    if case.goal in ("demote", "spread-leaders") and after.dirs[index] != case.before.dirs[index]:
        yield "data moves in a goal for leaders"
    if case.goal == "demote" and new[-1] not in case.leaving:
        yield "the demoted broker is not last"


def broken_rules(case, after):
    """Returns a text for each rule that a partition breaks."""
    texts = []
    for index, part in enumerate(case.partitions):
        old, new = case.before.lists[index], after.lists[index]
        broken = []
        if case.may_change(index):
            broken += broken_in_any_goal(case, index, after)
            broken += broken_in_this_goal(case, index, after)
        elif new != old or after.dirs[index] != case.before.dirs[index]:
            broken.append("the goal doesn't touch this partition")
        texts += [f"{part.topic}-{part.number} goes from {old} to {new}: {rule}" for rule in broken]
    return texts


# ---- limits ----

def measures_of(case):
    if case.has_few_partitions:
        return ["most-replicas", "most-leaders"] if case.is_balance else ["moves", "most-replicas"]
    if not case.has_sizes:
        return ["moves", "replicas", "leaders", "coordinators", "failover"]
    if case.goal in ("balance-dirs", "drain-dir"):
        return ["copied", "moves", "dir-bytes", "dir-replicas", "dir-hot-replicas"]
    if case.goal == "demote":
        return LEADER_MEASURES
    if case.goal == "spread-leaders":
        return [*LEADER_MEASURES, "failover"]
    if case.goal == "rebalance" and case.dead:  # up to half of the partitions can't change
        return ["copied", "bytes", "replicas", "leaders"]
    names = ["copied", "moves", "bytes", "replicas", "topic-replicas", *LEADER_MEASURES, "failover",
             "dir-bytes"]
    if case.goal == "drain":
        names.append("sent")
    return names


def successors(case):
    """Only these brokers can take over from a demoted broker. Its rack mates can't."""
    led = [replicas for replicas in case.before.lists if replicas[0] in case.leaving]
    return sorted({broker for replicas in led for broker in replicas[1:]})


def limit_of(case, name, loads_before):
    """Only a balance must repair what was uneven, and only a balance of log dirs must repair those."""
    if name in ("copied", "moves") and not case.is_balance:
        return 1
    must_repair = case.is_balance and (name != "dir-bytes" or case.goal == "balance-dirs")
    if must_repair or name in COSTS:
        return LIMITS[name]
    return max(LIMITS[name], EVENNESS[name](loads_before) + DRIFT)


def measure(case, after):
    """Returns the value of each measure, and the names of those that miss their limit."""
    members = successors(case) if case.goal == "demote" else case.members
    old_members = [broker for broker in [*case.leaving, *case.members] if broker not in case.new]
    loads = Loads(case, after, members)
    loads_before = Loads(case, case.before, old_members)
    values, missed = {}, []
    for name in measures_of(case):
        values[name] = COSTS[name](case, after) if name in COSTS else EVENNESS[name](loads)
        if values[name] > limit_of(case, name, loads_before) + 1e-9:
            missed.append(name)
    return values, missed
