# SPDX-License-Identifier: Apache-2.0
"""A KRaft sandbox cluster. Its state is read from the metadata log, never through kafops."""

import json
import re
import struct

from cluster import HOME, Cluster, sandbox
from tap import wait

CONTROLLERS = (101, 102, 103)
KINDS = {2: "topics", 4: "brokers"}
RECORD = re.compile(r"CreateTime: (\d+) .* payload: (\{.*)")


class MetadataLog:
    """Follows broker 1's copy of the log with kafka-dump-log, so broker 1 must stay up."""

    def __init__(self, cluster):
        self.cluster, self.position = cluster, 0
        self.names, self.partitions, self.configs, self.live = {}, {}, {}, set()
        self.changes = {}  # in the form of Logs.changes in tests/long/runs/judge.py

    def new_batches(self):
        with next(HOME.glob("broker-1/meta/__cluster_metadata-0/*.log")).open("rb") as segment:
            segment.seek(self.position)
            data, end = segment.read(), 0
        while end + 12 <= len(data):
            size = 12 + struct.unpack_from(">i", data, end + 8)[0]
            if end + size > len(data):
                break
            end += size
        self.position += end
        return data[:end]

    def current(self):
        if batches := self.new_batches():
            part = HOME.parent / f"{0:020}.log"
            part.write_bytes(batches)
            status, output = self.cluster.run("org.apache.kafka.tools.DumpLogSegments",
                                              "--cluster-metadata-decoder", "--files", part)
            assert status == 0, output
            for time, payload in RECORD.findall(output):
                record = json.loads(payload)
                self.apply(int(time) / 1000, record["type"], record["data"])
        return self

    def apply(self, time, kind, data):
        def add(key, value):
            self.changes.setdefault(key, []).append((time, value))

        topic = self.names.get(data.get("topicId"))
        if kind == "TOPIC_RECORD":
            self.names[data["topicId"]] = data["name"]
            add(data["name"], None)
        elif kind == "REMOVE_TOPIC_RECORD":
            self.partitions = {key: value for key, value in self.partitions.items()
                               if key[0] != topic}
            self.configs.pop(("topics", topic), None)
            add(topic, "deleted")
        elif kind in ("PARTITION_RECORD", "PARTITION_CHANGE_RECORD"):
            state = self.partitions.setdefault((topic, data["partitionId"]), {})
            state.update(data)
            if kind == "PARTITION_CHANGE_RECORD" and {"replicas", "addingReplicas"} & data.keys():
                add((f"{topic}-{data['partitionId']}", None),
                    [state[key] for key in ("replicas", "addingReplicas", "removingReplicas")])
        elif kind == "CONFIG_RECORD":
            config = self.configs.setdefault(
                (KINDS[data["resourceType"]], data["resourceName"]), {})
            config[data["name"]] = data["value"]
        elif kind in ("REGISTER_BROKER_RECORD", "BROKER_REGISTRATION_CHANGE_RECORD"):
            if data.get("fenced") == -1:
                self.live.add(data["brokerId"])
            elif data.get("fenced"):
                self.live.discard(data["brokerId"])
            add("live", set(self.live))


class KraftCluster(Cluster):
    is_kraft = True

    def __init__(self, version, racks, *options):
        super().__init__(version, racks, "--kraft", "--separate-controllers", *options)
        self.log = MetadataLog(self)

    def configure(self, *args):
        super().configure(*args)
        sandbox("sync")

    def log_requests(self):
        """Kafka 4 changes a logger at run time only with Log4j 2, which the sandbox lacks."""
        with (HOME / "log4j.properties").open("a") as config:
            config.write("log4j.logger.kafka.request.logger=DEBUG\n")
        for broker in self.racks:
            sandbox("stop-broker", broker)
            sandbox("start-broker", broker)

    def create(self, *args):
        super().create(*args)
        sandbox("sync")

    def delete(self, topic):
        self.topics_tool("--delete", "--topic", topic)
        sandbox("sync")

    def wait_fenced(self, broker):
        wait(f"the fencing of broker {broker}", lambda: broker not in self.log.current().live)

    def config(self, kind, name):
        config = self.log.current().configs.get((kind, str(name)), {})
        return {key: value for key, value in config.items() if value is not None}

    def state(self, topic, partition=0):
        return self.log.current().partitions[topic, partition]

    def replicas(self, topic, partition=0):
        return self.state(topic, partition)["replicas"]

    def assignment(self):
        return {key: state["replicas"] for key, state in self.log.current().partitions.items()}

    def has_moved(self, topic, replicas, partition=0):
        state = self.state(topic, partition)
        return (state["replicas"] == replicas and set(state["isr"]) == set(replicas)
                and not state["addingReplicas"] + state["removingReplicas"])


def cluster_of(version, *args):
    return (KraftCluster if version >= "4" else Cluster)(version, *args)
