#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""cluster.py FOLDER TOPICS: brokers 1 and 2 on 127.0.0.1.

Writes the address of broker 1, the controller, to FOLDER/address, and a line for each request to
FOLDER/requests: "BROKER REQUEST [TOPIC...]". REQUEST is metadata, dirs, reassignments, settings,
configs, quorum, cluster, unregister, delete, validate, alter-configs, check-configs, reassign,
check-id, groups, members, commits, offsets, commit or remove-offsets.
FOLDER/ports has the ports of brokers 1 to 3.
TOPICS is a list with commas, or the number of topics t0, t1, ... Each has one partition on both brokers.
A deleted topic leaves Metadata, but stays queued and on disk until the state has "deleted".

The words in FOLDER/state take effect with the next request:
  healthy           no effect
  forbid-REQUEST    the login lacks the right
  forbid-TOPIC      the login may not read the config of this topic
  lack-API          the broker doesn't offer it: metadata, dirs, reassignments, configs or cluster
  zookeeper-down    configs get no answer until the word is removed
  no-controller     Metadata names no controller
  controller-2      broker 2 is the controller
  empty-cache       Metadata has no broker, no controller and no topic, as after a start
  dead              the brokers close each connection at its next request
  long-queue        a request for the reassignments never gets an answer
  worked            the leader epochs have risen
  ended-move        t0 also has partition 1, as in a move to broker 2 that is no longer listed. The
                    leader epochs rise with each answer
  deposed           broker 1 denies that it is the controller
  shrunk            broker 2 isn't in the ISR of t1
  heals             ... only until FOLDER/requests has a request for the log dirs
  rate, hidden-rate broker 1 and the default have a follower rate, shown or hidden
  drifted           the brokers' settings differ, and two of them contain a password. A request for only a
                    broker's own settings is also logged as "all-keys"
  forbid-2          the login may not read the settings of broker 2
  protocol-2.6, protocol-2.8  the brokers report this inter.broker.protocol.version
  kraft             KRaft mode, with the controllers 101 (the leader), 102 and 103
  no-ticks          the controller writes no record when nothing changes
  new-epoch         the controllers have held another election
  voter-lost        controller 103 has stopped fetching
  voter-observes    ... and fetches as an observer
  minority          102 too, so the applied offset stands
  frozen            the applied offset stands, and forwarded requests get no answer
  delete-hangs      a deletion gets no answer, and is executed when the word is removed
  delete-times-out  a deletion gets error 7, and isn't executed
  paused-1          broker 1 answers nothing
  slow-2=SECONDS    broker 2 needs so long for each answer
  crowd             Metadata also lists the brokers 10 to 69, at the address of broker 2
  dead-2            broker 2 is listed, but closes each connection
  behind-2          broker 2 has applied only the first record, and knows no shrunk ISR or retention
  fenced            broker 4 is registered and fenced, without replicas
  fenced-answers    ... and still answers at its address
  fenced-fetches    ... and still fetches the metadata log
  fenced-replica    ... and has a replica of t0
  fenced-only       ... and has the only replica of t1
  fenced-target     ... and is the target of a move of a topic that Metadata omits
  unregister-lost   the answer to UnregisterBroker is lost
  kafka-3.7         the brokers offer the Fetch of Kafka 3.7
  at-2=HOST:PORT    Metadata has this address for broker 2; also for brokers that don't exist
  inter-2=HOST:PORT broker 2 has this inter-broker address
  inner-tls         ... and that listener uses TLS
  down-2            Metadata omits broker 2
  deletion-disabled the controller refuses deletions
  few-replicas      t0 has min.insync.replicas=3
  mixed-replicas    with movable, t0 also has partition 1, only on broker 1
  second-leads      with movable, the second replica leads. An election is refused
  offline-TOPIC     with movable, the topic also has partition 1, only on the dead broker 4
  retention         t0 has another override
  tiered            t0 uses tiered storage
  managed           the brokers have the log dirs of Strimzi, and Confluent's balancer
  throttled         t2 has throttled replicas
  leaderless        all topics but t0 also have the partitions of LEADERLESS, on the dead brokers 3 and 4
  leader-back, no-last-leader  their last leader is broker 2 instead of 4, or Kafka has erased it
  no-eligible       ... and no replica of them is eligible
  movable           a healthy cluster with topic ids and an empty broker 3. Configs can be changed, and
                    reassignments end at once. Set it before kafops starts
  tls=good, tls=remote  new connections use TLS, with this certificate of certs.sh in FOLDER/certs
  oauth             the brokers accept any login, and write "MECHANISM TOKEN" to FOLDER/logins.
                    SCRAM works with the password "secret"
  one-login         ... with sessions of 1.5 s, and refuse a second login on a connection
  quote-login       ... and refuse a token for Amazon MSK with its decoded text
  refuse-login      ... and refuse any token, which they quote
  other-cluster     Metadata has another cluster id
  other-cluster-2   ... only on broker 2
  2-leads-to-3      broker 3 answers new connections to the port of broker 2; also with other ids
  kafka-4.4         with kraft: ApiVersions 5 checks the broker's id
  redpanda          the cluster id begins as in every Redpanda cluster
  odd-id            the cluster id has quotes, a bar, a backslash and a newline
  groups            each log has the offsets 10 to 100, and broker 1 coordinates two groups on the first
                    topic: billing stands at 40, and audit has a member and no lag
  written-TOPIC     ... and the log and the replicas of this topic grow, faster and faster
  appended-TOPIC    ... and its log has 50 more records, which the sizes don't show yet
  odd-group         ... and ODD_NAME is a group at 5, and the client id and host of its member
  many-groups       ... and 50,000 groups like billing
  hide-others       ... and the login may describe no other group
  invented          ... and a member claims 250,000 partitions
  emptied           ... and each log starts at its end
  all-stopped       ... and no group has a member
  quota             ... and ListGroups asks for a pause. A request that ignores it is logged as "early"
  loading           ... and the coordinator is loading
  caught-up         ... and billing stands at 100
  member-joins      ... and a commit is refused, because a member has joined
  trimmed           ... and each log starts at 45
  end-withheld      ... and only a replica's request gets the end of a log
  hide-offsets      ... and Metadata omits __consumer_offsets
  late-groups       ... and 600 groups like billing
  one-left          ... and billing stands at 99
  beyond-end        ... or at 9999
  rival-reset       ... and billing moves to 33 when ListOffsets searches by time
  offsets-hang      ... and ListOffsets gets no answer until the word is removed
  search-hangs      ... the same for a search by time only, which is logged as "search"
  search-lost       ... and the first search by time loses its connection
  offset-error      ... and each offset comes with an error
  offsets-lost      ... and ListOffsets closes the connection
  commit-hangs      ... and a commit is executed, but gets no answer until the word is removed
  commit-ignored    ... and a commit is accepted, but the offset stays
  commit-6          ... and OffsetCommit has only version 6
  no-commits        ... and no group has a commit
  future-record     ... and the record at offset 20 is dated tomorrow
  undated           ... and no record has a timestamp
  growth-ignored    a request for more partitions is accepted, but adds none
  remote-dir        each replica is also in a remote log dir
  dir-move          each replica is being copied to another log dir
  configurable      with movable, each topic has the settings of DEFAULTS, and t1 a sensitive one
  lack-alter        ... and the brokers offer no IncrementalAlterConfigs
  invalid-TOPIC     ... and Kafka refuses each change of this topic
  alter-lost        ... and the answer to a change is lost
  alter-hangs       ... or held back
  commit-lost       ... and the answer to a commit is lost
"""
import base64
import hashlib
import hmac
import io
import itertools
import os
import socket
import ssl
import struct
import sys
import threading
import time

VERSIONS = {"metadata": (3, 7), "dirs": (35, 1), "reassignments": (46, 0), "configs": (32, 1),
            "delete": (20, 1), "validate": (37, 0)}
TOPIC, BROKER = 2, 4
FROM_TOPIC, FROM_BROKER, FROM_CLUSTER, FROM_FILE, FROM_DEFAULT = 1, 2, 3, 4, 5
RATE = "follower.replication.throttled.rate"
LEADERLESS = {1: [3], 2: [3], 3: []}  # the eligible replicas; broker 4 was the last leader
SENSITIVE = (None, "hunter2")  # unlike Kafka, these brokers send the value of a password
PAGE = 2
DEFAULTS = {"cleanup.policy": "delete", "leader.replication.throttled.replicas": "",
            "max.message.bytes": "100", "min.insync.replicas": "1", "note": "", "retention.bytes": "-1",
            "retention.ms": "604800000", "unclean.leader.election.enable": "false",
            "min.cleanable.dirty.ratio": "0.5", "segment.bytes": "1000000", "redpanda.remote.write": "false"}
GROUP_VERSIONS = {2: 2, 8: 3, 9: 3, 15: 2, 16: 2, 47: 0}
OFFSETS_TOPIC = "__consumer_offsets"
ODD_NAME = 'a"b\\c\td\ne\x1b[31m$(f)\0'

applied = 100
epochs = itertools.count()
started = time.monotonic()
folder = sys.argv[1]
topics = [f"t{i}" for i in range(int(sys.argv[2]))] if sys.argv[2].isdigit() else sys.argv[2].split(",")
assigned = dict.fromkeys([*topics, OFFSETS_TOPIC], (1, 2))
overrides = {}  # by kind and name
queued = set()
quota_ends = {}  # by broker
committed = {name: dict.fromkeys(topics[:1], offset)
             for name, offset in (("billing", 40), ("audit", 100), (ODD_NAME, 5))}
login = threading.local()  # of a connection
fenced_listener = socket.create_server(("127.0.0.1", 0))
listeners = {broker: socket.create_server(("127.0.0.1", 0)) for broker in (1, 2, 3)}


def has(word):
    with open(f"{folder}/state") as file:
        return word in file.read().split()


def is_shrunk():
    if not has("heals"):
        return has("shrunk")
    with open(f"{folder}/requests") as requests:
        return " dirs" not in requests.read()


def addresses(prefix):
    """The state's words PREFIX-BROKER=HOST:PORT, by broker."""
    with open(f"{folder}/state") as file:
        words = [word for word in file.read().split() if word.startswith(prefix + "-")]
    pairs = [word.split("-", 1)[1].split("=") for word in words]
    return {int(number): address.rsplit(":", 1) for number, address in pairs}


def slowness(broker):
    with open(f"{folder}/state") as file:
        words = file.read().split()
    return sum(float(word.split("=")[1]) for word in words if word.startswith(f"slow-{broker}="))


def live():
    return {number: listener for number, listener in listeners.items() if number < 3 or has("movable")}


def write_records():
    """Follows the state as the metadata log would."""
    global applied
    written, ticked = [False] * 4 + [repr((assigned, overrides))], time.monotonic()
    while True:
        time.sleep(0.02)
        if has("frozen") or has("minority"):
            continue
        facts = [has("shrunk"), has("retention"), has("rate"), has("throttled"), repr((assigned, overrides))]
        if written != facts:
            written, applied = facts, applied + 1
        if time.monotonic() - ticked >= 0.5 and not has("no-ticks"):
            ticked, applied = time.monotonic(), applied + 1


def wait_while(word):
    while has(word):
        time.sleep(0.02)


def controller():
    return 2 if has("controller-2") else 1


def is_deleted(name):
    return name in queued and (has("deleted") or has("kraft"))


def log(*words):
    with open(f"{folder}/requests", "a") as file:
        file.write(" ".join(map(str, words)) + "\n")


def pack(form, *values):
    return struct.pack(">" + form, *values)


def text(value):
    return pack("h", -1) if value is None else pack("h", len(value)) + value.encode()


def array(items):
    return pack("i", len(items)) + b"".join(items)


def ids(*values):
    return array([pack("i", value) for value in values])


def take(body, form):
    return struct.unpack(">" + form, body.read(struct.calcsize(form)))[0]


def take_text(body):
    return body.read(max(take(body, "h"), 0)).decode()


def cluster_id(broker):
    if has("other-cluster") or has(f"other-cluster-{broker}"):
        return "other"
    if has("redpanda"):
        return "redpanda.5f3a9c1e-77"
    return 'a"b|c\\d\ne' if has("odd-id") else "scripted"


def check_id(broker, body):
    """ApiVersions 5."""
    body.read(1)
    _, _, cluster = (body.read(take(body, "b") - 1).decode() for _ in range(3))
    log(broker, "check-id")
    if (cluster, take(body, "i")) == (cluster_id(broker), broker):
        return api_versions(broker, body)
    return pack("hbib", 129, 1, 0, 0)


def api_versions(broker, body):
    newest_metadata = 10 if has("movable") else VERSIONS["metadata"][1]
    if b"librdkafka" in body.getvalue():
        newest_metadata = 4  # for refuse_tails
    offered = [pack("hhhb", key, 0, newest_metadata if name == "metadata" else last, 0)
               for name, (key, last) in VERSIONS.items() if not has(f"lack-{name}")]
    offered += [pack("hhhb", key, 0, 1, 0) for key in (43, 45) if has("movable")]
    offered += [pack("hhhb", 44, 0, 0, 0)] if has("movable") and not has("lack-alter") else []
    offered += [pack("hhhb", key, 0, 1, 0) for key in (17, 36) if has("oauth")]
    offered += [pack("hhhb", 1, 0, 16, 0)] if has("kafka-3.7") else []
    ranges = {key: (0, last) for key, last in GROUP_VERSIONS.items()}
    if has("commit-6"):
        ranges[8] = (6, 6)
    offered += [pack("hhhb", key, *versions, 0) for key, versions in ranges.items()
                if has("groups") and not (key == 47 and has("lack-remove"))]
    offered += [pack("hhhb", 18, 0, 5 if has("kraft") and has("kafka-4.4") else 3, 0)]
    tags = b"\0"
    if has("kraft"):
        offered += [pack("hhhb", 55, 0, 1, 0)]
        offered += [pack("hhhb", 60, 0, 1 if has("lack-cluster") else 2, 0), pack("hhhb", 64, 0, 0, 0)]
        offered += [] if has("lack-eligible") else [pack("hhhb", 75, 0, 0, 0)]
        tags = pack("bbbq", 1, 1, 8, 1 if broker == 2 and has("behind-2") else applied)
    return pack("hb", 0, len(offered) + 1) + b"".join(offered) + pack("i", 0) + tags


def handshake(broker, body):
    login.mechanism = take_text(body)
    return pack("h", 0) + array([text("OAUTHBEARER"), text("AWS_MSK_IAM")])


def scram(message):
    """The server's next message (RFC 5802). Only the client checks a proof."""
    if message.startswith(b"n,"):
        first = b"r=" + message.split(b",r=")[1] + b"server,s=" + base64.b64encode(b"salt") + b",i=4096"
        login.messages = [message.split(b",", 2)[2], first]
        return first
    digest = "sha" + login.mechanism[-3:]
    key = hmac.digest(hashlib.pbkdf2_hmac(digest, b"secret", b"salt", 4096), b"Server Key", digest)
    signed = b",".join([*login.messages, message.split(b",p=")[0]])
    return b"v=" + base64.b64encode(hmac.digest(key, signed, digest))


def authenticate(broker, body):
    if login.mechanism.startswith("SCRAM"):
        answer = scram(body.read(take(body, "i")))
        return pack("h", 0) + text(None) + pack("i", len(answer)) + answer + pack("q", 0)
    if login.mechanism == "PLAIN":
        return pack("h", 0) + text(None) + pack("iq", 0, 0)
    fields = body.read(take(body, "i")).decode().split("auth=Bearer ")[1]
    token, *extensions = fields.rstrip("\1").split("\1")
    log(broker, "sasl", *extensions)
    if has("refuse-login"):
        return pack("h", 58) + text(token) + pack("iq", 0, 0)
    if has("one-login") and hasattr(login, "token"):
        log(broker, "second-login")
        return pack("h", 58) + text("Cannot change principals") + pack("iq", 0, 0)
    if has("quote-login"):
        return pack("h", 58) + text(base64.urlsafe_b64decode(token + "==").decode()) + pack("iq", 0, 0)
    login.token = token
    with open(f"{folder}/logins", "a") as file:
        file.write(f"{login.mechanism} {token}\n")
    return pack("h", 0) + text(None) + pack("iq", 0, 1500 if has("one-login") else 0)


def quorum(broker, body):
    log(broker, "quorum")
    if has("forbid-quorum"):
        return pack("bhbb", 0, 31, 1, 0)
    wait_while("frozen")
    lost = (102, 103) if has("minority") else (103,) if has("voter-lost") else ()
    end, epoch = applied + 1, 8 if has("new-epoch") else 7
    voters = [pack("iqqqb", number, end - 40 * (number in lost), 90000 - 20000 * (number in lost), 0, 0)
              for number in (103, 101, 102)]
    observer = pack("iqqqb", 4, end, 90000 if has("fenced-fetches") else 70000, 0, 0)
    if has("voter-observes"):
        observer = pack("iqqqb", 103, end, 90000, 0, 0)
    return (pack("bhbb", 0, 0, 2, 19) + b"__cluster_metadata" + pack("bihiiqb", 2, 0, 0, 101, epoch, end, 4)
            + b"".join(voters) + b"\2" + observer + pack("bbb", 0, 0, 0))


def compact(value):
    return pack("b", len(value) + 1) + value.encode()


def is_fenced():
    return has("fenced") and not os.path.exists(f"{folder}/unregistered")


def cluster(broker, body):
    log(broker, "cluster")
    registered = {**live(), 4: fenced_listener} if is_fenced() else live()
    brokers = [pack("i", number) + compact("127.0.0.1") + pack("i", listener.getsockname()[1])
               + (compact("old") if number == 4 else b"\0") + pack("?b", number == 4, 0)
               for number, listener in registered.items()]
    return (pack("bihbb", 0, 0, 0, 0, 1) + compact("scripted") + pack("ib", 1, len(brokers) + 1)
            + b"".join(brokers) + pack("ib", 0, 0))


def unregister(broker, body):
    """Creates FOLDER/unregistered, which hides broker 4."""
    number = take(io.BytesIO(body.read()[1:]), "i")
    log(broker, "unregister", number)
    error = 31 if has("forbid-unregister") else 0 if number == 4 and is_fenced() else 102
    if error == 0:
        open(f"{folder}/unregistered", "w").close()
    if has("unregister-lost"):
        raise OSError
    return pack("bihbb", 0, 0, error, 0, 0)


def compact_array(items):
    return pack("b", len(items) + 1) + b"".join(items)


def metadata_with_ids(broker, body):
    """Version 10."""
    def take_name():
        body.read(16)
        return (body.read(take(body, "b") - 1).decode(), body.read(1))[0]

    def topic(name):
        replicas = compact_array([pack("i", number) for number in assigned[name]])
        led = pack("hiii", 0, 0, assigned[name][has("second-leads")], 0) + replicas * 2 + b"\1\0"
        solo = pack("hiii", 0, 1, 1, 0) + compact_array([pack("i", 1)]) * 2 + b"\1\0"
        partitions = [led, solo] if name == "t0" and has("mixed-replicas") else [led]
        if has(f"offline-{name}"):
            isr = compact_array([pack("i", 4)] * has("lack-eligible"))
            partitions += [pack("hiii", 5, 1, -1, 7) + compact_array([pack("i", 4)]) + isr + b"\1\0"]
        return (pack("h", 0) + compact(name) + pack("qq?", 7, [*topics, OFFSETS_TOPIC].index(name), False)
                + compact_array(partitions) + pack("ib", 0, 0))

    body.read(1)
    count = take(body, "b") - 1
    names = topics + [OFFSETS_TOPIC] * has("groups") if count < 0 else [take_name() for _ in range(count)]
    brokers = [pack("i", number) + compact("127.0.0.1") + pack("ibb", listener.getsockname()[1], 0, 0)
               for number, listener in live().items() if not has(f"down-{number}")]
    return (pack("bi", 0, 0) + compact_array(brokers) + compact(cluster_id(broker)) + pack("i", controller())
            + compact_array([topic(name) for name in names if name not in queued]) + pack("ib", 0, 0))


def metadata(broker, body):
    if has("movable"):
        return metadata_with_ids(broker, body)
    count = take(body, "i")
    names = topics + [OFFSETS_TOPIC] * has("groups") if count < 0 else [take_text(body) for _ in range(count)]
    if has("hide-offsets"):
        names = [name for name in names if name != OFFSETS_TOPIC]
    log(broker, "metadata")
    if has("empty-cache"):
        return pack("i", 0) + array([]) + text("scripted") + pack("i", -1) + array([])

    def topic(name):
        is_behind = broker == 2 and has("behind-2")
        isr = ids(1) if name == "t1" and is_shrunk() and not is_behind else ids(1, 2)
        replicas = ids(1, 2, 4) if name == "t0" and has("fenced-replica") else ids(1, 2)
        offline = [pack("hiii", 5, number, -1, 7) + ids(3, 2 if has("leader-back") else 4)
                   + (ids(4) if has("lack-eligible") else ids()) + ids(3, 4)
                   for number in LEADERLESS if has("leaderless") and name != "t0"]
        epoch = next(epochs) if has("ended-move") else has("worked")
        led = pack("hiii", 0, 0, 1, epoch) + replicas + isr + ids()
        if name == "t0" and has("ended-move"):
            led = pack("hiii", 0, 0, 1, epoch) + ids(1) * 2 + ids()
            offline = [pack("hiii", 0, 1, 1, 0) + ids(2, 1) + ids(1) + ids()]
        if name == "t1" and has("fenced-only"):
            led = pack("hiii", 5, 0, -1, 0) + ids(4) * 3
        return pack("h", 0) + text(name) + b"\0" + array([led] + offline)

    advertised = {number: listener.getsockname() for number, listener in live().items()} | addresses("at")
    advertised |= dict.fromkeys(range(10, 70) if has("crowd") else [], advertised[2])
    brokers = [pack("i", number) + text(host) + pack("i", int(port)) + text(None)
               for number, (host, port) in advertised.items() if not has(f"down-{number}")]
    return (pack("i", 0) + array(brokers) + text(cluster_id(broker))
            + pack("i", -1 if has("no-controller") else controller())
            + array([] if has("forbid-metadata") else [topic(name) for name in names if name not in queued]))


def eligible(broker, body):
    """DescribeTopicPartitions, in pages of PAGE partitions."""
    def take_name():
        return body.read(take(body, "b") - 1).decode()

    def compact(items):
        return pack("b", len(items) + 1) + b"".join(items)

    def partition(number):
        last = [] if has("no-last-leader") else [2] if has("leader-back") else [4]
        lists = ([3, 4], [], [] if has("no-eligible") else LEADERLESS[number], last, [3, 4])
        packed = [compact([pack("i", n) for n in v]) for v in lists]
        return pack("hiii", 0, number, -1, 7) + b"".join(packed) + b"\0"

    body.read(1)
    names = [(take_name(), body.read(1))[0] for _ in range(take(body, "b") - 1)]
    body.read(5)
    cursor = (take_name(), take(body, "i"))
    log(broker, "eligible", *names)
    page = [(name, number) for name in names for number in LEADERLESS if (name, number) >= cursor][:PAGE]
    described = [pack("hb", 29 if has(f"forbid-{name}") else 0, len(name) + 1) + name.encode() + bytes(17)
                 + compact([partition(n) for of, n in page if of == name and not has(f"forbid-{name}")])
                 + bytes(5) for name in sorted({name for name, _ in page})]
    return pack("bi", 0, 0) + compact(described) + pack("bb", -1, 0)


def written(name):
    """The records that the state has added to the topic."""
    if not has(f"written-{name}"):
        return 0
    return 100 + int((time.monotonic() - started) ** 2 * 10)


def dirs(broker, body):
    log(broker, "dirs")
    replicas = [text(name) + array([pack("iqq?", 0, 1000 + 50 * written(name), 0, False)])
                for name in topics if not is_deleted(name) and broker in assigned[name]]
    listed = {"/d": replicas}
    if has("remote-dir"):
        listed["remote://bucket"] = replicas
    if has("dir-move"):
        listed["/e"] = [replica[:-1] + pack("?", True) for replica in replicas]
    return pack("i", 0) + array([pack("h", 0) + text(path) + array(entries)
                                 for path, entries in listed.items() if not has("forbid-dirs")])


def reassignments(broker, body):
    is_queued = has("long-queue")
    log(broker, "reassignments")
    if is_queued:
        threading.Event().wait()
    if not has("forbid-reassignments"):
        wait_while("frozen")
    is_controller = has("kraft") or (broker == controller() and not has("deposed"))
    error = 31 if has("forbid-reassignments") else 0 if is_controller else 41
    if has("fenced-target"):
        move = pack("ibiibibb", 0, 3, 4, 1, 2, 4, 1, 0)
        return pack("bihbb", 0, 0, 0, 0, 2) + compact("hidden") + b"\2" + move + b"\0\0"
    return pack("bihbbb", 0, 0, error, 0, 1, 0)


def drifted_settings(broker):
    shared = {"broker.id": (str(broker), FROM_FILE), "log.dirs": (f"/data/{broker}", FROM_FILE),
              "num.io.threads": ("8", FROM_DEFAULT), "log.retention.ms": ("7200000", FROM_CLUSTER),
              "ssl.key.password": ("hunter2", FROM_FILE), "min.insync.replicas": ("1", FROM_DEFAULT),
              "sasl.jwks.url": ("https://kafka:hunter2@idp.example", FROM_FILE)}
    own = {2: {"num.io.threads": ("16", FROM_BROKER), "log.retention.ms": ("7200000", FROM_BROKER)},
           3: {"replica.rate": ("5", FROM_BROKER), "plugin.token": (None, FROM_FILE)}}
    return [(key, *setting) for key, setting in (shared | own.get(broker, {})).items()]


def settings_of(broker, kind, name):
    if kind == TOPIC:
        own = [("min.insync.replicas", "2", FROM_TOPIC)] if name == "t1" else []
        if name == "t0" and has("few-replicas"):
            own += [("min.insync.replicas", "3", FROM_TOPIC)]
        if name == "t0" and has("retention") and not (broker == 2 and has("behind-2")):
            own += [("retention.ms", "7200000", FROM_TOPIC)]
        if name == "t0" and has("tiered"):
            own += [("remote.storage.enable", "true", FROM_TOPIC)]
        if name == "t2" and has("throttled"):
            own += [("leader.replication.throttled.replicas", "0:1", FROM_TOPIC)]
        return [("segment.ms", "1", FROM_DEFAULT)] + own
    any_rate = has("rate") or has("hidden-rate")
    if name == "":
        return [(RATE, "777" if has("rate") else None, FROM_CLUSTER)] if any_rate else []
    if has("drifted"):
        return drifted_settings(broker)
    if has("managed"):
        return [("log.dirs", f"/var/lib/kafka/data-0/kafka-log{broker}", FROM_FILE),
                ("confluent.balancer.enable", "true", FROM_FILE), ("min.insync.replicas", "1", FROM_FILE)]
    rates = [(RATE, "5000" if has("rate") else None, FROM_BROKER)] if name == "1" and any_rate else []
    protocol = [("inter.broker.protocol.version", version, FROM_DEFAULT)
                for version in ("2.6", "2.8") if has(f"protocol-{version}")]
    tiered = [("remote.log.storage.system.enable", "true", FROM_DEFAULT)] if has("tiered") else []
    inter = addresses("inter").get(broker)
    listener = inter and [("inter.broker.listener.name", "INNER", FROM_DEFAULT),
                          ("advertised.listeners", "INNER2://:1, inner://" + ":".join(inter), FROM_DEFAULT)]
    if listener and has("inner-tls"):
        listener += [("listener.security.protocol.map", "INNER2:PLAINTEXT, INNER:SASL_SSL", FROM_DEFAULT)]
    return [("min.insync.replicas", "1", FROM_DEFAULT)] + rates + protocol + tiered + (listener or [])


def configs(broker, body):
    wanted = []
    for _ in range(take(body, "i")):
        wanted.append((take(body, "b"), take_text(body)))
        for _ in range(take(body, "i")):
            take_text(body)
    request = "configs" if wanted[0][0] == TOPIC else "settings"
    error = 0 if not has(f"forbid-{request}") else 29 if request == "configs" else 31
    errors = {name: 29 if has(f"forbid-{name}") else error for _, name in wanted}
    is_blocked = request == "configs" and 0 in errors.values() and has("zookeeper-down")
    log(broker, request, *(name for kind, name in wanted if kind == TOPIC))
    if has("drifted") and wanted == [(BROKER, str(broker))]:
        log(broker, "all-keys")
    if is_blocked:
        wait_while("zookeeper-down")

    def with_synonym(key, own):
        value, synonym = own.get(key, DEFAULTS.get(key)), text(key) + text(DEFAULTS.get(key)) + b"\5"
        source = FROM_TOPIC if key in own else FROM_DEFAULT
        return text(key) + text(value) + pack("?b?", False, source, value is None) + array([synonym])

    def resource(kind, name):
        if kind == TOPIC and has("configurable") and not errors[name]:
            own = overrides.get((kind, name), {}) | ({"secret": None} if name == "t1" else {})
            entries = [with_synonym(key, own) for key in DEFAULTS | own]
            return pack("h", 0) + text(None) + pack("b", kind) + text(name) + array(entries)
        if kind == BROKER and name not in ("", str(broker)) and not errors[name]:
            refusal = f"Unexpected broker id, expected {broker} or empty string, but received {name}"
            return pack("h", 42) + text(refusal) + pack("b", kind) + text(name) + array([])
        changed = [(key, value, FROM_TOPIC if kind == TOPIC else FROM_BROKER)
                   for key, value in dict(overrides.get((kind, name), {})).items()]
        entries = [text(key) + text(value) + pack("?b?", False, source, value in SENSITIVE) + array([])
                   for key, value, source in settings_of(broker, kind, name) + changed if not errors[name]]
        return pack("h", errors[name]) + text(None) + pack("b", kind) + text(name) + array(entries)

    return pack("i", 0) + array([resource(kind, name) for kind, name in wanted])


def alter_configs(broker, body):
    """IncrementalAlterConfigs. The operations are set, delete, append and subtract."""
    only_validates = body.getvalue()[-1]
    log(broker, "check-configs" if only_validates else "alter-configs")
    results = []
    for _ in range(take(body, "i")):
        kind, name = take(body, "b"), take_text(body)
        config = dict(overrides.get((kind, name), {}))
        for _ in range(take(body, "i")):
            key, operation, new = take_text(body), take(body, "b"), take_text(body).split(",")
            rest = [item for item in config.pop(key, "").split(",") if item and item not in new]
            if operation != 1:
                config[key] = ",".join({0: new, 2: rest + new, 3: rest}[operation])
        error = 42 * has(f"invalid-{name}")
        if not error and not only_validates:
            overrides[kind, name] = config
        results.append(pack("h", error) + text("Not so." if error else None) + pack("b", kind) + text(name))
    if not only_validates:
        wait_while("alter-hangs")
    if has("alter-lost") and not only_validates:
        raise OSError
    return pack("i", 0) + array(results)


def reassign(broker, body):
    """AlterPartitionReassignments, for partition 0."""
    log(broker, "reassign")
    body.read(5)
    results = []
    for _ in range(take(body, "b") - 1):
        name = body.read(take(body, "b") - 1).decode()
        body.read(5)
        target = tuple(take(body, "i") for _ in range(take(body, "b") - 1))
        body.read(2)
        assigned[name] = target or assigned[name]
        results.append(compact(name) + pack("bihbbb", 2, 0, 0 if target else 85, 0, 0, 0))
    return pack("bihbb", 0, 0, 0, 0, len(results) + 1) + b"".join(results) + b"\0"


def delete(broker, body):
    names = [take_text(body) for _ in range(take(body, "i"))]
    log(broker, "delete", *names)
    wait_while("delete-hangs")
    if has("delete-times-out"):
        return pack("i", 0) + array([text(name) + pack("h", 7) for name in names])
    error = 73 if has("deletion-disabled") else 0
    queued.update([] if error else names)
    return pack("i", 0) + array([text(name) + pack("h", error) for name in names])


def validate(broker, body):
    """CreatePartitions with a count of 1."""
    names = []
    for _ in range(take(body, "i")):
        names.append(take_text(body))
        body.read(8)
    log(broker, "validate", *names)
    errors = {name: 3 if is_deleted(name) else 17 if name in queued else 37 for name in names}
    if has("growth-ignored"):
        errors = dict.fromkeys(names, 0)
    return pack("i", 0) + array([text(name) + pack("h", errors[name]) + text(None) for name in names])


def list_groups(broker, body):
    log(broker, "groups")
    names = [name for name in list(committed) if name != ODD_NAME or has("odd-group")]
    names += [f"tmp-{number}" for number in range(50000 * has("many-groups") + 600 * has("late-groups"))]
    listed = [text(name) + text("consumer") for name in names if broker == 1]
    error = 14 * (broker == 1 and has("loading"))
    delay_ms = 300 * has("quota")
    quota_ends[broker] = time.monotonic() + (delay_ms - 10) / 1000
    return pack("ih", delay_ms, error) + array([] if has("forbid-groups") else listed)


def members(broker, body):
    """DescribeGroups."""
    def group(name):
        assigned = ids(*range(250000, -1, -1)) if has("invented") else ids(0)
        assignment = pack("h", 0) + array([text(topics[0]) + assigned]) + pack("i", -1)
        member = text("m-1") + text(name) * 2 + pack("ii", 0, len(assignment)) + assignment
        runs = name in ("audit", ODD_NAME) and not has("all-stopped")
        is_hidden = has("hide-others") and name not in committed
        return (pack("h", 30 if is_hidden else error) + text(name) + text("Stable" if runs else "Empty")
                + text("consumer") + text("range") + array([member] * runs))

    log(broker, "members")
    error = 30 * (has("forbid-groups") or has("forbid-members"))
    return pack("i", 0) + array([group(take_text(body)) for _ in range(take(body, "i"))])


def commits(broker, body):
    """OffsetFetch."""
    name = take_text(body)
    if time.monotonic() < quota_ends.get(broker, 0):
        log(broker, "early")
    if not name.startswith("tmp-"):
        log(broker, "commits")
    if has("forbid-members"):
        return pack("iih", 0, 0, 30)
    if has("no-commits"):
        return pack("iih", 0, 0, 0)
    offsets = committed.get("audit" if has("caught-up") else name, committed["billing"])
    if has("one-left"):
        offsets = {topics[0]: 99}
    if has("beyond-end"):
        offsets = {topics[0]: 9999}
    return pack("i", 0) + array([text(topic) + array([pack("iqhh", 0, offset, 0, 88 * has("offset-error"))])
                                 for topic, offset in dict(offsets).items()]) + pack("h", 0)


def for_partitions(body, answer):
    """Reads an array of topics. answer(topic) reads the rest of each partition."""
    results = []
    for _ in range(take(body, "i")):
        name = take_text(body)
        results.append(text(name) + array([body.read(4) + answer(name) for _ in range(take(body, "i"))]))
    return array(results)


has_lost_search = threading.Event()


def offsets(broker, body):
    """ListOffsets. A record is written each second, and the last one now."""
    def answer(name):
        wanted, now = take(body, "q"), int(time.time() * 1000)
        end = 100 + written(name) + 50 * has(f"appended-{name}")
        offset = {-1: end, -2: 10}.get(wanted, max(10, 99 - (now - wanted) // 1000))
        found = (-1, -1) if wanted > now else (now - (99 - offset) * 1000, offset)
        if wanted >= 0 and offset >= 20 and has("future-record"):
            found = (now + 86400000, 20)
        if wanted == -2 and has("emptied"):
            found = (-1, 100)
        if wanted == -2 and has("trimmed"):
            found = (-1, 45)
        if wanted >= 0 and has("search-lost") and not has_lost_search.is_set():
            has_lost_search.set()
            raise OSError
        if wanted >= 0 and has("search-hangs"):
            log(broker, "search")
            wait_while("search-hangs")
        if wanted >= 0 and has("undated"):
            found = (-1, -1)
        if wanted >= 0 and has("rival-reset"):
            committed["billing"][name] = 33
        if wanted == -1 and replica == -1 and has("end-withheld"):
            return pack("hqq", 78, -1, -1)
        return pack("hqq", 0 if name in topics else 3, *found)

    is_lost = has("offsets-lost")
    log(broker, "offsets")
    if is_lost:
        raise OSError
    wait_while("offsets-hang")
    replica, _ = take(body, "i"), take(body, "b")
    return pack("i", 0) + for_partitions(body, answer)


def commit(broker, body):
    def answer(name):
        offset = take(body, "q")
        if has("commit-6"):
            take(body, "i")  # the leader epoch
        take_text(body)
        if not has("member-joins") and not has("commit-ignored"):
            committed.setdefault(group, {})[name] = offset
        return pack("h", 25 * has("member-joins"))

    group, _, _ = take_text(body), take(body, "i"), take_text(body)
    log(broker, "commit", "kept", -1 if has("commit-6") else take(body, "q"))
    results = for_partitions(body, answer)
    wait_while("commit-hangs")
    if has("commit-lost"):
        raise OSError
    return pack("i", 0) + results


def remove_offsets(broker, body):
    def answer(name):
        del committed[group][name]
        return pack("h", 0)

    group = take_text(body)
    log(broker, "remove-offsets")
    return pack("hi", 0, 0) + for_partitions(body, answer)


def refuse_election(broker, body):
    return pack("ih", 0, 31) + array([])


def refuse_tails(broker, body):
    """Metadata 4, which only librdkafka sends."""
    own = pack("i", broker) + text("127.0.0.1") + pack("i", listeners[broker].getsockname()[1]) + text(None)
    refused = [pack("h", 29) + text(take_text(body)) + b"\0" + array([]) for _ in range(take(body, "i"))]
    return pack("i", 0) + array([own]) + text("scripted") + pack("i", 1) + array(refused)


def with_tls(connection):
    for name in ("good", "remote"):
        if has(f"tls={name}"):
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(f"{folder}/certs/{name}.pem", f"{folder}/certs/{name}.key")
            return context.wrap_socket(connection, server_side=True)
    return connection


def serve(broker, connection):
    handlers = {18: api_versions, 3: metadata, 35: dirs, 46: reassignments, 32: configs, 55: quorum,
                20: delete, 37: validate, 60: cluster, 64: unregister, 75: eligible,
                43: refuse_election, 44: alter_configs, 45: reassign, 17: handshake, 36: authenticate,
                16: list_groups, 15: members, 9: commits, 2: offsets, 8: commit, 47: remove_offsets}
    try:
        connection = with_tls(connection)
        with connection, connection.makefile("rb") as stream:
            while True:
                body = io.BytesIO(stream.read(take(stream, "i")))
                key, version, correlation = take(body, "h"), take(body, "h"), take(body, "i")
                take_text(body)
                wait_while(f"paused-{broker}")
                time.sleep(slowness(broker))
                if has("dead") or has(f"dead-{broker}") or (broker == 4 and not has("fenced-answers")):
                    return
                handler = {(18, 5): check_id, (3, 4): refuse_tails}.get((key, version), handlers[key])
                answer = pack("i", correlation) + handler(broker, body)
                connection.sendall(pack("i", len(answer)) + answer)
    except (OSError, struct.error):
        pass  # the client has gone


def listen(broker):
    listener = listeners.get(broker, fenced_listener)
    while True:
        connection = listener.accept()[0]
        answering = next((other for other in listeners if has(f"{broker}-leads-to-{other}")), broker)
        threading.Thread(target=serve, args=(answering, connection), daemon=True).start()


threading.Thread(target=write_records, daemon=True).start()
for other in (2, 3, 4):
    threading.Thread(target=listen, args=(other,), daemon=True).start()
with open(f"{folder}/ports", "w") as out:
    print(*(listener.getsockname()[1] for listener in listeners.values()), file=out)
with open(f"{folder}/address.new", "w") as out:
    out.write(f"127.0.0.1:{listeners[1].getsockname()[1]}\n")
os.rename(f"{folder}/address.new", f"{folder}/address")
listen(1)
