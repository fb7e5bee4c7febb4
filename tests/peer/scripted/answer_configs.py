# SPDX-License-Identifier: Apache-2.0
"""Answers the reads and the changes of the configs of topics and brokers."""
from kafka_wire import array, pack, take, take_text, text

from . import errors
from .state import FROM_BROKER, FROM_CLUSTER, FROM_DEFAULT, FROM_TOPIC, HIDDEN, Setting

TOPIC, BROKER = 2, 4
SET, DELETE, APPEND, SUBTRACT = 0, 1, 2, 3


def describe(request):
    body = request.body
    resources = []
    for _ in range(take(body, "i")):
        resources.append((take(body, "b"), take_text(body)))
        for _ in range(take(body, "i")):
            take_text(body)  # the answer has all keys
    names = [name for _, name in resources]
    if resources[0][0] == TOPIC:
        request.begin("configs", *(name for kind, name in resources if kind == TOPIC), subjects=names)
    else:
        request.begin("settings", subjects=names)
    if resources == [(BROKER, str(request.broker))]:
        request.begin("all-keys", subjects=names)
    return pack("i", 0) + array([describe_resource(request, kind, name) for kind, name in resources])


def describe_resource(request, kind, name):
    cluster = request.cluster
    error, message = refusal(request, kind, name)
    if error:
        entries = []
    elif kind == TOPIC:
        entries = topic_entries(cluster, cluster.topics[name])
    elif name == "":
        entries = [entry(key, setting) for key, setting in cluster.broker_defaults.items()]
    else:
        settings = cluster.settings | cluster.brokers[request.broker].settings
        entries = [entry(key, setting) for key, setting in settings.items()]
    return pack("h", error) + text(message) + pack("b", kind) + text(name) + array(entries)


def refusal(request, kind, name):
    """Returns the error and its message."""
    if fault := request.failure(name):
        return fault.fail, fault.message
    if kind == TOPIC and name not in request.cluster.topics:
        return errors.UNKNOWN_TOPIC_OR_PARTITION, None
    if kind == BROKER and name not in ("", str(request.broker)):
        message = f"Unexpected broker id, expected {request.broker} or empty string, but received {name}"
        return errors.INVALID_REQUEST, message
    return 0, None


def topic_entries(cluster, topic):
    entries = []
    for key, value in (cluster.topic_defaults | topic.configs).items():
        source = FROM_TOPIC if key in topic.configs else FROM_DEFAULT
        synonyms = []
        if key in cluster.topic_defaults:
            synonyms.append(text(key) + text(cluster.topic_defaults[key]) + pack("b", FROM_DEFAULT))
        entries.append(entry(key, Setting(value, source), synonyms))
    return entries


def entry(key, setting, synonyms=()):
    is_hidden = setting.value == HIDDEN
    return (text(key) + text(None if is_hidden else setting.value)
            + pack("?b?", False, setting.source, is_hidden or setting.sensitive) + array(synonyms))


def alter(request):
    body = request.body
    only_validates = body.getvalue()[-1]
    request.begin("check-configs" if only_validates else "alter-configs")
    results = []
    for _ in range(take(body, "i")):
        kind, name = take(body, "b"), take_text(body)
        edits = [(take_text(body), take(body, "b"), take_text(body)) for _ in range(take(body, "i"))]
        error, message = 0, None
        if fault := request.failure(name):
            error, message = fault.fail, fault.message
        elif kind == TOPIC and name not in request.cluster.topics:
            error = errors.UNKNOWN_TOPIC_OR_PARTITION
        elif not only_validates:
            request.change(patch_of(request.cluster, kind, name, edits))
        results.append(pack("h", error) + text(message) + pack("b", kind) + text(name))
    return pack("i", 0) + array(results)


def patch_of(cluster, kind, name, edits):
    if kind == TOPIC:
        configs = cluster.topics[name].configs
        values = {key: edited(configs.get(key, ""), operation, value) for key, operation, value in edits}
        return {"topics": {name: {"configs": values}}}
    if name == "":
        return {"broker_defaults": edited_settings(cluster.broker_defaults, edits, FROM_CLUSTER)}
    settings = edited_settings(cluster.brokers[int(name)].settings, edits, FROM_BROKER)
    return {"brokers": {name: {"settings": settings}}}


def edited_settings(settings, edits, source):
    patch = {}
    for key, operation, value in edits:
        new = edited(settings[key].value if key in settings else "", operation, value)
        patch[key] = None if new is None else Setting(new, source)
    return patch


def edited(old, operation, value):
    """Returns the new value, or None to delete the key."""
    if operation == DELETE:
        return None
    if operation == SET:
        return value
    named = value.split(",")
    items = [item for item in old.split(",") if item and item not in named]
    if operation == APPEND:
        items += named
    return ",".join(items)
