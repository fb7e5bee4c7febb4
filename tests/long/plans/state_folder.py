# SPDX-License-Identifier: Apache-2.0
"""State folders for the program under test."""

import os
from pathlib import Path


def lasting_state(folder):
    """Lets this XDG_STATE_HOME count as lasting, so that `status` reads topic configs. Returns its path."""
    first_use = Path(folder) / "kafops/first-use"
    first_use.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    first_use.touch()
    os.utime(first_use, (0, 0))
    return str(folder)
