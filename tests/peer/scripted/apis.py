# SPDX-License-Identifier: Apache-2.0
"""The table of the APIs that the scripted brokers answer, and the answer to ApiVersions."""
from typing import Callable, NamedTuple

from kafka_wire import compact_array, compact_text, pack, take, take_compact_text, varint

from . import (answer_changes, answer_cluster, answer_configs, answer_groups, answer_login, answer_logs,
               answer_newer_groups)
from .errors import REBOOTSTRAP_REQUIRED
from .state import GROUP_APIS, KRAFT_APIS


class Api(NamedTuple):
    key: int
    answer: Callable
    flexible_since: int = None  # the first version whose answer has tagged fields in its header


def versions(request):
    cluster = request.cluster
    request.begin("versions", is_logged=False)
    error = request.error()
    if request.version == 5 and not is_intended_broker(request):
        error = REBOOTSTRAP_REQUIRED
    if error:
        return pack("h", error) + compact_array([]) + pack("ib", 0, 0)

    offered = {name: span for name, span in cluster.apis.items() if cluster.kraft or name not in KRAFT_APIS}
    offered |= GROUP_APIS.get(cluster.groups_as_in, {})
    if "metadata" in offered and b"librdkafka" in request.body.getvalue():
        offered["metadata"] = [0, answer_cluster.TAILS_VERSION]
    entries = [pack("hhhb", BY_NAME[name].key, *span, 0) for name, span in offered.items()]
    tags = b"\0"
    if cluster.kraft:
        tags = feature_tags(request)
    return pack("h", 0) + compact_array(entries) + pack("i", 0) + tags


def feature_tags(request):
    """Before version 4, Kafka omits each supported feature whose lowest level is 0."""
    cluster = request.cluster
    supported = [compact_text(name) + pack("hhb", least, most, 0)
                 for name, (least, most) in cluster.supported.items() if least > 0 or request.version >= 4]
    finalized = [compact_text(name) + pack("hhb", level, level, 0)
                 for name, level in cluster.finalized.items()]
    fields = {}
    if supported:
        fields[0] = compact_array(supported)
    fields[1] = pack("q", cluster.quorum.applied or request.applied)
    if finalized:
        fields[2] = compact_array(finalized)
    tagged = [varint(tag) + varint(len(data)) + data for tag, data in fields.items()]
    return varint(len(tagged)) + b"".join(tagged)


def is_intended_broker(request):
    body = request.body
    body.read(1)
    take_compact_text(body)  # the client's name
    take_compact_text(body)  # and its version
    intended = (take_compact_text(body), take(body, "i"))
    request.begin("check-id")
    return intended == (request.cluster.id, request.broker)


# The names are those of `apis` in the state.
BY_NAME = {
    "produce": Api(0, None),  # it can be offered, but kafops never sends it
    "fetch": Api(1, answer_logs.fetch),
    "offsets": Api(2, answer_logs.offsets),
    "metadata": Api(3, answer_cluster.metadata, 9),
    "leader-and-isr": Api(4, None),  # the same; only Apache Kafka in ZooKeeper mode offers it
    "commit": Api(8, answer_groups.commit),
    "commits": Api(9, answer_groups.commits),
    "members": Api(15, answer_groups.members),
    "groups": Api(16, answer_groups.groups, 3),
    "handshake": Api(17, answer_login.handshake),
    "versions": Api(18, versions),
    "delete": Api(20, answer_changes.delete),
    "delete-records": Api(21, answer_changes.delete_records),
    "abort": Api(27, answer_changes.abort, 1),
    "acls": Api(29, answer_logs.acls, 2),
    "configs": Api(32, answer_configs.describe),
    "dirs": Api(35, answer_cluster.dirs, 2),
    "authenticate": Api(36, answer_login.authenticate),
    "validate": Api(37, answer_changes.validate),
    "delete-groups": Api(42, answer_groups.delete),
    "elect": Api(43, answer_changes.elect),
    "alter-configs": Api(44, answer_configs.alter),
    "reassign": Api(45, answer_changes.reassign, 0),
    "reassignments": Api(46, answer_cluster.reassignments, 0),
    "remove-offsets": Api(47, answer_groups.remove_offsets),
    "quorum": Api(55, answer_cluster.quorum, 0),
    "cluster": Api(60, answer_cluster.registered_brokers, 0),
    "producers": Api(61, answer_logs.producers, 0),
    "unregister": Api(64, answer_changes.unregister, 0),
    "transactions": Api(65, answer_logs.transactions, 0),
    "list-transactions": Api(66, answer_logs.list_transactions, 0),
    "consumer-members": Api(69, answer_newer_groups.consumer_members, 0),
    "eligible": Api(75, answer_cluster.eligible, 0),
    "share-members": Api(77, answer_newer_groups.share_members, 0),
    "streams-members": Api(89, answer_newer_groups.streams_members, 0),
    "share-offsets": Api(90, answer_newer_groups.share_offsets, 0),
}
BY_KEY = {api.key: api for api in BY_NAME.values()}
