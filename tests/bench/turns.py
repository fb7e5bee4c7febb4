# SPDX-License-Identifier: Apache-2.0
"""Runs this program, the release and their peers in turns, so that all meet the same noise."""

import contextlib
import functools
import os
import resource
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from state_folder import lasting_state
from tap import note
from verdict import OURS, RELEASE, TIME, judge

PROGRAMS = {OURS: os.environ["KAFOPS"], RELEASE: os.environ["AGAINST_PROGRAM"]}
TOOLS = Path(os.environ["top_builddir"], "tests/bench")


def now_ms():
    return time.monotonic() * 1000


def words(args):
    return [str(arg) for arg in args]


def fresh_state():
    """An environment without the history, the drafts and the runs of earlier turns."""
    return {**os.environ, "XDG_STATE_HOME": lasting_state(tempfile.mkdtemp())}


def take_turns(count, measure, subjects=PROGRAMS, peers=None):
    """Calls measure(subject) and each peer once a turn. Returns a list of results for each name."""
    order = [(name, functools.partial(measure, subject)) for name, subject in subjects.items()]
    order += (peers or {}).items()
    samples = {name: [] for name, _ in order}
    for _ in range(count):
        for name, run in order:
            samples[name].append(run())
        order.reverse()
    return samples


def pick(samples, key):
    """Selects one figure, where each result is a dict of several."""
    return {name: [result[key] for result in results]
            for name, results in samples.items() if key in results[0]}


def figure(name, kind, samples, peer=None):
    for who, values in samples.items():
        note(f"{who}: " + " ".join(f"{value:.1f}" for value in values))
    return judge(name, kind, samples, peer)


def command_ms(args, text, count, env=None):
    """The command must succeed, and print `text` at least `count` times."""
    env = env or fresh_state()
    with tempfile.TemporaryFile("w+") as output:
        begun = now_ms()
        done = subprocess.run(words(args), env=env, stdout=output, stderr=subprocess.PIPE, text=True)
        took = now_ms() - begun
        output.seek(0)
        printed = output.read()
    is_complete = done.returncode == 0 and printed.count(text) >= count
    assert is_complete, f"{done.args}: exit status {done.returncode}\n{printed[:2000]}{done.stderr[:2000]}"
    return took


def command_usage(args, text, count):
    """Returns the resources that it has used. The command must print `count` lines with `text`."""
    with tempfile.TemporaryFile("w+") as output:
        process = subprocess.Popen(words(args), env=fresh_state(), stdout=output, stderr=subprocess.DEVNULL)
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        output.seek(0)
        n_lines = sum(text in line for line in output)
    assert process.returncode == 0 and n_lines >= count, f"{args}: exit status {process.returncode}"
    return usage


def processor_ms(usage):
    return 1000 * (usage.ru_utime + usage.ru_stime)


def peak_mb(usage):
    # A child's peak begins at that of its parent.
    assert usage.ru_maxrss > resource.getrusage(resource.RUSAGE_SELF).ru_maxrss, "this script is too large"
    return usage.ru_maxrss * 1024 / 1e6


def command_figure(name, args, text, count, turns=7, peer=None, peer_args=None):
    args = [*args, "--timeout", 120]
    peers = {}
    if peer:
        peers[peer.name] = lambda: command_ms(peer_args, text, count)
    samples = take_turns(turns, lambda program: command_ms([program, *args], text, count), peers=peers)
    return figure(name, TIME, samples, peer)


@contextlib.contextmanager
def background(*args):
    with subprocess.Popen(words(args), stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:
        try:
            yield process
        finally:
            process.kill()


def count_trips(program, args, text, ports):
    with background(sys.executable, Path(__file__).with_name("slow_link.py"), *ports) as link:
        address = link.stdout.readline().strip()
        command_ms([program, *args, "--bootstrap-server", address], text, 1)
        link.kill()
        return int(link.stdout.readlines()[-1])


@contextlib.contextmanager
def scripted_brokers(*options, mode="answering"):
    """Yields the process of mdserve, with its first `port`, and the options for kafops as `source`."""
    with background(TOOLS / "mdserve", mode, *options) as brokers:
        brokers.port = int(brokers.stdout.readline())
        brokers.source = ["--bootstrap-server", f"127.0.0.1:{brokers.port}"]
        yield brokers


def large_cluster():
    return scripted_brokers("--topics", 2000, "--partitions", 100, "--brokers", 12, "--groups", 10000)
