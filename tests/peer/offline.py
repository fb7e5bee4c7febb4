#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""offline.py FOLDER: starts the scripted cluster as in scripted/preset_incident.py."""
import sys
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.append(str(Path(__file__).resolve().parents[1] / "lib"))

from scripted import preset_incident, server, store  # noqa: E402

folder = Path(sys.argv[1])
start = preset_incident.start((folder / "state").read_text().split())
server.Server(store.Store(folder, start, preset_incident.WORDS)).run()
