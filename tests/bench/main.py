# SPDX-License-Identifier: Apache-2.0
"""main.py PART: measures the figures of part_PART.py, and exits with 1 if one of them fails."""

import importlib
import signal
import sys

from verdict import HEADER

signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # so that consoles and servers are stopped
has_failed = False
print(HEADER, flush=True)
for row in importlib.import_module(f"part_{sys.argv[1]}").figures():
    print(row.text(), flush=True)
    has_failed |= bool(row.failures)
sys.exit(int(has_failed))
