#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

preview() { answer_of ".items[] | $1" rescue --topic "${2:-orders}" "${@:3}"; }
says() { grep -q "$1" <(alone rescue --topic orders "${@:2}" 2>&1); }
readonly choice='[.leader, .action, .error]'

incident
is 'the best replica is not the one that Kafka would elect' \
    "$(preview '[.waiting_for, .leader, .kafka_would_elect, .way, .action, .groups_beyond_end, .open_transactions]')" \
    '0 [[1],3,2,"elect","would-elect",["billing"],0]'
is 'each candidate has its end, epoch and newest record' "$(preview '.candidates[0]')" \
    '0 {"broker":3,"end_offset":200,"last_epoch":2,"newest_record_at":"2023-11-14T22:16:40.000Z"}'
is 'a commit is no proof of a loss, and no proof is not zero' "$(preview .records_lost_at_least)" '0 null'
is 'a partition without a live replica is recreated on the emptiest broker' \
    "$(preview '[.way, .action, .leader, .candidates]' solo)" '0 ["recreate","would-recreate",4,[]]'
is 'the table begins with the way that loses least' "$(alone rescue 2>/dev/null | head -n 1)" \
    'To lose the least, start broker 1 with its data.'
is 'an online partition has no item' "$(answer_of .items rescue --topic pay)" '0 []'
is '--partition narrows the rescue' "$(preview .partition orders --partition 3,0), $(answer_of .items rescue --partition 1)" '0 0, 0 []'
ok '... and needs numbers' says 'needs numbers' --partition 0,x
ok 'without a lower bound, no loss is certain' says 'The partition may lose its newest records'
ok 'a group beyond the end gets both outcomes' says 'auto.offset.reset=latest.*skips new records.*up to 200 records again'

state down-3
is 'an older copy on a stopped broker is listed' "$(preview '[.waiting_for, .stopped_copies]')" '0 [[1],[3]]'
ok '... and comes before a worse replica' says 'Before any rescue, start broker 3 and compare again'
state down-3 unclean
ok '... but after the last leader, if Kafka would elect it' says "Don't start broker 3 yet.* Bring back broker 1"
state stale-1
ok 'with all replicas compared, no loss is announced' says 'compared all replicas, and knows of no loss'

state old-epoch watermark
ok 'with a lower bound, the loss is certain' says 'The partition loses its newest records'
is 'a longer log with an older epoch is worse, and its high watermark bounds the loss' \
    "$(preview '[.leader, .candidates[1].end_offset, .records_lost_at_least]')" '0 [3,300,100]'
state old-epoch watermark compacted
is '... but not in a compacted topic' "$(preview .records_lost_at_least)" '0 null'
state forbid-fetch
is 'without the right to read, kafops does not choose' "$(preview "$choice")" '3 [null,"refused","replica-unread"]'
ok '... and the table names the right' grep -q 'needs READ on the topic' <(alone rescue --topic orders 2>&1)
state forbid-fetch down-3
is '... unless only one replica is alive' "$(preview "$choice")" '0 [2,"would-elect",null]'
state old-epoch no-batch-3
is 'a replica without a known epoch blocks the choice' "$(preview "$choice")" '3 [null,"refused","replica-unread"]'
state silent-3
is 'a replica that does not answer blocks the choice' "$(preview "$choice")" \
    '3 [null,"refused","replica-unread"]'
state unclean
ok 'unclean elections get a warning' grep -q 'unclean.leader.election.enable is true' <(alone rescue 2>&1)

state
for missing in --operate --accept-data-loss --expect-partitions=1; do
    # shellcheck disable=SC2046
    alone rescue --topic orders $(printf '%s\n' --operate --execute --accept-data-loss --expect-partitions=1 |
        grep -vx -- "$missing") >/dev/null 2>&1
    ok "without $missing, the rescue is refused" test $? -ge 2
done
readonly execute=(--operate --execute --accept-data-loss --expect-partitions)
is 'a wrong count is refused' "$(preview .action orders "${execute[@]}" 2)" '3 "refused"'
is 'a recreation needs its option' "$(preview '[.action, .error]' solo "${execute[@]}" 1)" '3 ["refused","no-live-replica"]'
is 'none of these was sent' "$(changes)" ''

incident moving
is 'a move is not replaced' "$(preview '[.action, .error]')" '3 ["refused","reassigning"]'
incident offsets-offline
is 'without the offsets topic, the groups are unknown' "$(preview '[.action, .groups_beyond_end]')" '0 ["would-elect",null]'
is 'a pattern does not select an internal topic' "$(preview .error '__cons.*')" '3 "internal"'
is '... but its name does' "$(preview .action __consumer_offsets)" '0 "would-elect"'

incident many
is '5,000 partitions are compared' "$(answer_of '[.items[] | select(.leader == 3)] | length' rescue)" '0 5001'
is '... with two Fetch requests for each broker' "$(requests fetch)" 4
is '... and the table has a row for each topic' "$(alone rescue 2>/dev/null | grep -c 'would-elect=100$')" 50
state small-answers
is 'batches that find no room are fetched again' \
    "$(answer_of '[.items[].candidates[].last_epoch] | unique' rescue --topic t7)" '0 [2]'

incident
console_start --bootstrap-server "$address" --view overview --record "$scratch/rescue.trace"
ok 'the overview names the rescue after the start' wait_text 'If it is lost for good, press Enter'
keys : rescue Enter
ok 'the list has both ways' wait_text -E 'orders +1 +1 +elect'
keys Enter
ok "a partition's page has the price" wait_text -E 'may lose its newest records: all after'
ok '... and each log' screen_has -E "ends at 100, .*epoch 2: Kafka's choice"
keys X Enter
ok 'a read-only console sends nothing' message_has read-only
keys : quit Enter
ended_with 0
ok 'a trace has no record' python3 -c 'import base64, json, sys
bodies = [base64.b64decode(line["body64"]) for line in map(json.loads, open(sys.argv[1]))
          if line.get("what") == "last batches"]
sys.exit(not bodies or any(b"customer" in body for body in bodies))' "$scratch/rescue.trace"
console_start replay "$scratch/rescue.trace" --speed 0
keys : rescue Enter
ok '... and its replay has the choice' wait_text -E 'orders +1 +1 +elect'
done_testing
