#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_up t0,t1,_tmp,__remote_log_metadata,__share_group_state
state kraft tiered
is 'a pattern spares the index of the remote data' \
    "$(answer_of '[.items[] | select(.action == "would-delete").topic]' delete --topic '_.*')" '5 ["_tmp"]'
is 'excluded topics are no failure' \
    "$(answer_of '[.items[].topic]' delete --topic '.*' --exclude-internal --exclude-topic 't0,_t.*')" '0 ["t1"]'
answer_of . delete --topic t1 --exclude-topic t0,tl >/dev/null
ok 'a mistyped exclusion gets a warning' warns 'matches no topic'
is 'if all topics are excluded, none matches' "$(answer_of .items delete --topic t1 --exclude-topic t1)" '1 []'
remote='[.items[] | select(.findings | tostring | test("remote data is deleted too")).topic]'
is 'deleting a tiered topic warns of its remote data' "$(answer_of "$remote" delete --topic 't.')" '0 ["t0"]'
is 'only its size is marked as local' "$(alone topics 2>&1 | awk '/KiB local/ { print $1 }')" t0
is '... and is still a number in JSON' "$(answer_of '.items[].size_bytes' topics --topic t0)" '0 2000'
console_start --bootstrap-server "$address" --view topics
ok '... and the console marks it, too' wait_text -E 't0 .* KiB local'
answer ":write $scratch/topics.csv"
ok '... but writes a number to a file' poll grep -qs '^t0,.*,2000,' "$scratch/topics.csv"
state kraft tiered forbid-t1
is 'a topic whose config is unknown may be tiered' "$(answer_of "$remote" delete --topic t1)" '0 ["t1"]'
done_testing
