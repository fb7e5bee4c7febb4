#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_up 3
state kraft no-ticks throttled
console_start --bootstrap-server "$address" --view overview
ok 'the overview shows the throttle' wait_text -E 'Throttles +1'
state kraft no-ticks
ok '... and its removal, although the topic is neither on view nor moving' wait_text -E 'Throttles +0'
done_testing
