#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Tests the judge of truth-layouts without kafops.

here=$(dirname "$0")
LD_PRELOAD='' PYTHONPATH=$here/.. exec python3 -B "$here/selftest.py"
