# SPDX-License-Identifier: Apache-2.0
"""Answers the reads and the changes of consumer groups.

Only ListGroups and DeleteGroups mind who coordinates a group.
"""
import time

from kafka_wire import array, compact_array, compact_text, ids, pack, take, take_text, text

from . import errors
from .state import Group

QUOTA_TOLERANCE_MS = 10
TYPES_VERSION = 5  # of ListGroups


def groups(request):
    request.begin("groups")
    cluster = request.cluster
    hidden = errors.GROUP_AUTHORIZATION_FAILED
    listed = {name: group for name, group in cluster.groups.items()
              if group.listed and cluster.coordinator_of(group) == request.broker
              and request.error(name) != hidden}
    error = 0 if request.error() == hidden else request.error()
    pause = (cluster.quota_ms - QUOTA_TOLERANCE_MS) / 1000
    request.store.quota_ends[request.broker] = time.monotonic() + pause
    head = pack("ih", cluster.quota_ms, error)
    if request.version == TYPES_VERSION:
        return head + compact_array([typed_entry(request, *pair) for pair in listed.items()]) + b"\0"
    return head + array([text(name) + text(group.protocol) for name, group in listed.items()])


def typed_entry(request, name, group):
    protocol = group.protocol if group.type == "classic" else group.type
    state = request.store.epochs.state_of(name, group)
    return b"".join(map(compact_text, (name, protocol, state, group.type))) + b"\0"


def members(request):
    names = [take_text(request.body) for _ in range(take(request.body, "i"))]
    request.begin("members", subjects=names)
    entries = []
    for name in names:
        group = request.cluster.groups.get(name)
        state, listed = "Dead", []
        if group and group.type == "classic":
            state = "Stable" if group.members else "Empty"
            listed = [member_entry(member_id, member) for member_id, member in group.members.items()]
        entries.append(pack("h", request.error(name)) + text(name) + text(state) + text("consumer")
                       + text("range") + array(listed))
    return pack("i", 0) + array(entries)


def member_entry(member_id, member):
    assignment = b""
    if member.partitions:
        topics = [text(name) + ids(*numbers) for name, numbers in member.partitions.items()]
        assignment = pack("h", 0) + array(topics) + pack("i", -1)
    return (text(member_id) + text(member.client) + text(member.host) + pack("ii", 0, len(assignment))
            + assignment)


def commits(request):
    name = take_text(request.body)
    if time.monotonic() < request.store.quota_ends.get(request.broker, 0):
        request.log("early")
    request.begin("commits", subjects=[name])
    error = request.error(name)
    topics = []
    group = request.cluster.groups.get(name, Group())
    committed = {} if group.type == "share" else group.offsets
    for topic, offsets in committed.items():
        entries = [pack("iqhh", number, offset, 0, request.error(topic))
                   for number, offset in offsets.items()]
        if entries and not error:
            topics.append(text(topic) + array(entries))
    return pack("i", 0) + array(topics) + pack("h", error)


def commit(request):
    def answer(topic, number):
        offset = take(body, "q")
        if request.version >= 6:
            take(body, "i")  # the leader epoch
        take_text(body)
        if fault := request.failure(group):
            return pack("h", fault.fail)
        set_offset(request, group, topic, number, offset)
        request.log_change("commit", f"{topic}={offset}")
        return pack("h", 0)

    body = request.body
    group = take_text(body)
    take(body, "i")  # the generation
    take_text(body)  # the member
    retention_ms = take(body, "q") if request.version < 5 else -1
    request.begin("commit", "kept", retention_ms, subjects=[group])
    return pack("i", 0) + request.for_partitions(answer)


def remove_offsets(request):
    def answer(topic, number):
        if fault := request.failure(group):
            return pack("h", fault.fail)
        set_offset(request, group, topic, number, None)
        return pack("h", 0)

    group = take_text(request.body)
    request.begin("remove-offsets", subjects=[group])
    return pack("hi", 0, 0) + request.for_partitions(answer)


def delete(request):
    names = [take_text(request.body) for _ in range(take(request.body, "i"))]
    request.begin("delete-groups", *names, subjects=names)
    results = []
    for name in names:
        fault = request.failure(name)
        error = fault.fail if fault else refusal_of_deletion(request, request.cluster.groups.get(name))
        if not fault and not error:
            request.change({"groups": {name: None}})
        results.append(text(name) + pack("h", error))
    return pack("i", 0) + array(results)


def refusal_of_deletion(request, group):
    if not group:
        return errors.GROUP_ID_NOT_FOUND
    if request.cluster.coordinator_of(group) != request.broker:
        return errors.NOT_COORDINATOR
    return errors.NON_EMPTY_GROUP if group.members else 0


def set_offset(request, group, topic, number, offset):
    request.change({"groups": {group: {"offsets": {topic: {number: offset}}}}})
