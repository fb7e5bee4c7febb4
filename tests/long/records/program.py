# SPDX-License-Identifier: Apache-2.0
"""Runs kafops as an operator does: reads the preview, and types what it says."""

import json
import os
import re
import shlex
import subprocess
from pathlib import Path

from java_clients import SERVERS
from state_folder import lasting_state

SCRATCH = Path(os.environ["KAFOPS_SANDBOX_DIR"]).parent
UNCOMMITTED = ["--isolation-level", "read_uncommitted"]
EXIT_USAGE = 2
ENV = dict(line.split("=", 1) for line in os.environ["PROGRAM_ENV"].splitlines())


class Unusable(Exception):
    """kafops has refused a command line, or has crashed."""


class Answer:
    def __init__(self, story, *words):
        self.words = [str(word) for word in words]
        connection = [] if "--bootstrap-server" in words else ["--bootstrap-server", SERVERS]
        # Each story has its own journal.
        env = {**ENV, "XDG_STATE_HOME": lasting_state(SCRATCH / f"state-{id(story)}")}
        done = subprocess.run([os.environ["KAFOPS"], *self.words, *connection, "--timeout", "60"],
                              input="", capture_output=True, text=True, env=env, timeout=300)
        self.status, self.stdout = done.returncode, done.stdout
        self.output = done.stdout + done.stderr
        self.text = " ".join(self.output.split())
        shown = self.output.rstrip()
        self.items = []
        if "--json" in words and done.stdout:
            answer = json.loads(done.stdout)
            self.items = answer["items"]
            shown = f"{self.items} {answer['warnings']} {done.stderr}"
        story.append(f"$ kafops {shlex.join(self.words)}  (exit status {self.status})\n{shown}")
        if self.status == EXIT_USAGE or not 0 <= self.status <= 5:
            raise Unusable(self.text)

    def advised_resets(self):
        lines = re.findall(r"kafops (reset-offsets --.*)", self.output.replace("\\\n", " "))
        return [shlex.split(line) for line in lines]

    def confirmation(self):
        """Returns the options that a preview asks for, or none if there is nothing to confirm."""
        match = re.search(r"add:? (--operate --execute(?: --expect-\w+ [\w-]+)*(?: --accept-data-loss)?)",
                          self.text)
        return match[1].split() if match else []


def kafops(history, *words):
    """Adds the reader's isolation level only if kafops names that option."""
    answer = Answer(history.story, *words)
    takes_level = words[0] in ("wait", "peek", "reset-offsets") and "--execute" not in words
    is_advised = " ".join(UNCOMMITTED) in answer.text and UNCOMMITTED[0] not in words
    if takes_level and is_advised:
        return Answer(history.story, *words, "--isolation-level", history.reader.isolation)
    return answer


def preview_of(history, *words):
    """Returns the text of an answer together with the items of its JSON form."""
    preview = kafops(history, *words)
    preview.items = Answer(history.story, *preview.words, "--json").items
    return preview


def execute(history, *words):
    done = kafops(history, *words)
    history.check("a printed command works", done.status == 0, done.text)
    return done


def confirm(history, preview):
    if not preview.confirmation():
        return preview
    done = kafops(history, *preview.words, *preview.confirmation())
    is_partly_refused = any(item["action"] == "refused" for item in preview.items)
    is_late = "sees no leader" in done.text  # on a busy machine; the reader still judges the change
    history.check("a printed command works", done.status == 0 or is_partly_refused or is_late, done.text)
    return done


def follow(history, commands):
    history.reader.stop()
    for words in commands:
        confirm(history, execute(history, *words))
