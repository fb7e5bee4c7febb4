#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""production.py FOLDER: starts the scripted cluster as in scripted/preset_production.py."""
import sys
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.append(str(Path(__file__).resolve().parents[1] / "lib"))

from scripted import preset_production, server, store, words  # noqa: E402

server.Server(store.Store(Path(sys.argv[1]), preset_production.start(), words.Words({}))).run()
