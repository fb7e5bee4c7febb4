# SPDX-License-Identifier: Apache-2.0
"""Answers the reads about brokers, partitions, disks, moves and the quorum."""
import collections
import zlib

from kafka_wire import (array, compact_array, compact_ids, compact_text, ids, pack, take, take_compact_text,
                        take_count, take_text, text)

from . import errors
from .state import ACL_OPERATIONS, OFFSETS_TOPIC, Log

TAILS_VERSION = 4  # of Metadata; only librdkafka sends it
VOLUMES_VERSION = 4  # of DescribeLogDirs
PARTITIONS_PER_PAGE = 2
QUORUM_CLOCK_MS = 90000


def metadata(request):
    if request.version == TAILS_VERSION:
        return refuse_tails(request)
    if request.version == 10:
        return metadata_with_ids(request)

    count = take(request.body, "i")
    names = [take_text(request.body) for _ in range(count)]
    request.begin("metadata", "all" if count < 0 else "named")
    log_internal_topics(request, names)
    cluster = request.cluster
    brokers = [pack("i", number) + text(host) + pack("i", port) + text(rack)
               for number, host, port, rack in listed_brokers(request)]
    topics = []
    for name, error, partitions in listed_topics(request, names if count >= 0 else cluster.topics):
        entries = [partition_head(cluster, number, part) + ids(*part.replicas) + ids(*cluster.isr_of(part))
                   + ids(*cluster.offline_of(part)) for number, part in partitions.items()]
        topics.append(pack("h", error) + text(name) + b"\0" + array(entries))
    return (pack("i", 0) + array(brokers) + text(cluster.id) + pack("i", named_controller(cluster))
            + array(topics))


def log_internal_topics(request, names):
    """Up to Kafka 2.7, this request creates a missing internal topic, although it forbids auto-creation."""
    for name in names:
        if name in (OFFSETS_TOPIC, "__transaction_state"):
            request.log("may-create", name)


def topic_ids_of(cluster):
    return {name: pack("qq", 7, index) for index, name in enumerate(cluster.topics)}


def metadata_with_ids(request):
    body = request.body
    count = take_count(body)
    names = []
    for _ in range(count):
        body.read(16)  # the topic id
        names.append(take_compact_text(body))
        body.read(1)
    request.begin("metadata", "all" if count < 0 else "named")
    cluster = request.cluster
    brokers = [pack("i", number) + compact_text(host) + pack("i", port) + compact_text(rack) + b"\0"
               for number, host, port, rack in listed_brokers(request)]
    rights = sum(1 << ACL_OPERATIONS[name] for name in cluster.rights or [])
    topic_ids = topic_ids_of(cluster)
    topics = []
    for name, error, partitions in listed_topics(request, names if count >= 0 else cluster.topics):
        entries = [partition_head(cluster, number, part) + compact_ids(part.replicas)
                   + compact_ids(cluster.isr_of(part)) + compact_ids(cluster.offline_of(part)) + b"\0"
                   for number, part in partitions.items()]
        topics.append(pack("h", error) + compact_text(name) + topic_ids.get(name, bytes(16)) + b"\0"
                      + compact_array(entries) + pack("ib", rights, 0))
    return (pack("i", 0) + compact_array(brokers) + compact_text(cluster.id)
            + pack("i", named_controller(cluster)) + compact_array(topics) + pack("ib", rights, 0))


def refuse_tails(request):
    names = [take_text(request.body) for _ in range(take(request.body, "i"))]
    request.begin("tails")
    port = request.connection.server.port_of(request.broker)
    broker = pack("i", request.broker) + text("127.0.0.1") + pack("i", port) + text(None)
    topics = [pack("h", errors.TOPIC_AUTHORIZATION_FAILED) + text(name) + b"\0" + array([]) for name in names]
    return (pack("i", 0) + array([broker]) + text(request.cluster.id) + pack("i", request.cluster.controller)
            + array(topics))


def named_controller(cluster):
    return cluster.controller if cluster.names_controller else -1


def listed_brokers(request):
    for number, broker in request.cluster.brokers.items():
        if request.cluster.is_up(number) and broker.listed:
            host, port = request.connection.server.address_of(request.cluster, number)
            yield number, host, port, broker.rack


def listed_topics(request, names):
    """Yields the name, the error and the partitions."""
    for name in names:
        topic = request.cluster.topics.get(name)
        error = request.error(name)
        if topic is None:
            yield name, errors.UNKNOWN_TOPIC_OR_PARTITION, {}
        elif topic.listed and not topic.deleted and error != errors.TOPIC_AUTHORIZATION_FAILED:
            yield name, error, {} if error else topic.partitions


def partition_head(cluster, number, partition):
    leader = cluster.leader_of(partition)
    error = errors.LEADER_NOT_AVAILABLE if leader < 0 else 0
    return pack("hiii", error, number, leader, partition.epoch)


def registered_brokers(request):
    request.begin("cluster")
    cluster = request.cluster
    brokers = []
    for number, broker in cluster.brokers.items():
        if broker.registered:
            host, port = request.connection.server.address_of(cluster, number)
            is_fenced = broker.fenced or not cluster.is_up(number)
            brokers.append(pack("i", number) + compact_text(host) + pack("i", port)
                           + compact_text(broker.rack) + pack("?b", is_fenced, 0))
    return (pack("ihbb", 0, request.error(), 0, 1) + compact_text(cluster.id) + pack("i", cluster.controller)
            + compact_array(brokers) + pack("ib", 0, 0))


def quorum(request):
    def followers(table):
        return compact_array([pack("iqqqb", number, end - follower.lag, QUORUM_CLOCK_MS - follower.silent_ms,
                                   0, 0) for number, follower in table.items()])

    request.begin("quorum")
    if request.error():
        return pack("h", request.error()) + compact_array([]) + b"\0"
    state = request.cluster.quorum
    end = request.store.applied + 1
    partition = (pack("ihiiq", 0, 0, state.leader, state.epoch, end) + followers(state.voters)
                 + followers(state.observers) + b"\0")
    topic = compact_text("__cluster_metadata") + compact_array([partition]) + b"\0"
    return pack("h", 0) + compact_array([topic]) + b"\0"


def eligible(request):
    """Describes only partitions without a leader, and only one page of them."""
    body = request.body
    names = []
    for _ in range(take_count(body)):
        names.append(take_compact_text(body))
        body.read(1)
    body.read(5)  # the limit, and the mark of a cursor
    cursor = (take_compact_text(body), take(body, "i"))
    request.begin("eligible", *names, subjects=names)

    cluster = request.cluster
    leaderless = [(name, number) for name in names if name in cluster.topics
                  for number, part in cluster.topics[name].partitions.items() if cluster.leader_of(part) < 0]
    page = {}
    for name, number in [place for place in leaderless if place >= cursor][:PARTITIONS_PER_PAGE]:
        part = cluster.partition(name, number)
        lists = (part.replicas, cluster.isr_of(part), part.eligible, part.last_leaders, part.offline)
        entry = pack("hiii", 0, number, -1, part.epoch) + b"".join(map(compact_ids, lists)) + b"\0"
        page.setdefault(name, []).append(entry)
    topics = []
    for name, entries in sorted(page.items()):
        error = request.error(name)
        topics.append(pack("h", error) + compact_text(name) + bytes(17)
                      + compact_array([] if error else entries) + bytes(5))
    return pack("i", 0) + compact_array(topics) + pack("bb", -1, 0)


def requested_replicas(body):
    """Returns a set of (topic, partition), or None for all."""
    count = take(body, "i")
    wanted = set()
    for _ in range(count):
        name = take_text(body)
        wanted.update((name, take(body, "i")) for _ in range(take(body, "i")))
    return wanted if count >= 0 else None


def requested_compact_replicas(body):
    """The same for the flexible versions."""
    count = take_count(body)
    wanted = set()
    for _ in range(count):
        name = take_compact_text(body)
        wanted.update((name, take(body, "i")) for _ in range(take_count(body)))
        body.read(1)
    return wanted if count >= 0 else None


def dirs_with_volumes(request):
    wanted = requested_compact_replicas(request.body)
    request.begin("dirs" if wanted is None else "sizes")
    error = request.error()
    if error == errors.CLUSTER_AUTHORIZATION_FAILED:
        return pack("ih", 0, error) + compact_array([]) + b"\0"
    broker = request.cluster.brokers[request.broker]
    total = broker.volume_bytes
    logs = {path: sum(size for replicas in topics.values() for _, size, _, _ in replicas)
            for path, topics in stored_replicas(request, None).items()}
    entries = []
    for path, topics in stored_replicas(request, wanted).items():
        used = broker.other_bytes + (sum(logs.values()) if broker.has_one_volume else logs[path])
        dir_error = errors.KAFKA_STORAGE_ERROR if path in broker.failed_dirs else error
        listed = [compact_text(name) + compact_array([pack("iqq?b", *one, 0) for one in replicas]) + b"\0"
                  for name, replicas in topics.items() if not dir_error]
        cordon = pack("?", broker.cordoned) if request.version > VOLUMES_VERSION else b""
        entries.append(pack("h", dir_error) + compact_text(path) + compact_array(listed)
                       + pack("qq", total, total - used) + cordon + b"\0")
    return pack("ih", 0, 0) + compact_array(entries) + b"\0"


def dirs(request):
    if request.version >= VOLUMES_VERSION:
        return dirs_with_volumes(request)
    wanted = requested_replicas(request.body)
    request.begin("dirs" if wanted is None else "sizes")
    error = request.error()
    if error == errors.CLUSTER_AUTHORIZATION_FAILED:
        return pack("i", 0) + array([])
    entries = []
    for path, topics in stored_replicas(request, wanted).items():
        listed = [] if error else [text(name) + array([pack("iqq?", *one) for one in replicas])
                                   for name, replicas in topics.items()]
        entries.append(pack("h", error) + text(path) + array(listed))
    return pack("i", 0) + array(entries)


def stored_replicas(request, wanted):
    """By log dir and topic. A replica is its partition, size and lag, and whether it is a future one."""
    roles = request.cluster.brokers[request.broker].log_dirs
    stored = {path: collections.defaultdict(list) for path in roles}
    for name, topic in request.cluster.topics.items():
        if topic.deleted and request.cluster.ends_deletions:
            continue
        for number, part in topic.partitions.items():
            is_wanted = wanted is None or (name, number) in wanted
            if is_wanted and request.broker in part.replicas and part.size is not None:
                spread = zlib.crc32(name.encode()) + number
                for path, size, is_future in copies(roles, request.broker, part, spread):
                    stored[path][name].append((number, size, 0, is_future))
    return stored


def copies(roles, broker, part, seed):
    """Yields the log dir and the size of each copy of a replica, and whether it is a future one."""
    size, log = part.on(broker, "size"), part.logs.get(broker, Log())
    shares = [path for path, role in roles.items() if role == "share"]
    for path, role in roles.items():
        if role != "share":
            yield path, size, role == "future"
    if shares:
        yield log.dir or shares[seed % len(shares)], size, False
    if log.future_dir:
        yield log.future_dir, size // 2, True


def reassignments(request):
    request.begin("reassignments")
    cluster = request.cluster
    reaches_controller = cluster.kraft or request.broker == cluster.controller
    error = request.error(otherwise=0 if reaches_controller else errors.NOT_CONTROLLER)
    topics = []
    for name, topic in cluster.topics.items():
        moves = [pack("i", number) + compact_ids(part.replicas) + compact_ids(part.adding)
                 + compact_ids(part.removing) + b"\0"
                 for number, part in topic.partitions.items()
                 if part.adding or part.removing or cluster.lists_all_as_moves]
        if moves and not error:
            topics.append(compact_text(name) + compact_array(moves) + b"\0")
    return pack("ihb", 0, error, 0) + compact_array(topics) + b"\0"
