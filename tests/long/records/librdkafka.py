# SPDX-License-Identifier: Apache-2.0
"""librdkafka's consumer, with the methods of JavaConsumer."""

import time
from ctypes import CDLL, POINTER, Structure, c_char_p, c_int, c_int64, c_size_t, c_void_p, string_at

from java_clients import SERVERS

CONSUMER, ANY_PARTITION, PARTITION_EOF = 1, -1, -191
SETTINGS = {"bootstrap.servers": SERVERS, "enable.partition.eof": "true", "log_level": 3,
            "fetch.wait.max.ms": 100, "fetch.error.backoff.ms": 50,
            "topic.metadata.refresh.interval.ms": 1800000}


class Message(Structure):
    _fields_ = [("error", c_int), ("topic", c_void_p), ("partition", c_int), ("value", c_void_p),
                ("size", c_size_t)]


class Partition(Structure):
    _fields_ = [("topic", c_char_p), ("partition", c_int), ("offset", c_int64), ("metadata", c_void_p),
                ("metadata_size", c_size_t)]


class Handle(c_void_p):
    """Unlike c_void_p, ctypes doesn't turn this into an int."""


lib = CDLL("librdkafka.so.1")
lib.rd_kafka_conf_new.restype = Handle
lib.rd_kafka_new.restype = Handle
lib.rd_kafka_topic_partition_list_new.restype = Handle
lib.rd_kafka_topic_partition_list_add.restype = POINTER(Partition)
lib.rd_kafka_consumer_poll.restype = POINTER(Message)
lib.strdup.restype = c_void_p


def succeed(error):
    if error:
        raise RuntimeError(f"librdkafka reports error {error}")


class LibrdkafkaConsumer:
    def __init__(self, settings):
        conf = lib.rd_kafka_conf_new()
        for key, value in {**SETTINGS, **settings}.items():
            succeed(lib.rd_kafka_conf_set(conf, key.encode(), str(value).encode(), None, c_size_t(0)))
        self.handle = lib.rd_kafka_new(CONSUMER, conf, None, c_size_t(0))
        succeed(lib.rd_kafka_poll_set_consumer(self.handle))

    def call(self, function, topic, partitions):
        listed = lib.rd_kafka_topic_partition_list_new(1)
        for partition in partitions:
            lib.rd_kafka_topic_partition_list_add(listed, topic.encode(), partition)
        succeed(function(self.handle, listed))
        lib.rd_kafka_topic_partition_list_destroy(listed)

    def read(self, topic, n_partitions, how):
        if how == "subscribe":
            self.call(lib.rd_kafka_subscribe, topic, [ANY_PARTITION])
        else:
            self.call(lib.rd_kafka_assign, topic, range(n_partitions))
        values, ended = [], set()
        deadline = time.monotonic() + 120
        while len(ended) < n_partitions:
            if time.monotonic() > deadline:
                raise RuntimeError(f"librdkafka reached the end only in {ended}")
            pointer = lib.rd_kafka_consumer_poll(self.handle, 1000)
            if not pointer:
                continue
            message = pointer.contents
            if message.error == PARTITION_EOF:
                ended.add(message.partition)
            else:
                succeed(message.error)
                values.append(int(string_at(message.value, message.size)))
            lib.rd_kafka_message_destroy(pointer)
        # A member that stays would keep the broker busy with empty fetches.
        self.call(lib.rd_kafka_pause_partitions, topic, range(n_partitions))
        return values

    def commit(self, topic, partition, offset, metadata):
        listed = lib.rd_kafka_topic_partition_list_new(1)
        entry = lib.rd_kafka_topic_partition_list_add(listed, topic.encode(), partition).contents
        entry.offset = offset
        entry.metadata = lib.strdup(metadata.encode())  # the list frees it
        entry.metadata_size = len(metadata)
        succeed(lib.rd_kafka_commit(self.handle, listed, False))
        lib.rd_kafka_topic_partition_list_destroy(listed)

    def close(self):
        succeed(lib.rd_kafka_consumer_close(self.handle))
        lib.rd_kafka_destroy(self.handle)
