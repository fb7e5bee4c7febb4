# SPDX-License-Identifier: Apache-2.0
"""Resumes a run in a console, and kills the processes of that console. Its state folder marks them."""

import contextlib
import os
import re
import signal
import subprocess
from pathlib import Path

from tap import happens

CONSOLE, DRIVER = "kafops", "kafops-run"


def tmux(folder, *words):
    command = ["tmux", "-S", folder / "socket", "-f", "/dev/null", *words]
    return subprocess.run(list(map(str, command)), capture_output=True, text=True, check=True).stdout


def wait_for(folder, pattern):
    def screen():
        return tmux(folder, "capture-pane", "-p")

    assert happens(lambda: re.search(pattern, screen()), 60), f"no {pattern} in\n{screen()}"


def press(folder, keys, effect):
    tmux(folder, "send-keys", *keys)
    wait_for(folder, effect)


def resume(folder, name, *options):
    """Returns right after the key that resumes the run."""
    tmux(folder, "new-session", "-d", "-x", 120, "-y", 35, "env", f"XDG_STATE_HOME={folder}",
         os.environ["KAFOPS"], "--operate", *options)
    wait_for(folder, r" (live|polled) ")
    press(folder, [":runs", "Enter"], rf"\b{name}\b.* of 3 done")
    press(folder, [f"/{name}", "Enter"], rf"> +{name}\b")
    press(folder, ["Enter"], "No process drives")
    tmux(folder, "send-keys", "c")


def processes(folder):
    found = {}
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):  # it has ended, or is another user's
            if f"XDG_STATE_HOME={folder}\0".encode() in (process / "environ").read_bytes():
                found[int(process.name)] = (process / "comm").read_text().strip()
    return found


def kill(folder, name=None):
    """Returns the names of the killed processes."""
    killed = []
    for pid, its_name in processes(folder).items():
        if name in (None, its_name):
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, signal.SIGKILL)
                killed.append(its_name)
    return killed


def kill_all(folder):
    """Also gets a process that was starting when its console died."""
    killed = []
    while more := kill(folder):
        killed += more
    subprocess.run(["tmux", "-S", folder / "socket", "kill-server"], capture_output=True, check=False)
    return killed
