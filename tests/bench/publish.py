# SPDX-License-Identifier: Apache-2.0
"""publish.py RESULTS PAGE...: copies the measured rows and the processor to the pages.

The comparison with the last release is a test, so the pages don't get it.
"""

import re
import sys
from pathlib import Path

from verdict import WORSE_THAN_RELEASE

# The tables of figures, and the number of their columns.
TABLES = {"| What | kafops |": 2, "| What | kafops | Comparison |": 3}
PROCESSOR = "Processor: "


def cells_of(row):
    return [cell.strip() for cell in row.split("|")[1:-1]]


def read_rows(text):
    rows = {}
    for line in re.findall(r"(?m)^\|.*", text):
        name, value, _, notes = cells_of(line)
        kept = [note for note in notes.split("; ") if WORSE_THAN_RELEASE not in note]
        rows[name] = [name, value, "; ".join(kept)]
    return rows


def read_processor(text):
    head = dict(re.findall(r"(?m)^(cpu|cores): +(.+)", text))
    return f"{PROCESSOR}{head.get('cpu', 'model not recorded')}, {head['cores']} cores."


def refresh(page, rows, processor):
    columns = 0
    for line in page.read_text().splitlines():
        if line.startswith(PROCESSOR):
            line = processor
        elif not line.startswith("|"):
            columns = 0
        elif line in TABLES:
            columns = TABLES[line]
        elif columns and not line.startswith("|-"):
            name = cells_of(line)[0]
            if name not in rows:
                sys.exit(f"{page}: the results have no figure named {name}")
            line = f"| {' | '.join(rows[name][:columns])} |"
        yield line + "\n"


results, *pages = map(Path, sys.argv[1:])
recorded = results.read_text()
if "result:  passed" not in recorded:
    sys.exit(f"{results}: the benchmark didn't pass. No page was changed.")
for path in pages:
    path.write_text("".join(refresh(path, read_rows(recorded), read_processor(recorded))))
