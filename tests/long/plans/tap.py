# SPDX-License-Identifier: Apache-2.0
"""Prints test results as TAP, and waits for conditions."""

import contextlib
import time

results = []


def note(text):
    for line in str(text).splitlines():
        print("#", line, flush=True)


def figure(text):
    """Prints a line that the suite's result file keeps."""
    print(text, flush=True)


@contextlib.contextmanager
def claim(text):
    """One test, which fails if an assertion in its block fails."""
    try:
        yield
        results.append(True)
        print(f"ok {len(results)} - {text}", flush=True)
    except AssertionError as failure:
        results.append(False)
        print(f"not ok {len(results)} - {text}")
        note(repr(failure)[:3000])


def skip(text, reason):
    results.append(True)
    print(f"ok {len(results)} - {text} # SKIP {reason}")


def equal(got, expected):
    assert got == expected, f"got {got}, expected {expected}"


def happens(condition, seconds):
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(0.1)
    return True


def wait(what, condition):
    assert happens(condition, 90), f"timed out waiting for {what}"
