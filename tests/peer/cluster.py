#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""cluster.py FOLDER [TOPICS]: starts the scripted cluster. scripted/store.py describes the folder.

With TOPICS, the cluster begins as in scripted/preset_healthy.py. TOPICS is a list with commas, or the number
of topics t0, t1, ... Without TOPICS, the cluster has only what FOLDER/data says.
"""
import sys
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.append(str(Path(__file__).resolve().parents[1] / "lib"))

from scripted import preset_healthy, server, state, store, words  # noqa: E402

folder = Path(sys.argv[1])
if len(sys.argv) == 2:
    start, vocabulary = state.Cluster(), words.Words({})
else:
    topics = sys.argv[2]
    names = [f"t{number}" for number in range(int(topics))] if topics.isdigit() else topics.split(",")
    start, vocabulary = preset_healthy.start(names), preset_healthy.WORDS
server.Server(store.Store(folder, start, vocabulary)).run()
