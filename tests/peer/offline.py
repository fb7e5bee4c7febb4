#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""offline.py FOLDER: brokers 2, 3 and 4 on 127.0.0.1. Broker 1 is dead, and 4 is the controller.

orders-0 has the replicas 1,2,3 and no leader. The logs of 2 and 3 end at 100 and 200, and the group
billing stands at 250. solo-0 is only on broker 1. pay-0 is online, and producer 77 has had a
transaction open from offset 101 for an hour. The topic logs makes broker 4 the emptiest.

The files in FOLDER are as for cluster.py. A line of requests is "BROKER REQUEST [DETAIL...]". The
words in FOLDER/state:
  many              50 more topics of 100 partitions like orders-0. Set it before the start
  offsets-offline   __consumer_offsets is like orders, too. Set it before the start
  moving            broker 4 is being added to orders-0. Set it before the start
  pairs             the 3 partitions of pairs are on the dead brokers 1 and 5. Set it before the start
  uncommitted       orders-1 is online, and billing has no commit there. Set it before the start
  grown             the online logs end at 400
  commit=N, member, no-group  billing stands at N, has a member, or was deleted
  odd-group         billing has the name --execute
  back-1            broker 1 runs, and leads the partitions without a leader
  stale-1           broker 1 runs with logs that end at 300, but isn't in the ISR
  down-3, silent-3  broker 3 is dead, or doesn't answer about its logs
  late-sizes-3      broker 3 reports no sizes until the word is removed
  old-epoch         the log of broker 2 ends at 300, with an older epoch
  watermark         broker 2 knows a high watermark of 300. With old-epoch
  compacted, unclean  each topic has this cleanup.policy, or unclean elections
  tiered            each topic uses tiered storage. With forbid-configs, the login can't see that
  late-configs      DescribeConfigs doesn't know any topic yet
  remote-3          only remote storage has the last batch of broker 3. With remote-down, its read fails
  small-answers     an answer to Fetch has room for one batch
  forbid-REQUEST    the login lacks the right: fetch, order, producers or acls
  cordoned-1        KRaft mode, where each list with broker 1 is refused. Set it before the start
  refuse-once       the next list is refused, because the controller has moved
  no-batch-3        broker 3 returns no batch, and no error
  lose-order, lose-elect  this request gets no answer, and isn't executed
  hold-N            the Nth change is executed, but gets no answer until the word is removed
  after-N:WORD      WORD holds from the Nth change on
  listed, listed-here  a coordinator knows producer 77, in another partition or in pay-0
  coordinator-down, loading, hidden-id, kafka-2.8
                    reasons why the coordinators' lists may lack the producer
  no-state-topic    the cluster has no coordinator
  young             its last record is a second old
  ends-meanwhile    it ends when the coordinators have answered
  busy              each answer shows one more record in the online partitions
"""
import io
import itertools
import os
import socket
import struct
import sys
import threading
import time

from kafka_wire import (array, compact_array, compact_ids, compact_text, ids, pack, take,
                        take_compact_text, take_count, take_text, text)

VERSIONS = {1: 11, 2: 2, 3: 7, 8: 3, 9: 3, 15: 2, 16: 2, 27: 1, 29: 2, 32: 1, 35: 1, 43: 1, 45: 0, 46: 0,
            61: 0, 65: 0, 66: 0}
FLEXIBLE = {27, 29, 45, 46, 61, 65, 66}
STATE_TOPIC, OFFSETS_TOPIC = "__transaction_state", "__consumer_offsets"
SECRET = b"a customer's record"

folder = sys.argv[1]
listeners = {broker: socket.create_server(("127.0.0.1", 0)) for broker in (1, 2, 3, 4)}
changes = []
committed = [250]
facts = set()
growth = itertools.count()


class Partition:
    def __init__(self, replicas, leader=-1):
        self.replicas, self.leader, self.adding, self.removing = replicas, leader, [], []
        self.isr = [leader if leader > 0 else replicas[0]]


def words():
    with open(f"{folder}/state") as file:
        given = file.read().split()
    later = [word[len("after-"):].split(":") for word in given if word.startswith("after-")]
    return {*given, *(word for number, word in later if len(changes) >= int(number))}


def has(word):
    return word in words()


topics = {"orders": [Partition([1, 2, 3])], "solo": [Partition([1])], "pay": [Partition([2], 2)],
          "logs": [Partition([2], 2), Partition([3], 3)],
          OFFSETS_TOPIC: [Partition([1, 2, 3]) if has("offsets-offline") else Partition([4], 4)],
          STATE_TOPIC: [Partition([3], 3), Partition([4], 4)]}
topics |= {f"t{number}": [Partition([1, 2, 3]) for _ in range(100)] for number in range(50 * has("many"))}
if has("pairs"):
    topics["pairs"] = [Partition([1, 5]) for _ in range(3)]
if has("uncommitted"):
    topics["orders"].append(Partition([2], 2))
if has("moving"):
    topics["orders"][0].replicas, topics["orders"][0].adding = [1, 2, 3, 4], [4]


def live():
    state = words()
    return [1] * bool({"back-1", "stale-1"} & state) + [2] + [3] * ("down-3" not in state) + [4]


def log(*parts):
    with open(f"{folder}/requests", "a") as file:
        file.write(" ".join(map(str, parts)) + "\n")


def changed(*parts):
    log(*parts)
    changes.append(parts)
    while has(f"hold-{len(changes)}"):
        time.sleep(0.02)


def lose(broker, word):
    if has(word):
        log(broker, "lost")
        while has(word):
            time.sleep(0.02)
        raise OSError


def log_of(broker, name, state):
    """The end and the last epoch."""
    if name in ("solo", "pairs") and broker != 1:
        return 0, -1
    if broker == 2 and "old-epoch" in state:
        return 300, 1
    return {1: 300, 2: 100, 3: 200, 4: 0}[broker], 2


def for_partitions(body, answer):
    """Reads an array of topics. answer(topic, partition) reads the rest of each partition."""
    results = []
    for _ in range(take(body, "i")):
        name = take_text(body)
        numbers = (take(body, "i") for _ in range(take(body, "i")))
        results.append(text(name) + array([pack("i", n) + answer(name, n) for n in numbers]))
    return array(results)


def for_compact_partitions(body, answer):
    results = []
    for _ in range(take_count(body)):
        name = take_compact_text(body)
        numbers = (take(body, "i") for _ in range(take_count(body)))
        parts = [pack("i", n) + answer(name, n) + b"\0" for n in numbers]
        results.append(compact_text(name) + compact_array(parts) + body.read(1))
    return compact_array(results)


def api_versions(broker, body):
    versions = VERSIONS | {3: 4} if b"librdkafka" in body.getvalue() else VERSIONS
    offered = [pack("hhhb", key, 0, last, 0) for key, last in versions.items()
               if key < 65 or not has("kafka-2.8")]
    tags = b"\0"
    if has("cordoned-1"):
        offered += [pack("hhhb", key, 0, 0, 0) for key in (55, 64)]
        tags = pack("bbbq", 1, 1, 8, int(time.monotonic() * 2) + len(changes))  # the applied offset
    return pack("h", 0) + compact_array(offered) + pack("i", 0) + tags


def metadata(broker, body):
    def partition(name, number, part):
        if part.leader < 0 and "back-1" in state:
            part.leader = 1
        isr = [] if part.leader < 0 and "stale-1" in state else part.isr
        is_down = part.leader not in brokers or (name == STATE_TOPIC and number == 1 and is_coordinator_down)
        return (pack("hiii", 5 * is_down, number, -1 if is_down else part.leader, 3)
                + ids(*part.replicas) + ids(*isr) + ids())

    state, brokers = words(), live()
    is_coordinator_down = "coordinator-down" in state
    count = take(body, "i")
    names = [take_text(body) for _ in range(count)] if count >= 0 else topics
    described = [pack("h", 0) + text(name) + b"\0"
                 + array([partition(name, *entry) for entry in enumerate(topics[name])])
                 for name in names if name != STATE_TOPIC or "no-state-topic" not in state]
    addresses = [pack("i", number) + text("127.0.0.1") + pack("i", listeners[number].getsockname()[1])
                 + text(None) for number in brokers]
    return pack("i", 0) + array(addresses) + text("scripted") + pack("i", 4) + array(described)


def moves(broker, body):
    def listed(parts):
        return [pack("i", number) + b"".join(map(compact_ids, (part.replicas, part.adding, part.removing)))
                + b"\0" for number, part in enumerate(parts) if part.adding or part.removing]

    moving = [compact_text(name) + compact_array(listed(parts)) + b"\0"
              for name, parts in topics.items() if listed(parts)]
    return pack("ihb", 0, 0 if broker == 4 else 41, 0) + compact_array(moving) + b"\0"


def dirs(broker, body):
    while has(f"late-sizes-{broker}"):
        time.sleep(0.02)
    return pack("i", 0) + array([pack("h", 0) + text("/d") + array([])])


def configs(broker, body):
    state, results = words(), []
    for _ in range(take(body, "i")):
        kind, name = take(body, "b"), take_text(body)
        for _ in range(take(body, "i")):
            take_text(body)
        values = {"min.insync.replicas": "1", "transaction.max.timeout.ms": "900000",
                  "log.cleanup.policy": "compact" if "compacted" in state else "delete",
                  "unclean.leader.election.enable": str("unclean" in state).lower(),
                  "remote.log.storage.system.enable": str("tiered" in state).lower()}
        entries = [text(key) + text(value) + pack("?b?", False, 5, False) + array([])
                   for key, value in values.items() if kind == 4 and name]
        error = 29 * (kind == 2 and "forbid-configs" in state)
        if kind == 2 and "late-configs" in state:
            error = 3
        if kind == 2 and "tiered" in state and not error:
            entries = [text("remote.storage.enable") + text("true") + pack("?b?i", False, 1, False, 0)]
        results.append(pack("h", error) + text(None) + pack("b", kind) + text(name) + array(entries))
    return pack("i", 0) + array(results)


def groups(broker, body):
    name = "--execute" if has("odd-group") else "billing"
    return pack("ih", 0, 0) + array([text(name) + text("consumer")]
                                    * (broker == topics[OFFSETS_TOPIC][0].leader and not has("no-group")))


def members(broker, body):
    running = [text("m1") + text("app") + text("/10.0.0.7") + pack("ii", 0, 0)] * has("member")
    rest = text("Stable" if running else "Empty") + text("consumer") + text("") + array(running)
    return pack("i", 0) + array([pack("h", 0) + text(take_text(body)) + rest for _ in range(take(body, "i"))])


def commits(broker, body):
    forced = [int(word[len("commit="):]) for word in words() if word.startswith("commit=")]
    offset = forced[0] if forced else committed[-1]
    return pack("i", 0) + array([text("orders") + array([pack("iqhh", 0, offset, 0, 0)])]) + pack("h", 0)


def commit(broker, body):
    def answer(name, number):
        committed.append(take(body, "q"))
        take_text(body)
        changed(broker, f"change commit {name}={committed[-1]}")
        return pack("h", 0)

    _ = take_text(body), take(body, "i"), take_text(body), take(body, "q")
    return pack("i", 0) + for_partitions(body, answer)


def offsets(broker, body):
    def answer(name, number):
        wanted = take(body, "q")
        if name not in topics or (name == STATE_TOPIC and "no-state-topic" in state):
            return pack("hqq", 3, -1, -1)
        end = log_of(broker, name, state)[0] if replica == -2 else 116 + next(growth) * ("busy" in state)
        end = 400 if replica != -2 and "grown" in state else end
        is_held = is_stable and name == "pay" and "ended" not in facts
        return pack("hqq", 0, -1, 0 if wanted == -2 else 101 if is_held else end)

    replica, is_stable, state = take(body, "i"), take(body, "b"), words()
    log(broker, "offsets")
    while replica == -2 and has(f"silent-{broker}"):
        time.sleep(0.02)
    return pack("i", 0) + for_partitions(body, answer)


def fetch(broker, body):
    def answer(name, number):
        body.read(24)
        end, epoch = log_of(broker, name, state)
        batch = pack("qiibihiqq", end - 1, 0, epoch, 2, 0, 0, 0, 0, 1700000000000 + end * 1000) + SECRET
        is_full = ("small-answers" in state and bool(sent)) or f"no-batch-{broker}" in state
        sent.append(name)
        watermark = end if broker == 2 and "watermark" in state else 50
        if f"remote-{broker}" in state and (replica == -3 or "remote-down" in state):
            return pack("hqqqiii", 109 if replica == -3 else -1, -1, -1, -1, -1, -1, 0)
        return (pack("hqqqii", 29 * ("forbid-fetch" in state), watermark, -1, 0, -1, -1)
                + (pack("i", 0) if is_full else pack("i", len(batch)) + batch))

    state, sent = words(), []
    log(broker, "fetch")
    replica = take(body, "i")
    body.read(21)
    return pack("ihi", 0, 0, 0) + for_partitions(body, answer)


def order(broker, body):
    """AlterPartitionReassignments. A move ends when its target leads, and it is sent again."""
    def answer(name, number):
        part, target = topics[name][number], [take(body, "i") for _ in range(take_count(body))]
        body.read(1)
        if 1 in target and has("cordoned-1"):
            return pack("hb", 39, 0)
        origin = [replica for replica in part.replicas if replica not in part.adding]
        part.adding = [replica for replica in target if replica not in origin]
        part.removing = [replica for replica in origin if replica not in target]
        if part.leader in target:
            part.isr += [replica for replica in part.adding if replica not in part.isr]
            part.adding, part.removing = [], []
        part.replicas = target + part.removing
        lists.append(f"{name}={','.join(map(str, target))}")
        return pack("hb", 0, 0)

    if has("forbid-order") or (has("refuse-once") and "refused" not in facts):
        facts.add("refused")
        return pack("ihbbb", 0, 31 if has("forbid-order") else 41, 0, 1, 0)
    lose(broker, "lose-order")
    lists = []
    body.read(4)
    results = for_compact_partitions(body, answer)
    if lists:
        changed(broker, "change order", *lists[:2])
    return pack("ihb", 0, 0, 0) + results + b"\0"


def elect(broker, body):
    def answer(name, number):
        part = topics[name][number]
        if part.leader > 0:
            return pack("h", 84) + text(None)
        part.leader = next(replica for replica in part.replicas if replica in brokers)
        part.isr = [part.leader]
        leaders.append(f"{name}={part.leader}")
        return pack("h", 0) + text(None)

    assert take(body, "b") == 1
    lose(broker, "lose-elect")
    brokers, leaders = live(), []
    results = for_partitions(body, answer)
    changed(broker, "change elect", *leaders[:2])
    return pack("ih", 0, 0) + results


def producers(broker, body):
    def answer(name, number):
        is_open = name == "pay" and "ended" not in facts and "forbid-producers" not in state
        written = int(time.time() - (1 if "young" in state else 3600)) * 1000
        active = [pack("qiiqiqb", 77, 4, 0, written, 9, 101, 0)] * is_open
        return pack("hb", 29 * ("forbid-producers" in state), 0) + compact_array(active)

    state = words()
    log(broker, "producers")
    return pack("i", 0) + for_compact_partitions(body, answer) + b"\0"


def acls(broker, body):
    entry = compact_text("User:app") + compact_text("*") + pack("bbb", 4, 3, 0)
    resource = pack("b", 5) + compact_text("pay-") + pack("b", 4) + compact_array([entry]) + b"\0"
    return pack("ihb", 0, 31 * has("forbid-acls"), 0) + compact_array([resource]) + b"\0"


def list_transactions(broker, body):
    is_listed = broker == 4 and bool({"listed", "listed-here"} & words())
    facts.update(["ended"] * has("ends-meanwhile"))
    entry = compact_text("pay-1") + pack("q", 77) + compact_text("Ongoing") + b"\0"
    return pack("ihb", 0, 0, 1) + compact_array([entry] * is_listed) + b"\0"


def transactions(broker, body):
    def describe(name):
        error = 53 if has("hidden-id") and name.startswith("pay-") else 0 if name == "pay-1" else 105
        error = 14 if has("loading") and broker == 3 else error
        partitions = compact_text("pay") + compact_ids([0 if has("listed-here") else 1]) + b"\0"
        return (pack("h", error) + compact_text(name) + compact_text("Ongoing")
                + pack("iqqh", 60000, -1 if has("no-start") else 4102444800000 if has("starts-2100") else 1,
                       77 if error == 0 else 0, 4)
                + compact_array([partitions] * (error == 0)) + b"\0")

    return pack("i", 0) + compact_array([describe(take_compact_text(body))
                                         for _ in range(take_count(body))]) + b"\0"


def abort(broker, body):
    _, producer, epoch, commits = take_count(body), take(body, "q"), take(body, "h"), take(body, "?")
    results = for_compact_partitions(body, lambda name, number: pack("h", 0))
    facts.add("ended")
    changed(broker, "change marker", producer, epoch, take(body, "i"), commits)
    return compact_array([pack("q", producer) + results + b"\0"]) + b"\0"


def serve(broker, connection):
    handlers = {1: fetch, 2: offsets, 3: metadata, 9: commits, 15: members, 16: groups, 18: api_versions,
                27: abort, 29: acls, 32: configs, 35: dirs, 43: elect, 45: order, 46: moves,
                61: producers, 65: transactions, 66: list_transactions, 8: commit}
    try:
        with connection, connection.makefile("rb") as stream:
            while True:
                body = io.BytesIO(stream.read(take(stream, "i")))
                key, version, correlation = take(body, "h"), take(body, "h"), take(body, "i")
                take_text(body)
                if broker not in live() or (key, version) == (3, 4):  # only librdkafka sends that
                    return
                tags = body.read(key in FLEXIBLE)
                answer = pack("i", correlation) + tags + handlers[key](broker, body)
                connection.sendall(pack("i", len(answer)) + answer)
    except (OSError, struct.error):
        pass  # the client has gone


def listen(broker):
    while True:
        threading.Thread(target=serve, args=(broker, listeners[broker].accept()[0]), daemon=True).start()


for other in (1, 2, 3):
    threading.Thread(target=listen, args=(other,), daemon=True).start()
with open(f"{folder}/address.new", "w") as out:
    out.write(f"127.0.0.1:{listeners[4].getsockname()[1]}\n")
os.rename(f"{folder}/address.new", f"{folder}/address")
listen(4)
