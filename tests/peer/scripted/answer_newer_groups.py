# SPDX-License-Identifier: Apache-2.0
"""Answers the reads about Kafka 4's consumer, share and streams groups, as GroupCoordinatorService does."""
import base64

from kafka_wire import compact_array, compact_ids, compact_text, pack, take_compact_text, take_count

from . import errors
from .answer_cluster import topic_ids_of
from .epochs import subscribed_topics
from .state import SHARE_STATE_TOPIC, Group

NO_TAGS = NULL = b"\0"
EMPTY = compact_array([])
LAG_VERSION = 1  # of DescribeShareGroupOffsets


# ---- members ----

def consumer_members(request):
    def entry(member_id, member, epoch):
        assignment = assignment_of(request, member)
        # No instance id, rack or pattern. The target is the assignment, and 1 is the new protocol.
        return (compact_text(member_id) + NULL + NULL + pack("i", epoch) + client_of(member)
                + texts(member.partitions) + NULL + assignment + assignment + pack("b", 1) + NO_TAGS)

    return describe(request, "consumer", lambda _: compact_text("uniform"), entry)


def share_members(request):
    def entry(member_id, member, epoch):
        return (compact_text(member_id) + NULL + pack("i", epoch) + client_of(member)
                + texts(member.partitions) + assignment_of(request, member) + NO_TAGS)

    return describe(request, "share", lambda _: compact_text("simple"), entry)


def streams_members(request):
    """Each topic is the only source of a subtopology with the same name."""
    def topology(group):
        parts = [compact_text(topic) + texts([topic]) + 3 * EMPTY + NO_TAGS
                 for topic in subscribed_topics(group)]
        return pack("bi", 1, 0) + compact_array(parts) + NO_TAGS

    def entry(member_id, member, epoch):
        active = [compact_text(topic) + compact_ids(numbers) + NO_TAGS
                  for topic, numbers in member.partitions.items()]
        tasks = compact_array(active) + 2 * EMPTY + NO_TAGS
        # No instance id, rack, endpoint, client tags or task offsets. The target is the assignment.
        return (compact_text(member_id) + pack("i", epoch) + NULL + NULL + client_of(member) + pack("i", 0)
                + compact_text("process") + pack("b", -1) + 3 * EMPTY + tasks + tasks + pack("?", False)
                + NO_TAGS)

    return describe(request, "streams", topology, entry)


def describe(request, group_type, own_fields, member_entry):
    """The three answers differ only in the members, and in the fields before them."""
    names = [take_compact_text(request.body) for _ in range(take_count(request.body))]
    request.begin("members", subjects=names)
    entries = []
    for name in names:
        group, error = find_group(request, name, group_type)
        state, epoch = ("", 0) if error else request.store.epochs.describe(name, group)
        members = [member_entry(member_id, member, epoch) for member_id, member in group.members.items()]
        entries.append(pack("h", error) + NULL + compact_text(name) + compact_text(state)
                       + pack("ii", epoch, epoch) + own_fields(group) + compact_array(members)
                       + pack("i", 0) + NO_TAGS)
    return pack("i", 0) + compact_array(entries) + NO_TAGS


def find_group(request, name, group_type):
    """Returns the group and 0, or an empty group and the error."""
    group = request.cluster.groups.get(name, Group())
    error = request.error(name, otherwise=0 if group.type == group_type else errors.GROUP_ID_NOT_FOUND)
    return Group() if error else group, error


def texts(values):
    return compact_array([compact_text(value) for value in values])


def client_of(member):
    return compact_text(member.client) + compact_text(member.host)


def assignment_of(request, member):
    topic_ids = topic_ids_of(request.cluster)
    topics = [topic_ids.get(topic, bytes(16)) + compact_text(topic) + compact_ids(numbers) + NO_TAGS
              for topic, numbers in member.partitions.items()]
    return compact_array(topics) + NO_TAGS


# ---- the offsets of share groups ----

def share_offsets(request):
    def lacks_state(cluster):
        return not all(has_state(cluster, name, topic, number) for name in names
                       for topic, offsets in cluster.groups.get(name, Group()).offsets.items()
                       for number in offsets)

    names = []
    for _ in range(take_count(request.body)):
        names.append(take_compact_text(request.body))
        request.body.read(2)  # all topics, and no tags
    request.begin("share-offsets", *names, subjects=names)
    request.wait_while(lacks_state, request.cluster.share_retry_seconds)
    return pack("i", 0) + compact_array([offsets_entry(request, name) for name in names]) + NO_TAGS


def offsets_entry(request, name):
    group, error = find_group(request, name, "share")
    topic_ids = topic_ids_of(request.cluster)
    topics = []
    for topic in filter(topic_ids.get, group.offsets):
        entries = []
        for number in group.offsets[topic]:
            start, lag, own_error = share_position(request, name, topic, number)
            lag_field = pack("q", lag) if request.version >= LAG_VERSION else b""
            entries.append(pack("iqi", number, start, 0) + lag_field + pack("h", own_error) + NULL + NO_TAGS)
        topics.append(compact_text(topic) + topic_ids[topic] + compact_array(entries) + NO_TAGS)
    return compact_text(name) + compact_array(topics) + pack("h", error) + NULL + NO_TAGS


def share_position(request, name, topic, number):
    """Returns the start offset, the lag and the error. For the lag, the coordinator queries the leader."""
    cluster = request.cluster
    group, partition = cluster.groups[name], cluster.partition(topic, number)
    offset = group.offsets[topic][number]
    if offset < 0 or not has_state(cluster, name, topic, number):
        return -1, -1, 0
    if request.version >= LAG_VERSION and cluster.leader_of(partition) < 0:
        return 0, -1, errors.LEADER_NOT_AVAILABLE
    return offset - group.last_batch, partition.end - offset, 0


def has_state(cluster, name, topic, number):
    """SharePartitionKey chooses the partition of SHARE_STATE_TOPIC."""
    if topic not in cluster.topics:
        return True
    if SHARE_STATE_TOPIC not in cluster.topics:
        return False
    topic_id = base64.urlsafe_b64encode(topic_ids_of(cluster)[topic]).decode().rstrip("=")
    partitions = cluster.topics[SHARE_STATE_TOPIC].partitions
    home = partitions[abs(java_hash(f"{name}:{topic_id}:{number}")) % len(partitions)]
    return cluster.leader_of(home) >= 0


def java_hash(key):
    value = 0
    for character in key:
        value = (value * 31 + ord(character)) % 2**32
    return value - 2**32 if value >= 2**31 else value
