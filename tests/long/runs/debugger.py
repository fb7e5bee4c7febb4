# SPDX-License-Identifier: Apache-2.0
"""Holds one thread of a sandbox broker, with the JDK's debugger."""

import contextlib
import re
import subprocess

from cluster import HOME

OPTIONS = ("--broker-jvm", "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:0")


@contextlib.contextmanager
def attached(broker, thread):
    """Yields a function that holds the thread at once. Attaching can take seconds."""
    log = (HOME / f"broker-{broker}/out").read_text()
    port = re.findall(r"Listening for transport dt_socket at address: (\d+)", log)[-1]
    with subprocess.Popen(["jdb", "-attach", f"127.0.0.1:{port}"], text=True, stdin=subprocess.PIPE,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as jdb:
        def ask(command):
            print(f"{command}\nend-of-answer", file=jdb.stdin, flush=True)
            return "".join(iter(lambda: re.sub(r".*end-of-answer.*\n", "", jdb.stdout.readline()), ""))

        try:
            number = re.search(rf"\)(\w+) +{re.escape(thread)} ", ask("threads"))[1]
            yield lambda: ask(f"suspend {number}")
        finally:
            jdb.communicate("exit\n")  # which resumes the thread


@contextlib.contextmanager
def held(broker, thread):
    with attached(broker, thread) as hold:
        hold()
        yield
