# SPDX-License-Identifier: Apache-2.0
"""Answers the reads about the content of logs: offsets, last batches and transactions."""
import itertools
import time

from kafka_wire import compact_array, compact_ids, compact_text, pack, take, take_compact_text, take_count

from . import errors
from .state import Log

LATEST, EARLIEST = -1, -2
CONSUMER, DEBUGGING_REPLICA, FUTURE_REPLICA = -1, -2, -3
DAY_MS = 86400000
WRITES = itertools.count(1)
RECORD = b"a customer's record"  # must reach no trace


def log_of(request, partition):
    return partition.logs.get(request.broker) or Log(partition.end, partition.epoch, partition.end)


def offsets(request):
    def answer(topic, number):
        wanted = take(request.body, "q")
        if wanted >= 0 and "search" not in request.names:
            request.begin("search")
        partition = request.cluster.partition(topic, number)
        error = request.error(topic, otherwise=0 if partition else errors.UNKNOWN_TOPIC_OR_PARTITION)
        if error or not partition:
            return pack("hqq", error, -1, -1)
        if wanted >= 0:
            return pack("hqq", 0, *search(partition, wanted, time.time() + request.store.clock.leaped))
        if wanted == EARLIEST:
            return pack("hqq", 0, -1, partition.on(request.broker, "start"))
        if replica == CONSUMER and partition.withholds_end:
            return pack("hqq", errors.OFFSET_NOT_AVAILABLE, -1, -1)
        if reads_committed and partition.producers:
            return pack("hqq", 0, -1, min(producer.start for producer in partition.producers.values()))
        if replica == DEBUGGING_REPLICA:
            return pack("hqq", 0, -1, log_of(request, partition).end)
        return pack("hqq", 0, -1, partition.end + (next(WRITES) if partition.is_written else 0))

    replica, reads_committed = take(request.body, "i"), take(request.body, "b")
    request.begin("offsets")
    if replica == DEBUGGING_REPLICA:
        request.begin("replica-ends")
    return pack("i", 0) + request.for_partitions(answer)


def search(partition, wanted_ms, now):
    """Returns the timestamp and the offset of the first record from that time on."""
    if partition.dated == []:
        return -1, -1
    first, last = partition.dated or (partition.start, partition.end - 1)
    now_ms = int(now * 1000)
    last_ms = now_ms - partition.idle_seconds * 1000
    offset = max(first, last - (last_ms - wanted_ms) // 1000)
    if partition.future_record is not None and offset >= partition.future_record:
        return now_ms + DAY_MS, partition.future_record
    if offset > last:
        return -1, -1
    return last_ms - (last - offset) * 1000, offset


def fetch(request):
    """Returns the last batch of each log."""
    def answer(topic, number):
        nonlocal n_answered
        request.body.read(24)
        partition = request.cluster.partition(topic, number)
        if not partition:
            return failed(errors.UNKNOWN_TOPIC_OR_PARTITION)
        log = log_of(request, partition)
        if log.remote and replica == FUTURE_REPLICA:
            return failed(errors.OFFSET_MOVED_TO_TIERED_STORAGE)
        if request.error(topic):
            return failed(request.error(topic))

        room = request.cluster.batches_per_fetch
        batch = b""
        if log.has_batch and (room is None or n_answered < room):
            written_ms = 1700000000000 + log.end * 1000
            batch = pack("qiibihiqq", log.end - 1, 0, log.epoch, 2, 0, 0, 0, 0, written_ms) + RECORD
        n_answered += 1
        return pack("hqqqiii", 0, log.watermark, -1, 0, -1, -1, len(batch)) + batch

    def failed(error):
        return pack("hqqqiii", error, -1, -1, -1, -1, -1, 0)

    n_answered = 0
    replica = take(request.body, "i")
    request.body.read(21)
    request.begin("fetch")
    return pack("ihi", 0, 0, 0) + request.for_partitions(answer)


def producers(request):
    def answer(topic, number):
        partition = request.cluster.partition(topic, number)
        error = request.error(topic, otherwise=0 if partition else errors.UNKNOWN_TOPIC_OR_PARTITION)
        entries = []
        if partition and not error:
            for producer_id, producer in partition.producers.items():
                written_ms = int(time.time() - producer.idle_seconds) * 1000
                entries.append(pack("qiiqiqb", producer_id, producer.epoch, 0, written_ms,
                                    producer.coordinator_epoch, producer.start, 0))
        return pack("hb", error, 0) + compact_array(entries)

    request.begin("producers")
    return pack("i", 0) + request.for_compact_partitions(answer) + b"\0"


def acls(request):
    """Lets User:app write with each transactional prefix."""
    transactional_id, prefixed, write, allow = 5, 4, 4, 3
    request.begin("acls")
    entry = compact_text("User:app") + compact_text("*") + pack("bbb", write, allow, 0)
    resources = [pack("b", transactional_id) + compact_text(prefix) + pack("b", prefixed)
                 + compact_array([entry]) + b"\0" for prefix in request.cluster.transactional_prefixes]
    return pack("ihb", 0, request.error(), 0) + compact_array(resources) + b"\0"


def list_transactions(request):
    request.begin("list-transactions")
    entries = [compact_text(name) + pack("q", transaction.producer) + compact_text("Ongoing") + b"\0"
               for name, transaction in request.cluster.transactions.items()
               if transaction.coordinator == request.broker]
    return pack("ih", 0, request.error()) + compact_array([]) + compact_array(entries) + b"\0"


def transactions(request):
    names = [take_compact_text(request.body) for _ in range(take_count(request.body))]
    request.begin("transactions", subjects=names)
    return pack("i", 0) + compact_array([transaction_entry(request, name) for name in names]) + b"\0"


def transaction_entry(request, name):
    transaction = request.cluster.transactions.get(name)
    error = request.error(name, otherwise=0 if transaction else errors.TRANSACTIONAL_ID_NOT_FOUND)
    head = pack("h", error) + compact_text(name)
    if error or not transaction:
        return head + compact_text("") + pack("iqqh", 0, 0, 0, 0) + compact_array([]) + b"\0"
    topics = [compact_text(topic) + compact_ids(numbers) + b"\0"
              for topic, numbers in transaction.partitions.items()]
    return (head + compact_text("Ongoing") + pack("iq", transaction.timeout_ms, transaction.started_ms)
            + pack("qh", transaction.producer, transaction.epoch) + compact_array(topics) + b"\0")
