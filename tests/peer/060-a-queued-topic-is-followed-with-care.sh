#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_up 30
is 'a deletion is requested' "$(delete t1)" '0 "requested"'

console_start --bootstrap-server "$address" --view deletions
wait_text -E '^> t1 '
forget_requests
poll has_requests metadata 3
poll has_requests configs 1
is 'a read-only console sends no request that validates a change' "$(requests validate)" 0
console_start --bootstrap-server "$address" --operate
ok '... and a console with --operate does' poll has_requests 'validate t1' 1
terminals_stop

is '--wait follows a deletion that kafops requested' "$(delete t1 --wait --for 1)" '4 "already-queued"'
state deleted
is '... also if it has ended since' "$(delete t1 --wait)" '0 "already-queued"'
is "--wait can't confirm the deletion of a topic whose brokers are unknown" "$(delete t1 --wait)" '5 '
ok '... and says so' warns "Can't confirm that t1 is deleted"
is 'without --wait, no topic matches' "$(delete t1)" '1 '
is "--wait can't confirm a list with an unlisted topic" "$(delete 't(2|x),t1' --wait)" '5 "requested"'
ok '... and names only that topic' warns "Can't confirm that t1 is deleted"
state healthy
delete t3 >/dev/null
state deleted
is '... nor can kafops wait' "$(answer_of .complete wait --until deleted --topic t3,t1 | cut -c1)" 5
ok '... which names it too' warns ' t1: '
done_testing
