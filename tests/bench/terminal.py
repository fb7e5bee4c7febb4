# SPDX-License-Identifier: Apache-2.0
"""A console in a pseudo-terminal. libvterm turns its output into the screen that a user sees."""

import contextlib
import ctypes
import fcntl
import os
import re
import select
import signal
import struct
import sys
import termios
from pathlib import Path

from turns import PROGRAMS, fresh_state, now_ms, words

PATIENCE_MS = 180_000
LOADED = r"\A.* (live|polled) "
# Ten rows of the topic list, each with its own state. A pane to its right has states too.
TOPIC_ROWS = r"(?m)(^.{1,4}bench-\d+ [^│\n]* (ok|under|at.min\S*) .*\n){10}"

try:
    vterm = ctypes.CDLL("libvterm.so.0")
except OSError:
    sys.exit("make bench needs libvterm (Debian: libvterm0)")
vterm.vterm_new.restype = vterm.vterm_obtain_screen.restype = ctypes.c_void_p


class Rect(ctypes.Structure):
    _fields_ = [(name, ctypes.c_int) for name in ("start_row", "end_row", "start_col", "end_col")]


class Console:
    def __init__(self, *args, env=None, columns=160, rows=50):
        self.columns, self.rows = columns, rows
        self.emulator = ctypes.c_void_p(vterm.vterm_new(rows, columns))
        vterm.vterm_set_utf8(self.emulator, 1)
        self.cells = ctypes.c_void_p(vterm.vterm_obtain_screen(self.emulator))
        vterm.vterm_screen_reset(self.cells, 1)
        self.n_keys = 0
        self.output = b""  # since the last key
        self.fd, far_end = os.openpty()
        fcntl.ioctl(self.fd, termios.TIOCSWINSZ, struct.pack("4H", rows, columns, 0, 0))
        files = [(os.POSIX_SPAWN_OPEN, fd, os.ttyname(far_end), os.O_RDWR, 0) for fd in range(3)]
        env = {**(env or fresh_state()), "TERM": "xterm-256color", "KAFOPS_REPORT_KEYS": "1"}
        self.begun = now_ms()
        # Some builds of Python lack posix_spawn's own setsid. This command keeps the process id.
        self.pid = os.posix_spawnp("setsid", words(["setsid", "--ctty", *args]), env, file_actions=files)
        os.close(far_end)

    def __enter__(self):
        return self

    def __exit__(self, _, error, __):
        if isinstance(error, Exception):
            print(self.screen(), file=sys.stderr)
        os.kill(self.pid, signal.SIGINT)
        with contextlib.suppress(OSError):  # the console has ended
            self.rest(5000)
        os.kill(self.pid, signal.SIGKILL)
        os.waitpid(self.pid, 0)
        os.close(self.fd)
        vterm.vterm_free(self.emulator)

    def screen(self):
        text = ctypes.create_string_buffer(self.rows * self.columns * 4)
        whole = Rect(end_row=self.rows, end_col=self.columns)
        vterm.vterm_screen_get_text(self.cells, text, ctypes.c_size_t(len(text)), whole)
        return text.value.decode()

    def shows(self, pattern):
        return re.search(pattern, self.screen())

    def read(self, ms):
        if select.select([self.fd], [], [], ms / 1000)[0]:
            data = os.read(self.fd, 1 << 16)
            vterm.vterm_input_write(self.emulator, data, ctypes.c_size_t(len(data)))
            self.output += data

    def rest(self, ms):
        end = now_ms() + ms
        while (left := end - now_ms()) > 0:
            self.read(left)

    def read_until(self, what, condition):
        end = now_ms() + PATIENCE_MS
        while not condition():
            assert now_ms() < end, f"timed out waiting for {what}"
            self.read(1000)

    def wait(self, pattern):
        """Returns the milliseconds since the console's start."""
        self.read_until(pattern, lambda: self.shows(pattern))
        return now_ms() - self.begun

    def press(self, keys):
        """Returns the milliseconds until the console has drawn the effect, as its title reports."""
        self.n_keys += len(keys)
        self.output = b""
        title = f"]2;kafops {self.n_keys} ".encode()
        begun = now_ms()
        os.write(self.fd, keys.encode())
        self.read_until(f"the effect of {keys!r}", lambda: title in self.output)
        return now_ms() - begun

    def press_until(self, keys, pattern):
        """Like press, but until the screen matches. The title also waits for work in the background."""
        assert not self.shows(pattern), f"the screen has {pattern} already"
        self.n_keys += len(keys)
        begun = now_ms()
        os.write(self.fd, keys.encode())
        self.wait(pattern)
        return now_ms() - begun

    def slowest_key(self, until, then_ms):
        """Moves the cursor until the screen matches `until`, and for `then_ms` more."""
        slowest = 0
        begun = unmatched_at = now_ms()
        while now_ms() < unmatched_at + then_ms:
            assert now_ms() < begun + PATIENCE_MS, f"timed out waiting for {until}"
            for key in "jk":
                slowest = max(slowest, self.press(key))
                self.rest(25)
            if not self.shows(until):
                unmatched_at = now_ms()
        return slowest

    def peak_mb(self):
        status = Path(f"/proc/{self.pid}/status").read_text()
        return int(re.search(r"VmHWM:\s*(\d+)", status)[1]) * 1024 / 1e6

    def processor_ms(self):
        fields = Path(f"/proc/{self.pid}/stat").read_text().rpartition(")")[2].split()
        user, system = fields[11:13]
        return (int(user) + int(system)) * 1000 / os.sysconf("SC_CLK_TCK")


@contextlib.contextmanager
def both_consoles(*args):
    """Yields a loaded console of each program, by name."""
    with contextlib.ExitStack() as stack:
        consoles = {name: stack.enter_context(Console(program, *args)) for name, program in PROGRAMS.items()}
        for console in consoles.values():
            console.wait(LOADED)
        yield consoles


def first_screen_ms(program, source):
    with Console(program, *source, "--view", "topics") as console:
        return console.wait(TOPIC_ROWS)


def idle_shares(consoles, seconds):
    """Returns one sample of each console: its percentage of a core."""
    begun = now_ms()
    before = {name: console.processor_ms() for name, console in consoles.items()}
    while now_ms() < begun + seconds * 1000:
        for console in consoles.values():
            console.rest(100)
    assert all(console.shows(LOADED) for console in consoles.values()), "a console lost the cluster"
    return {name: [100 * (console.processor_ms() - before[name]) / (now_ms() - begun)]
            for name, console in consoles.items()}
