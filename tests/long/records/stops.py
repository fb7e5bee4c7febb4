# SPDX-License-Identifier: Apache-2.0
"""Histories in which a script stops broker 2 if safe-to-stop exits with 0. The cluster is that of moves.py.

A stop affects each topic, so these histories run one after the other.
"""

import re
import shlex
import subprocess

from history import History
from java_clients import HERE, java
from moves import ANNOUNCEMENT, EXIT_REFUSED, ODD, Trial
from tap import wait

STOPPED, EQUAL = 2, 1
SETTINGS = ("cleanup.policy", "retention.ms", "retention.bytes")


def sandbox(*words):
    subprocess.run([HERE.parents[1] / "sandbox/sandbox", *map(str, words)], check=True, capture_output=True)


class StopHistory(History):
    def play(self):
        setting = SETTINGS[(self.number - 1) % len(SETTINGS)]
        self.traits.add(setting)
        self.change.make(self, setting)


def prepare(history, setting, twin, follower):
    trial = Trial(history, setting, twin)
    trial.name = f"stop-{history.number}-{'own' if twin else 'default'}-{follower}"
    trial.create(STOPPED, follower)
    trial.fill()
    trial.await_retention("before")
    trial.follower = follower
    return trial


def ask(trial, *options):
    return trial.kafops("safe-to-stop", STOPPED, "--wait", "--for", "2m", *options)


def records_lost_by_stop(trials):
    """Stops the broker, lets the next leaders delete what they will, and starts it again."""
    sandbox("stop-broker", STOPPED)
    lost = set()
    for trial in trials:
        wait("the next leader", lambda: java("leader", trial.name) == trial.follower)
        trial.await_retention("after")
        if trial.setting == "cleanup.policy" and trial.follower == ODD and not trial.twin:
            wait("compaction", lambda: trial.reader.gets("earliest").isdisjoint(trial.replaced))
        lost |= trial.before - trial.reader.gets("earliest")
    sandbox("start-broker", STOPPED)
    trials[0].history.story.append(f"after the stop, the reader misses {sorted(lost)}")
    return lost


def stop_leader(history, setting):
    twins = [prepare(history, setting, "twin with its own value", ODD),
             prepare(history, setting, None, EQUAL)]
    answer = ask(twins[0])
    history.check("stop: a twin needs no option", answer.status == 0, answer.text)
    history.check("stop: a twin's reader misses no record", not records_lost_by_stop(twins))

    trial = prepare(history, setting, None, ODD)
    refusal = ask(trial)
    if refusal.status == 0:
        history.check("stop: without consent, the reader misses no record", not records_lost_by_stop([trial]))
        return
    history.check("stop: without consent, the reader misses no record",
                  trial.reader.gets("earliest") == trial.before)
    history.check("stop: the loss is the reason", refusal.status == EXIT_REFUSED, refusal.text)
    options = re.search(r"(?m)^If you intend that loss, use (.*)", refusal.output)[1]
    history.check("a printed command works", ask(trial, *shlex.split(options)).status == 0)
    announced = max(map(int, ANNOUNCEMENT.findall(refusal.text)), default=0)
    n_lost = len(records_lost_by_stop([trial]))
    history.check("stop: with consent, the reader misses records, but at most those announced",
                  0 < n_lost <= announced, f"announced {announced}, lost {n_lost}")
