# SPDX-License-Identifier: Apache-2.0
"""The list of clusters, and `status` for several. Three of the 30 scripted clusters never answer."""

import contextlib
import json
import os
import re
import socket
import sys
import tempfile
import time
from pathlib import Path

from load import rest, take_load
from terminal import LOADED, Console
from turns import PROGRAMS, background, command_ms, figure, now_ms, pick, scripted_brokers, take_turns
from verdict import OURS, Kind, Peer, Row, number

KAFOPS = PROGRAMS[OURS]
ONLY_OURS = {OURS: KAFOPS}
SHAPE = ("--topics", 100, "--partitions", 20, "--brokers", 3)
N_GOOD, N_SILENT = 27, 3
TIME = Kind("ms")
VERDICTS_MS, LOSS_LATER_MS, MEMORY_MB = 2000, 2000, 12
IDLE_SECONDS = 60
OVERVIEW = r"\A HEALTHY "


def write_profiles(addresses):
    path = Path(tempfile.mkdtemp(), "config")
    path.write_text("".join(f"[profile {name}]\nbootstrap-server = {address}\n"
                            for name, address in addresses.items()))
    path.chmod(0o600)
    return [KAFOPS, "--config", path]


def at_most(row, value, limit):
    if value > limit:
        row.failures.append(f"above {number(limit)}")
    return row


def start_figures(program):
    def open_list(_):
        with Console(*program) as console:
            first = console.wait(rf"(?s)good-0 .*silent-{N_SILENT - 1} ")
            verdicts = console.wait(rf"\A.* {N_GOOD} healthy")
            console.press("/good-1$\r")
            return {"first": first, "verdicts": verdicts, "enter": console.press_until("\r", OVERVIEW)}

    def open_one():
        with Console(*program, "--cluster", "good-1") as console:
            return {"first": console.wait("good-1"), "enter": console.wait(OVERVIEW)}

    one = Peer("a start for one cluster", 1.5)
    samples = take_turns(9, open_list, ONLY_OURS, {one.name: open_one})
    yield figure("First screen of the list", TIME, pick(samples, "first"), one)
    verdicts = pick(samples, "verdicts")
    row = figure(f"The verdicts of {N_GOOD} clusters", TIME, verdicts)
    yield at_most(row, max(verdicts[OURS]), VERDICTS_MS)
    yield figure("Enter, until the cluster's overview", TIME, pick(samples, "enter"), one)


def status_figure(addresses):
    status = [*write_profiles(addresses), "status"]
    in_a_row = Peer("a call for each", 0.5)

    def one_by_one():
        return sum(command_ms([*status, "--cluster", name], "HEALTHY", 1) for name in addresses)

    samples = take_turns(5, lambda _: command_ms([*status, "--all-clusters"], "HEALTHY", len(addresses)),
                         ONLY_OURS, {in_a_row.name: one_by_one})
    return figure(f"`status --all-clusters`, {len(addresses)} clusters", TIME, samples, in_a_row)


def children_of(pid):
    return [int(word) for word in Path(f"/proc/{pid}/task/{pid}/children").read_text().split()]


def processor_ms(pids):
    return sum(int(path.read_text().split()[0]) / 1e6
               for pid in pids for path in Path(f"/proc/{pid}/task").glob("*/schedstat"))


def proportional_mb(pids):
    texts = (Path(f"/proc/{pid}/smaps_rollup").read_text() for pid in pids)
    return sum(int(re.search(r"(?m)^Pss: +(\d+)", text)[1]) for text in texts) * 1024 / 1e6


def idle_figures(program, clusters):
    """The list's own process counts too."""
    with scripted_brokers(*SHAPE) as own, Console(KAFOPS, *own.source) as one, Console(*program) as console:
        one.wait(LOADED)
        console.wait(rf"\A.* {N_GOOD} healthy")
        rest([one, console], 10)  # the first sizes and topic configs
        pids = [console.pid, *children_of(console.pid)]
        for brokers in [own, *clusters]:
            take_load(brokers)
        before, own_before = processor_ms(pids), processor_ms([one.pid])
        rest([one, console], IDLE_SECONDS)
        spent, own_spent = (processor_ms(pids) - before) / N_GOOD, processor_ms([one.pid]) - own_before
        read = sum(take_load(brokers).total() for brokers in clusters) / N_GOOD
        own_read = take_load(own).total()
        memory = proportional_mb(pids) / N_GOOD
    for name, unit, value, limit in [("processor time in a minute", "ms", spent, own_spent),
                                     ("bytes read in a minute", "MB", read, own_read)]:
        row = Row(f"Idle list, {name}, for each cluster", f"{number(value)} {unit}",
                  notes=[f"its overview takes {number(limit)} {unit}"])
        yield at_most(row, value, limit)
    yield at_most(Row("Idle list, memory for each cluster (PSS)", f"{number(memory)} MB"), memory, MEMORY_MB)


def loss_figure(addresses):
    """These brokers are those of the tests, because they can lose a broker."""
    folder = Path(tempfile.mkdtemp())
    partitions = {str(n): {"replicas": [1 + n % 3, 1 + (n + 1) % 3]} for n in range(20)}
    topics = {f"t{n}": {"partitions": partitions} for n in range(100)}

    def give(data):
        with (folder / "data").open("a") as patches:
            print(json.dumps(data), file=patches)

    give({"kraft": True, "brokers": {"1": {}, "2": {}, "3": {}}, "topics": topics})
    (folder / "state").touch()
    with background(sys.executable, Path(os.environ["top_srcdir"], "tests/peer/cluster.py"), folder):
        while not (folder / "address").exists() or not (address := (folder / "address").read_text().strip()):
            time.sleep(0.05)
        program = write_profiles({**addresses, "good-0": address})
        samples = {"list": [], "own": []}
        with Console(*program) as console, Console(*program, "--cluster", "good-0") as one:
            screens = {"list": console, "own": one}
            for _ in range(5):
                console.wait(rf"\A.* {N_GOOD} healthy")
                one.wait(OVERVIEW)
                rest(screens.values(), 3)
                give({"brokers": {"3": {"up": False}}})
                begun, waiting = now_ms(), dict(screens)
                while waiting:
                    rest(screens.values(), 0.02)
                    for name in [name for name, screen in waiting.items() if screen.shows(r"\A.*UNHEALTHY")]:
                        samples[name].append(now_ms() - begun)
                        del waiting[name]
                give({"brokers": {"3": {"up": True}}})
    later = max(ours - own for ours, own in zip(samples["list"], samples["own"], strict=True))
    row = figure("A lost broker appears in its row", TIME, {OURS: samples["list"]})
    row.notes.append(f"at most {max(later, 0):.0f} ms later than in its own console")
    return at_most(row, later, LOSS_LATER_MS)


def figures():
    with contextlib.ExitStack() as stack:
        clusters = [stack.enter_context(scripted_brokers(*SHAPE)) for _ in range(N_GOOD)]
        good = {f"good-{n}": brokers.source[1] for n, brokers in enumerate(clusters)}
        listeners = [stack.enter_context(socket.create_server(("127.0.0.1", 0))) for _ in range(N_SILENT)]
        silent = {f"silent-{n}": f"127.0.0.1:{server.getsockname()[1]}" for n, server in enumerate(listeners)}
        program = write_profiles(good | silent)
        yield from start_figures(program)
        yield status_figure(good)
        yield from idle_figures(program, clusters)
        yield loss_figure(good | silent)
