#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# A broker answers one request at a time, so the searches for the groups' ages can outlast the command.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_with "$(<"$top_srcdir/tests/peer/share-groups.jq")"
inject '{broker: 1, delay: 1.5}'
is 'a coordinator that needs 1.5 s for each answer still gives the lags' \
    "$(answer_of '[.items[].lag]' groups | cut -d' ' -f2-)" '[0,60,60,60]'
done_testing
