#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_up t0,t1,__remote_log_metadata
reset() { alone reset-offsets --group billing --topic t0 --by-duration 1h >"$scratch/answer.log" 2>&1; }

state kraft tiered groups all-stopped
ok 'a search by time works with tiered storage' reset
state kraft tiered groups all-stopped search-lost
ok '... also if its connection fails' reset
state kraft tiered groups all-stopped search-hangs
reset
is 'a reset without its search is refused' $? 3
ok '... and names remote storage' warns 'search takes too long, perhaps in remote storage'

forget_requests
console_start --bootstrap-server "$address" --view groups
poll has_requests search 1
ok 'a console goes on with its rounds' poll has_requests commits $(($(requests commits) + 3))
is '... and sends no broker a second search' "$(grep ' search' "$scratch/requests" | sort | uniq -d | wc -l)" 0
ok '... and knows the lag' wait_text -E 'billing .* [0-9]+ +\? '
state kraft tiered groups all-stopped
ok 'the age of the lag comes with the answer' wait_text -E 'billing .* [0-9]+ +[<~]?[0-9]+[sm]'
done_testing
