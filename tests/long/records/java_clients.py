# SPDX-License-Identifier: Apache-2.0
"""Kafka's Java clients, which run in the JVM of Clients.java."""

import itertools
import json
import os
import subprocess
import threading
from concurrent.futures import Future
from pathlib import Path

from tap import note

HERE = Path(__file__).resolve().parent
SERVERS = os.environ["KAFOPS_BOOTSTRAP"]


def pairs(settings):
    return [f"{key}={value}" for key, value in settings.items()]


class Jvm:
    """Any thread may call it. The JVM ends when its input does."""

    def __init__(self):
        self.process = subprocess.Popen(
            [HERE.parents[1] / "sandbox/sandbox", "kafka", HERE / "Clients.java", SERVERS],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
            env={**os.environ, "_JAVA_OPTIONS": "-Xmx512m", "LD_PRELOAD": ""})
        self.ids = itertools.count()
        self.pending = {}
        self.lock = threading.Lock()
        threading.Thread(target=self.take_answers, daemon=True).start()

    def take_answers(self):
        for line in self.process.stdout:
            request, _, answer = line.partition(" ")
            if request in self.pending:
                self.pending.pop(request).set_result(answer)
            elif "WARN" not in line:
                note(line)
        for answer in list(self.pending.values()):
            answer.set_result("failed the JVM has ended")

    def __call__(self, *words):
        answer = Future()
        with self.lock:
            request = str(next(self.ids))
            self.pending[request] = answer
            print(request, *words, file=self.process.stdin, flush=True)
        outcome, _, text = answer.result(timeout=180).partition(" ")
        if outcome != "ok":
            raise RuntimeError(f"{words}: {text}")
        return json.loads(text)


java = Jvm()


class JavaConsumer:
    def __init__(self, settings):
        self.name = id(self)
        java("open", self.name, *pairs(settings), "fetch.max.wait.ms=100")

    def read(self, topic, n_partitions, how):
        return java("read", self.name, topic, n_partitions, how)

    def commit(self, topic, partition, offset, metadata):
        java("commit", self.name, topic, partition, offset, metadata)

    def close(self):
        java("close", self.name)
