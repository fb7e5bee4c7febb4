#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# A plan warns of a coordinator with other settings, and real clients suffer what it says. $1 is the version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=groups-lib.sh
. "$(dirname "$0")/groups-lib.sh"

command -v kcat >/dev/null || skip_all 'kcat is not installed'
cd "$scratch" || exit

differences() { batch plan "$@" --json | jq -r '.findings[] | select(.kind == "brokers-differ") | .text'; }
warns() { grep -q -- "$1" warnings.log; }
# The producer asks for a transaction.timeout.ms of a minute.
transact()
{
    echo record | kcat -P -m 60 -b "$KAFOPS_BOOTSTRAP" -t orders -X transactional.id=shop \
        -X transaction.timeout.ms=60000 >producer.log 2>&1
}
is_refused() { ! transact && grep -qi 'timeout is larger than the maximum' producer.log; }
has_offsets() { [ -n "$(kafkas_offsets billing)" ]; }
is_forgotten() { sandbox kafka consumer-groups --list >groups.log && ! grep -q billing groups.log; }

groups_cluster "${1:-4.4.0}" 2 --set '*:offsets.retention.check.interval.ms=1000' \
    --set 2:offsets.retention.minutes=1 --set 2:transaction.max.timeout.ms=1000 \
    --set '*:offsets.topic.num.partitions=1' --set '*:transaction.state.log.num.partitions=1'
must sandbox make <<'END'
orders 1 @1
__consumer_offsets 1 @1 cleanup.policy=compact
__transaction_state 1 @1 cleanup.policy=compact
END
ok 'on broker 1, a transactional producer works' transact
must kcat -b "$KAFOPS_BOOTSTRAP" -G billing -e -X auto.offset.reset=earliest orders
ok '... and a stopped group has its offsets' has_offsets

is 'another topic can move to broker 2 without a warning' "$(differences --topic orders --to 2)" ''
differences --topic '__consumer_offsets,__transaction_state' --to 2 --output-file plan.json >warnings.log
ok 'the plan for the internal topics warns of the offsets' warns 'offsets.retention.minutes=1, .*deletes the offsets'
ok '... and of the transactions' warns 'transaction.max.timeout.ms=1000, .*refuses producers'

must batch reassign --reassignment-json-file plan.json --throttle 10MB --operate --execute --expect-partitions 2
ok 'on broker 2, the producer is refused' is_refused
WAIT=180 PAUSE=5 ok '... and the group loses its offsets' poll is_forgotten
done_testing
