# SPDX-License-Identifier: Apache-2.0
"""The state of the scripted cluster: each field that a test can set, with its default.

A state is never changed in place, so threads can share it. merge() returns the next state.
"""
from dataclasses import dataclass, field, is_dataclass, replace
from typing import get_args, get_origin

FROM_TOPIC, FROM_BROKER, FROM_CLUSTER, FROM_FILE, FROM_DEFAULT = 1, 2, 3, 4, 5
HIDDEN = "<hidden>"  # a sensitive value, which the brokers send as null
OFFSETS_TOPIC = "__consumer_offsets"
SHARE_STATE_TOPIC = "__share_group_state"

# The oldest and the newest version that the brokers offer. They can only answer the newest.
APIS = {"versions": [0, 3], "metadata": [0, 10], "dirs": [0, 1], "configs": [0, 1], "alter-configs": [0, 0],
        "delete": [0, 1], "validate": [0, 0], "reassignments": [0, 0], "reassign": [0, 0], "elect": [0, 1],
        "groups": [0, 2], "members": [0, 2], "commits": [0, 3], "commit": [0, 3], "remove-offsets": [0, 0],
        "offsets": [0, 2], "fetch": [0, 11], "producers": [0, 0], "acls": [0, 2], "abort": [0, 1],
        "list-transactions": [0, 0], "transactions": [0, 0],
        "delete-records": [0, 1], "delete-groups": [0, 1],
        "quorum": [0, 1], "cluster": [0, 2], "unregister": [0, 0], "eligible": [0, 0]}
ACL_OPERATIONS = {"delete": 6, "alter": 7, "describe": 8, "alter-configs": 11}
KRAFT_APIS = ("quorum", "cluster", "unregister", "eligible")
# What the brokers also offer with `groups_as_in`.
GROUP_APIS = {"4.1": {"groups": [0, 5], "consumer-members": [0, 1], "share-members": [1, 1],
                      "share-offsets": [0, 0]}}
GROUP_APIS["4.2"] = GROUP_APIS["4.1"] | {"streams-members": [0, 0], "share-offsets": [0, 1]}
GROUP_TYPES = ("classic", "consumer", "share", "streams")


def default(value):
    return field(default_factory=value.copy)


@dataclass(frozen=True)
class Setting:
    value: str = HIDDEN
    source: int = FROM_DEFAULT
    sensitive: bool = False  # unlike Kafka, the brokers still send the value


@dataclass(frozen=True)
class Broker:
    up: bool = True  # if not, it is unlisted and fenced, leads nothing, and closes each connection
    listed: bool = True  # in Metadata
    registered: bool = True  # in DescribeCluster
    fenced: bool = False
    # The controller refuses each list with this broker. The broker reports it with {apis: {dirs: [0, 5]}}.
    cordoned: bool = False
    rack: str = None
    address: str = None  # the advertised HOST:PORT (default: where the broker listens)
    leads_to: int = None  # the broker that answers new connections to this broker's port
    # Each has all replicas, as "current" or "future", or a "share" of them.
    log_dirs: dict[str, str] = default({"/d": "current"})
    volume_bytes: int = 2**40  # of each log dir. The broker reports it only with {apis: {dirs: [0, 4]}}
    failed_dirs: list = default([])  # also only with that version. See Partition.offline
    has_one_volume: bool = False  # all its log dirs share it
    other_bytes: int = 0  # of other files on each volume
    settings: dict[str, Setting] = default({})
    sees: dict = default({})  # a patch of the cluster, only for the answers of this broker
    lag: float = 0  # seconds until its cache has a change, counted from the next request to any broker
    frozen: bool = False  # its cache keeps the state before this patch
    # It runs, but has lost ZooKeeper or the KRaft controllers. Its cache is frozen, the others count it
    # as down, and the requests that it can't answer alone wait.
    cut_off: bool = False


@dataclass(frozen=True)
class Log:
    """The log of one replica."""
    end: int = 0
    epoch: int = 0  # of the last batch
    watermark: int = 0
    has_batch: bool = True  # if not, Fetch returns no batch and no error
    remote: bool = False  # only remote storage has the last batch
    start: int = None  # these two default to those of the partition
    size: int = None
    dir: str = None  # one of the log dirs with a share (default: any of them)
    future_dir: str = None  # has half of the replica


@dataclass(frozen=True)
class Producer:
    """A producer with an open transaction in a partition."""
    start: int = 0
    epoch: int = 0
    coordinator_epoch: int = 0
    idle_seconds: int = 0


@dataclass(frozen=True)
class Partition:
    replicas: list = default([1])
    isr: list = None  # default: the replicas that are up, or else the first replica
    leader: int = None  # -1 for none (default: the first replica of the ISR that is up)
    epoch: int = 0
    offline: list = default([])  # the replicas that Metadata reports as offline
    eligible: list = default([])
    last_leaders: list = default([])
    adding: list = default([])
    removing: list = default([])
    size: int = 1000  # null: no log dir lists the partition
    start: int = 0
    end: int = 100
    is_written: bool = False  # ListOffsets reports a higher end each time
    withholds_end: bool = False  # only a replica's request gets the end
    # The first and the last offset that a search by time can find (default: the whole log). The records
    # are one second apart, and the last one is `idle_seconds` old.
    # If empty, no record has a timestamp.
    dated: list = None
    idle_seconds: int = 0
    future_record: int = None  # the offset of a record that is dated tomorrow
    logs: dict[int, Log] = default({})  # by broker, for the replicas that differ from the leader
    producers: dict[int, Producer] = default({})

    def on(self, broker: int, name: str) -> int:
        """Returns the start or the size of this broker's replica."""
        own = getattr(self.logs.get(broker), name, None)
        return getattr(self, name) if own is None else own


@dataclass(frozen=True)
class Topic:
    partitions: dict[int, Partition] = default({})
    configs: dict[str, str] = default({})
    listed: bool = True  # in Metadata
    deleted: bool = False  # Metadata omits it, and the disks keep it until the cluster ends deletions


@dataclass(frozen=True)
class Member:
    client: str = "app"
    host: str = "/10.0.0.7"
    partitions: dict[str, list] = default({})  # by topic


@dataclass(frozen=True)
class Group:
    # By topic and partition. A share group has acknowledged all records before its offset.
    offsets: dict[str, dict[int, int]] = default({})
    members: dict[str, Member] = default({})
    coordinator: int = None  # default: the leader of __consumer_offsets-0, or else the controller
    listed: bool = True  # in ListGroups
    protocol: str = "consumer"  # of a classic group
    type: str = "classic"  # the other GROUP_TYPES need `groups_as_in`
    last_batch: int = 0  # a share group's start offset trails its offset by so many records
    reconciles: bool = False  # the members of a consumer or streams group never reach the group's epoch


@dataclass(frozen=True)
class Transaction:
    """A transaction as its coordinator knows it."""
    coordinator: int = 1
    producer: int = 0
    epoch: int = 0
    started_ms: int = 1
    timeout_ms: int = 60000
    partitions: dict[str, list] = default({})  # by topic


@dataclass(frozen=True)
class Follower:
    """A voter or an observer of the metadata log."""
    lag: int = 0
    silent_ms: int = 0


@dataclass(frozen=True)
class Quorum:
    leader: int = 101
    epoch: int = 7
    voters: dict[int, Follower] = default({103: Follower(), 101: Follower(), 102: Follower()})
    observers: dict[int, Follower] = default({})
    writes: bool = True  # if not, the applied offset stands
    ticks: bool = True  # the leader writes two records per second, also when nothing changes
    records_per_tick: int = 1  # more in a busy cluster; they are spread evenly
    applied: int = None  # replaces the applied offset


@dataclass(frozen=True)
class Login:
    """The brokers accept any token. SCRAM works with the password "secret"."""
    session_ms: int = 0
    password: str = None  # the only one that PLAIN accepts (default: any)
    once: bool = False  # a second login on a connection is refused
    refusal: str = None  # each token is refused, and quoted as "token" or "decoded"


@dataclass(frozen=True)
class Link:
    """The network to the client, without TLS. An answer has the state at the time of its request."""
    delay: float = 0  # seconds for a round trip
    bytes_per_second: int = None  # of all answers together


@dataclass(frozen=True)
class Fault:
    """Which requests a fault hits, and what it does to them."""
    request: str = "any"  # see REQUESTS in request.py
    broker: int = None  # default: all
    executed: bool = False  # the request is executed first, so delay, hold and drop only hit its answer
    after: int = 0  # it lets so many requests pass first
    times: int = None  # it only hits so many requests

    fail: int = None  # Kafka's error code. Nothing is executed, even with the code 0
    message: str = None
    subject: str = None  # only this topic, group, broker or transactional id fails. NAME* is a prefix
    delay: float = 0  # seconds
    hold: bool = False  # no answer until the fault is removed, unless the whole request fails
    drop: bool = False  # the broker closes the connection
    then: dict = default({})  # a patch of the cluster, applied when the fault hits


@dataclass(frozen=True)
class Cluster:
    id: str = "scripted"
    kraft: bool = False
    controller: int = 1
    names_controller: bool = True  # in Metadata
    controller_hangs: bool = False  # all caches are frozen, and the requests for the controller wait
    link: Link = Link()
    leaps: bool = False  # time passes in leaps; see clock.py, and `leaping_clocks` in lib.sh
    brokers: dict[int, Broker] = default({})
    topics: dict[str, Topic] = default({})
    groups: dict[str, Group] = default({})
    transactions: dict[str, Transaction] = default({})
    faults: dict[str, Fault] = default({})

    apis: dict[str, list] = default(APIS)  # those of KRAFT_APIS are offered only with `kraft`
    # With `kraft`: the lowest and the highest level of each feature, and the finalized levels.
    supported: dict[str, list] = default({})
    finalized: dict[str, int] = default({})
    groups_as_in: str = None  # a Kafka version of GROUP_APIS (default: only classic groups)
    # While a share group's state is offline, its coordinator retries. With this, it gives up after so many
    # seconds, and reports the offset -1 without an error.
    share_retry_seconds: float = None
    quorum: Quorum = Quorum()
    settings: dict[str, Setting] = default({"min.insync.replicas": Setting("1")})  # of each broker
    broker_defaults: dict[str, Setting] = default({})  # the dynamic defaults of the cluster
    topic_defaults: dict[str, str] = default({})
    ends_deletions: bool = True
    ends_moves: bool = True  # at once. If not, a move ends when its target leads and it is sent again
    lists_all_as_moves: bool = False  # also the partitions with nothing to add or remove, as tansu does
    transactional_prefixes: list = default([])  # of the transactional ids that have an ACL
    batches_per_fetch: int = None
    quota_ms: int = 0  # ListGroups asks for this pause
    login: Login = Login()
    rights: list = None  # of ACL_OPERATIONS, on the cluster and on each topic (default: not reported)
    certificate: str = None  # new connections use TLS, with FOLDER/certs/NAME.pem of certs.sh

    def runs(self, broker):
        return broker in self.brokers and self.brokers[broker].up

    def is_up(self, broker):
        return self.runs(broker) and not self.brokers[broker].cut_off

    def partition(self, topic, number):
        if topic not in self.topics:
            return None
        return self.topics[topic].partitions.get(number)

    def isr_of(self, partition):
        if partition.isr is not None:
            return partition.isr
        return list(filter(self.is_up, partition.replicas)) or partition.replicas[:1]

    def offline_of(self, partition):
        return [number for number in partition.replicas
                if number in partition.offline or not self.is_up(number)]

    def leader_of(self, partition):
        candidates = self.isr_of(partition) if partition.leader is None else [partition.leader]
        return next(filter(self.is_up, candidates), -1)

    def coordinator_of(self, group):
        if group.coordinator is not None:
            return group.coordinator
        partition = self.partition(OFFSETS_TOPIC, 0)
        return self.leader_of(partition) if partition else self.controller


class BadState(Exception):
    """A mistake in a test."""


def merge(old, patch, kind=Cluster):
    """Returns `old` with the values of `patch`, much like a JSON merge patch (RFC 7386).

    In a table such as `topics`, a new key adds an entry, None removes one, and "*" means all entries.
    A list, or an instance of a class above, replaces the old value.
    """
    is_table = get_origin(kind) is dict
    if is_dataclass(patch) or not (is_table or is_dataclass(kind)):
        return checked(patch, kind)
    checked(patch, dict)
    if patch is None:
        return kind()
    if is_table:
        return merge_table(old or {}, patch, *get_args(kind))
    old = old or kind()
    values = {}
    for name, value in patch.items():
        if name not in kind.__annotations__:
            raise BadState(f"{kind.__name__} has no field {name}. See tests/peer/scripted/state.py.")
        values[name] = merge(getattr(old, name), value, kind.__annotations__[name])
    return replace(old, **values)


def merge_table(old, patch, key_kind, entry_kind):
    table = dict(old)
    for name, value in patch.items():
        keys = list(table) if name == "*" else [key_kind(name)]
        for key in keys:
            if value is None:
                table.pop(key, None)
            else:
                table[key] = merge(table.get(key), value, entry_kind)
    return table


def checked(value, kind):
    allowed = (int, float) if kind is float else kind
    if value is not None and not isinstance(value, allowed):
        raise BadState(f"{value!r} is no {kind.__name__}. See tests/peer/scripted/state.py.")
    return value
