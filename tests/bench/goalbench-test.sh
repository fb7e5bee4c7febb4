#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Runs a sample of goalbench's random clusters. make bench runs them all.

set -u
claim='plans keep the rules in random clusters, and move almost the least'
echo 1..1
if "${top_builddir:-.}/tests/bench/goalbench" 75 15 >&2; then
    echo "ok 1 - $claim"
else
    echo "not ok 1 - $claim"
fi
