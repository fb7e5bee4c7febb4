# SPDX-License-Identifier: Apache-2.0
"""Executes the changes of topics, partitions and brokers."""
from kafka_wire import array, compact_array, pack, take, take_count, take_text, text

from . import errors

UNCLEAN = 1
PARTITIONS_LOGGED = 2  # of one change


def delete(request):
    names = [take_text(request.body) for _ in range(take(request.body, "i"))]
    request.begin("delete", *names, subjects=names)
    results, deleted = [], {}
    for name in names:
        error = 0
        if fault := request.failure(name):
            error = fault.fail
        elif name not in request.cluster.topics:
            error = errors.UNKNOWN_TOPIC_OR_PARTITION
        else:
            deleted[name] = {"deleted": True}
        results.append(text(name) + pack("h", error))
    request.change({"topics": deleted})
    return pack("i", 0) + array(results)


def validate(request):
    """CreatePartitions never adds a partition. Its error shows whether a topic is being deleted."""
    names = []
    for _ in range(take(request.body, "i")):
        names.append(take_text(request.body))
        request.body.read(8)
    request.begin("validate", *names, subjects=names)
    results = []
    for name in names:
        topic = request.cluster.topics.get(name)
        if topic is None or (topic.deleted and request.cluster.ends_deletions):
            error = errors.UNKNOWN_TOPIC_OR_PARTITION
        elif topic.deleted:
            error = errors.INVALID_TOPIC
        else:
            error = errors.INVALID_PARTITIONS
        results.append(text(name) + pack("h", request.error(name, otherwise=error)) + text(None))
    return pack("i", 0) + array(results)


def change_partitions(request, name, patches, details):
    """Applies the patches, which are by topic and partition."""
    if patches:
        request.change({"topics": {topic: {"partitions": parts} for topic, parts in patches.items()}})
        request.log_change(name, *details[:PARTITIONS_LOGGED])


def delete_records(request):
    """The log keeps its size, because Kafka frees the space only at its next retention check."""
    def answer(topic, number):
        offset = take(request.body, "q")
        if fault := request.failure(topic):
            return pack("qh", -1, fault.fail)
        if error := refusal_of_cut(request, topic, number, offset):
            return pack("qh", -1, error)
        start = max(offset, request.cluster.partition(topic, number).start)
        patches.setdefault(topic, {})[number] = {"start": start}
        details.append(f"{topic}-{number}={start}")
        return pack("qh", start, 0)

    request.begin("delete-records")
    patches, details = {}, []
    results = request.for_partitions(answer)
    change_partitions(request, "start", patches, details)
    return pack("i", 0) + results


def refusal_of_cut(request, topic, number, offset):
    cluster = request.cluster
    partition = cluster.partition(topic, number)
    if not partition:
        return errors.UNKNOWN_TOPIC_OR_PARTITION
    if cluster.leader_of(partition) != request.broker:
        return errors.NOT_LEADER_OR_FOLLOWER
    if "delete" not in cluster.topics[topic].configs.get("cleanup.policy", "delete"):
        return errors.POLICY_VIOLATION
    if offset > partition.end and not partition.is_written:
        return errors.OFFSET_OUT_OF_RANGE
    return 0


def reassign(request):
    def answer(topic, number):
        target = [take(request.body, "i") for _ in range(take_count(request.body))]
        request.body.read(1)
        if fault := request.failure(topic):
            return pack("hb", fault.fail, 0)
        partition = request.cluster.partition(topic, number)
        error = refusal_of_move(request.cluster, partition, target)
        if not error:
            target = target or origin_of(partition)
            patches.setdefault(topic, {})[number] = moved(request.cluster, partition, target)
            details.append(f"{topic}={','.join(map(str, target))}")
        return pack("hb", error, 0)

    request.begin("reassign")
    if request.error():
        return pack("ihb", 0, request.error(), 0) + compact_array([]) + b"\0"
    patches, details = {}, []
    request.body.read(4)  # the time-out
    results = request.for_compact_partitions(answer)
    change_partitions(request, "order", patches, details)
    return pack("ihb", 0, 0, 0) + results + b"\0"


def refusal_of_move(cluster, partition, target):
    """An empty target cancels the move."""
    if not partition:
        return errors.UNKNOWN_TOPIC_OR_PARTITION
    if not target and not partition.adding and not partition.removing:
        return errors.NO_REASSIGNMENT_IN_PROGRESS
    if any(broker.cordoned and number in target for number, broker in cluster.brokers.items()):
        return errors.INVALID_REPLICA_ASSIGNMENT
    return 0


def origin_of(partition):
    return [replica for replica in partition.replicas if replica not in partition.adding]


def moved(cluster, partition, target):
    """Returns the patch of the partition."""
    leader = cluster.leader_of(partition)
    ended = {"replicas": target, "adding": [], "removing": []}
    if cluster.ends_moves and leader >= 0:
        return ended | {"isr": None, "leader": None}

    origin = origin_of(partition)
    adding = [replica for replica in target if replica not in origin]
    removing = [replica for replica in origin if replica not in target]
    isr = cluster.isr_of(partition)
    if leader in target:
        isr = isr + [replica for replica in adding if replica not in isr]
        return ended | {"isr": isr}
    return {"replicas": target + removing, "adding": adding, "removing": removing, "isr": isr}


def elect(request):
    def answer(topic, number):
        if fault := request.failure(topic):
            return pack("h", fault.fail) + text(fault.message)
        partition = request.cluster.partition(topic, number)
        if not partition:
            return pack("h", errors.UNKNOWN_TOPIC_OR_PARTITION) + text(None)
        error, patch = election(request.cluster, partition)
        if not error:
            patches.setdefault(topic, {})[number] = patch
            details.append(f"{topic}={patch['leader']}")
        return pack("h", error) + text(None)

    election = unclean_election if take(request.body, "b") == UNCLEAN else preferred_election
    request.begin("elect")
    if request.error():
        return pack("ih", 0, request.error()) + array([])
    patches, details = {}, []
    results = request.for_partitions(answer)
    change_partitions(request, "elect", patches, details)
    return pack("ih", 0, 0) + results


def preferred_election(cluster, partition):
    """Returns the error, and the patch of the partition."""
    preferred = partition.replicas[0]
    if cluster.leader_of(partition) == preferred:
        return errors.ELECTION_NOT_NEEDED, None
    if preferred not in cluster.isr_of(partition) or not cluster.is_up(preferred):
        return errors.PREFERRED_LEADER_NOT_AVAILABLE, None
    return 0, {"leader": preferred}


def unclean_election(cluster, partition):
    if cluster.leader_of(partition) >= 0:
        return errors.ELECTION_NOT_NEEDED, None
    leader = next(filter(cluster.is_up, partition.replicas), None)
    if leader is None:
        return errors.ELIGIBLE_LEADERS_NOT_AVAILABLE, None
    return 0, {"leader": leader, "isr": [leader]}


def abort(request):
    """WriteTxnMarkers, with one marker."""
    def answer(topic, number):
        if fault := request.failure(topic):
            return pack("h", fault.fail)
        if not request.cluster.partition(topic, number):
            return pack("h", errors.UNKNOWN_TOPIC_OR_PARTITION)
        patches.setdefault(topic, {})[number] = {"producers": {producer: None}}
        return pack("h", 0)

    body = request.body
    take_count(body)
    producer, epoch, commits = take(body, "q"), take(body, "h"), take(body, "?")
    request.begin("abort")
    patches = {}
    results = request.for_compact_partitions(answer)
    coordinator_epoch = take(body, "i")
    change_partitions(request, "marker", patches, [f"{producer} {epoch} {coordinator_epoch} {commits}"])
    return compact_array([pack("q", producer) + results + b"\0"]) + b"\0"


def unregister(request):
    number = take(request.body, "i")
    request.begin("unregister", number)
    broker = request.cluster.brokers.get(number)
    error = 0
    if fault := request.failure(str(number)):
        error = fault.fail
    elif broker and broker.registered:
        request.store.append("unregistered", number)
    else:
        error = errors.BROKER_ID_NOT_REGISTERED
    return pack("ihbb", 0, error, 0, 0)
