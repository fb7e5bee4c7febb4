#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The candidates for a clean-up: by the date of the newest record, and by the groups.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

readonly day=86400
rows() { screen | sed -nE '/^  TOPIC/,/^$/s/^[ >*+] ([a-z_][^ ]*) .*/\1/p' | xargs; }
rows_are() { [ "$(rows)" = "$1" ]; }
wait_rows() { poll rows_are "$1" || { screen | diag; return 1; }; }
old_topics() { answer_of '[.items[].topic] | join(" ")' topics --older-than 90d "$@"; }

brokers_with "def aged(days): {partitions: {\"0\": {idle_seconds: (days * $day)}}};"'{
    kraft: true,
    brokers: {"1": {}, "2": {}},
    topics: {
        __consumer_offsets: aged(400), ancient: aged(900), backdated: aged(400), emptied: {partitions: {"0": {start: 100}}},
        fresh: aged(1), old: (aged(200) + {configs: {"cleanup.policy": "delete", "sasl.jaas.config": "x password=\"hunter2\";"}}),
        read: aged(400), "shop-KSTREAM-AGGREGATE-STATE-STORE-0000000003-changelog": aged(400),
        "schema-changes.inventory": aged(400), undated: {partitions: {"0": {dated: []}}},
        ddl: (aged(400) + {configs: {"retention.ms": "9223372036854775807", "retention.bytes": "-1"}})
    },
    groups: {billing: {offsets: {read: {"0": 100}}}}
}'

is 'old topics are neither empty nor undated, nor the state of a program' "$(old_topics)" '5 "ancient backdated old read"'
ok '... and a warning counts those without a date' warns 'left out 1 topic whose newest record'
alone topics --older-than 90 >"$scratch/answer.log" 2>&1
ok 'an age without a unit is refused' grep -q 'needs a unit, for example 90d' "$scratch/answer.log"
inject '{request: "configs", fail: 29}'
is "without its config, a topic with one partition may be a program's state" "$(old_topics --topic ddl)" '5 ""'
no_faults
is 'a group with offsets excludes its topic' "$(old_topics --without-groups --topic 'old,read,fresh')" '0 "old"'
is 'a script gets the date and the groups' \
    "$(answer_of '.items[] | [(now - (.newest_record_at | sub("\\....Z"; "Z") | fromdate)) / 86400 / 10 | round], .groups' \
        topics --older-than 1d --topic read | xargs)" '0 [40] 1'
forget_requests
is 'without these options, both are unknown' "$(answer_of '.items[] | [.newest_record_at, .groups]' topics --topic read)" \
    '0 [null,null]'
is '... and not queried' "$(requests search) $(requests groups)" '0 0'
is "Debezium's schema history names its owner, by its name or its config" \
    "$(answer_of '[.items[].findings[] | select(.kind == "program-state").text[:8]]' \
        delete --topic 'ddl,schema.*,ancient' --timeout 3s | cut -c3-)" '["Debezium","Debezium"]'

printf '[profile k]\nmany-percent = 100\n' >"$scratch/config"
forget_requests
console_start --bootstrap-server "$address" --config "$scratch/config" --cluster k --operate
wait_text undated && poll has_requests commits 1
is 'the list searches for no date until one is wanted' "$(requests search)" 0
choose old && keys Enter
ok 'the menu leads to the old topics without a group' wait_rows 'ancient backdated old'
ok '... with their dates' screen_has -E 'old .* 20[0-2]d ago +0'
ok '... and the limits of that answer' screen_has "Readers without a group don't show"
ok 'a topic without a date counts as unknown' wait_text '3 of 11 topics, 1 unknown'
given '{topics: {backdated: {partitions: {"0": {end: 200, size: 9000}}}}}'
ok 'a topic that grows is not old, whatever its records say' wait_rows 'ancient old'
keys '/newest>90' Enter
ok 'an age needs a unit' screen_has 'for example newest>90d'
keys '/newest>90d' Enter ':sort newest' Enter
ok 'the oldest topic sorts first' wait_rows 'ancient read old'

keys '/no-group newest>90d' Enter A D
ok "the confirmation says that a date is the record's own" wait_text "the record's own date"
wait_appraised && answer 2
wait_text -E 'old +done '
ok 'view 4 says when the disk space is free' screen_has -E 'old +done .*disk space free in'
is 'the journal keeps what is needed to create a topic again, without secrets' \
    "$(journal '.items[] | select(.phase == "intent").items[] | select(.topic == "old") |
        [.partitions, .replication_factor, .overrides] | tojson')" \
    '[1,1,{"cleanup.policy":"delete","sasl.jaas.config":"(hidden)"}]'
given '{topics: {old: null}}' && alone topics >/dev/null
given '{topics: {old: {partitions: {"0": {}}}}}'
ok 'view 4 shows that a deleted topic is back' wait_text -E 'old +recreated '
terminals_stop
delete ddl --expect-cluster script >/dev/null
is 'the deletion of a script has the overrides too' \
    "$(journal '.items[] | select(.phase == "intent").items[] | select(.topic == "ddl").overrides["retention.bytes"]')" -1

inject '{request: "commits", fail: 30}'
is 'if a group is unreadable, no topic is without a group' "$(old_topics --without-groups --topic read)" '5 ""'
no_faults && inject '{request: "search", subject: "read", fail: 29}'
is 'a refused search makes no topic old' "$(old_topics --topic read)" '5 ""'
done_testing
