#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

readonly usual=(kraft movable groups configurable)
preview() { answer_of ".items[0] | $1" configs --topic "$2" --add-config "$3"; }
blockers() { preview '[.findings[].kind]' unread "$1"; }
set_on() { alone configs --topic "$1" --add-config "$2" --operate --execute --expect-count 1 --expect-cluster script >/dev/null 2>&1; }
resets() { alone "$@" 2>&1 | tee "$scratch/answer.log" | sed -n "s/.* kafops reset-offsets --bootstrap-server $address //p"; }

brokers_up eu.orders,unread,audit-totals-changelog,other-totals-changelog
state "${usual[@]}"
is 'a reader misses more than it loses, and one that has caught up is not named' \
    "$(preview '.readers[] | [.group, .lost_at_most < 60, .missed_at_most]' eu.orders retention.ms=335s)" '0 ["billing",true,60]'
is '... and gets a reset' "$(resets configs --topic eu.orders --add-config retention.ms=335s)" \
    "--group billing --topic 'eu\\.orders' --partition 0 --shift-by 0 --operate --execute --expect-partitions 1"
is 'compaction needs no reset' "$(resets configs --topic eu.orders --add-config cleanup.policy=compact)" ''

is 'only a stopped reader gets a reset for new partitions' "$(resets add-partitions --topic eu.orders --total 3)" \
    "--group billing --topic 'eu\\.orders' --partition 1,2 --to-earliest --operate --execute --expect-partitions 2"
ok '... but each reader is named' warns 'can miss records: audit \(running\), billing \(stopped\)'
ok '... and so is a Streams application' warns 'can stop audit \(audit-totals-changelog\)\.'
is 'a topic without readers gets no warning' "$(answer_of .warnings add-partitions --topic unread --total 2)" '0 []'
state "${usual[@]}" forbid-groups
is '... unless the groups are unknown' "$(answer_of '.warnings[] | test("Groups that")' add-partitions --topic unread --total 2)" '0 true'

state "${usual[@]}" no-commits
is 'a reader without a commit can miss the whole log' \
    "$(preview '.readers[] | [.group, .missed_at_most]' eu.orders retention.ms=335s)" '0 ["audit",90]'
alone delete --topic eu.orders --timeout 2 >"$scratch/answer.log" 2>&1
ok '... and a deletion names it' warns 'audit \(reads without a commit\)'

state "${usual[@]}"
is 'nothing blocks the retention of a healthy log' "$(blockers retention.ms=335s)" '0 []'
blockers retention.bytes=500 >/dev/null
ok 'a part of a segment is not promised' warns '1 partition may free nothing'
state "${usual[@]}" future-record
is 'a record from the future keeps all later ones' "$(preview '[.records_removed, .findings[].kind]' unread retention.ms=7)" \
    '0 [10,"future-timestamp"]'
is '... but not from a limit of the size' "$(blockers retention.bytes=500)" '0 []'
for case in undated:no-timestamps dir-move:retention-paused down-2:retention-broker-down; do
    state "${usual[@]}" "${case%:*}"
    is "${case#*:} is named" "$(blockers retention.ms=1h)" "0 [\"${case#*:}\"]"
done
state "${usual[@]}"
set_on unread retention.bytes=10,segment.bytes=100
state "${usual[@]}" undated
is 'a log far past its present limit is named' "$(blockers retention.bytes=5)" '0 ["retention-overdue"]'

removes() { preview '[.records_removed > 0, .bytes_removed]' eu.orders retention.bytes=1GB; }
state "${usual[@]}"
is 'a small local log is within a large limit' "$(removes)" '0 [false,0]'
state "${usual[@]}" remote-dir
is '... but with a remote log dir its size is unknown' "$(removes)" '0 [true,null]'
state "${usual[@]}"
set_on eu.orders redpanda.remote.write=true
is "... and with another vendor's setting" "$(removes)" '0 [true,null]'

console_start --bootstrap-server "$address" --operate --view topics
wait_text eu.orders
keys Down Down +
answer 2
ok 'the console names the readers of new partitions' wait_text '2 groups can miss records'
ok '... and shows the reset' screen_has 'kafops reset-offsets'
done_testing
