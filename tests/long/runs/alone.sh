#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# alone.sh VERSION [SCENARIO...]: like run.sh, but kafops doesn't get ZooKeeper's address.

if [ $# = 1 ] && [ "$1" = 2.4.1 ]; then
    set -- "$1" hidden-rate
elif [ $# = 1 ]; then
    set -- "$1" normal cancel-all source-changes topic-is-recreated
fi
ALONE=yes exec "$(dirname "$0")/run.sh" "$@"
