#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_up 30
is 'a deletion reads one config as a probe, and its own for the journal' "$(delete t29) $(topics_read)" '0 "requested" t0 t29'
state forbid-configs
is 'a login that may read no config can still delete' "$(delete t28)" '0 "requested"'

state forbid-t0 zookeeper-down
forget_requests
is 'a refused config does not hide that ZooKeeper is down' "$(delete t1) $(requests delete)" '3 "refused" 0'
ok '... and a warning says so' warns 'ZooKeeper may be down'
done_testing
