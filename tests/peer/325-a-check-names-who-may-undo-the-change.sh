#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

owners() { answer_of '[.items[] | select(.name == "managed_by").value]' info | cut -c3-; }
says() { grep -q "$1" <(alone "${@:2}" 2>&1); }

brokers_up orders,strimzi.cruisecontrol.metrics,__amazon_msk_canary
state kraft movable groups configurable managed
is 'info names each owner' "$(owners)" "[\"Strimzi\",\"Cruise Control\",\"Confluent's balancer\",\"Amazon MSK\"]"
is 'a plan has a warning for each' "$(answer_of '[.findings[] | select(.kind == "owner")] | length' plan --drain 2)" '0 4'
ok 'a deletion has the way out' says 'delete the KafkaTopic instead' delete --topic orders
ok '... and so has a config' says 'strimzi.io/managed=false' configs --topic orders --add-config note=x
ok '... with the end of the annotation' says 'Remove the annotation when' configs --topic orders --add-config note=x
ok 'new partitions name their field' says spec.partitions add-partitions --topic orders --total 9
answer_of . plan --topic orders --replication-factor 1 >/dev/null
ok '... and so does another factor' warns spec.replicas
answer_of . plan --drain 2 >/dev/null
ok '... but not a plain move' eval '! warns spec.replicas && warns "Remove the annotation after the run"'
state kraft movable groups configurable managed forbid-settings
is 'a trace that the login may not read gives no claim' "$(owners)" '["Cruise Control","Amazon MSK"]'
done_testing
