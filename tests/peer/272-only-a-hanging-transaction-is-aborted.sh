#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

readonly named=(transactions --abort --topic pay --partition 0 --start-offset 101)
listed() { answer_of ".items[] | $1" transactions --topic pay "${@:2}"; }
abort() { answer_of '.items[].action' "${named[@]}" --operate --execute --accept-data-loss "$@"; }

# is_kept WORD STATE REASON: the transaction has this state and reason, and isn't aborted.
is_kept()
{
    state "$1"
    is "$1: it is $2" "$(listed .state)" "0 \"$2\""
    ok '... and says why' warns "$3"
    is '... and is not aborted' "$(abort --older-than 0s); $(changes)" '3 "refused"; '
}

incident
is 'a transaction that no coordinator knows is hanging' \
    "$(listed '[.producer_id, .producer_epoch, .start_offset, .records_held, .transactional_id, .state]')" \
    '0 [77,4,101,15,null,"hanging"]'
is '... but not before --older-than' "$(listed .state --older-than 2h)" '0 "unknown"'
is 'offline partitions make the list incomplete' "$(answer_of '.items | length' transactions)" '5 1'
state busy forbid-producers
is 'new records are not an open transaction' "$(answer_of .items transactions --topic logs)" '0 []'
state listed
is 'it also hangs if its coordinator has another transaction' "$(listed '[.transactional_id, .state]')" \
    '0 ["pay-1","hanging"]'
state no-state-topic
is '... and if the cluster has no coordinator at all' "$(listed .state)" '0 "hanging"'

is_kept listed-here open 'a timeout of 1m'
ok '... and its timeout has ended' warns 'ended .* ago'
state listed-here starts-2100
is 'the timeout counts from the start' "$(listed .times_out_at)" '0 "2100-01-01T00:01:00.000Z"'
ok 'the table has the owner and the time left' grep -Eq ' pay-1 +open +it times out in ' <(alone transactions --topic pay)
state listed-here no-start
is 'without a start, that time is unknown' "$(listed .times_out_at)" '0 null'
is_kept coordinator-down unknown 'a coordinator is down'
is_kept loading unknown 'down or loading'
is_kept hidden-id unknown 'may not describe all transactional ids'
is_kept forbid-acls unknown 'DESCRIBE on the cluster'
is_kept forbid-producers unknown 'READ on the topic'
is_kept kafka-2.8 unknown 'DescribeTransactions'
is_kept young unknown "isn't 15m old"

state
is 'without --execute, an abort is a preview' "$(answer_of '.items[].action' "${named[@]}")" '0 "would-abort"'
alone "${named[@]}" --operate --execute >/dev/null 2>&1
is 'without --accept-data-loss, it is refused' $? 2
is 'another start offset names no transaction' "$(abort --start-offset 5000000000)" '1 '
is 'none of these was sent' "$(changes)" ''
is "an abort has the producer's id and epochs" "$(abort); $(changes)" '0 "aborted"; marker 77 4 9 False'
is '... and is in the journal' "$(journal '[.items[].command] | unique | join(" ")')" abort-transaction

incident ends-meanwhile
is 'a transaction that ends during the survey is not listed' "$(answer_of .items transactions --topic pay)" '0 []'
done_testing
