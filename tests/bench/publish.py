# SPDX-License-Identifier: Apache-2.0
"""publish.py RESULTS PAGE...: replaces each row in the pages' tables of figures by the measured row."""

import sys
from pathlib import Path

from verdict import HEADER


def name_of(row):
    return row.split("|")[1].strip()


def refresh(page, rows):
    is_in_table = False
    for line in page.read_text().splitlines():
        if not line.startswith("|"):
            is_in_table = False
        elif line == HEADER:
            is_in_table = True
        elif is_in_table and not line.startswith("|-"):
            if name_of(line) not in rows:
                sys.exit(f"{page}: the results have no figure named {name_of(line)}")
            line = rows[name_of(line)]
        yield line + "\n"


results, *pages = map(Path, sys.argv[1:])
if "result:  passed" not in results.read_text():
    sys.exit(f"{results}: the benchmark didn't pass. No page was changed.")
measured = {name_of(line): line for line in results.read_text().splitlines() if line.startswith("|")}
for path in pages:
    path.write_text("".join(refresh(path, measured)))
