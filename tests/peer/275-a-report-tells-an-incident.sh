#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

cd "$scratch" || exit
harness_env+=(TZ=JST-9)
folder=$XDG_STATE_HOME/kafops released=$top_srcdir/tests/released
report() { alone report "$@" >report.log 2>report.err; }
has() { grep -qE -- "$1" report.log; }
# lines KIND FILTER ARG...
lines() { answer_of "[.items[] | select(.kind == \"$1\") | $2]" report "${@:3}"; }

# ---- a follower lags, and a setting changes ----

brokers_up 3
first_address=$address
mkdir -p "$folder/events"
tr ' ' '\t' >"$folder/events/scripted.events" <<END
kafops-events 1
counts 1700000000000 0 0 0 0
event isr-shrunk 1700000010000 0 1 0 2 -1 2 2 0 0 0
row isr-shrunk 1700000010000 t0 0 -2 -2 1,2 1
row isr-shrunk 1700000010000 t1 0 -2 -2 1,2 1
counts 1700000010000 0 0 1 2
counts 1700000070000 0 0 0 0
$(for i in {100..199}; do echo "event topic-created 1700000${i}000 0 $i 0 -1 -1 1 0 0 0 0 new-$i"; done)
event broker-down 1700000200000 0 2 0 2 -1 0 0 0 0 0
until 1700000300000
END
report --until 1700000300000
ok 'only the topic with min ISR 2 was hurt' has 'Who was hurt.* 1 topic \(t1\)'
ok '... for a minute' has 'Under min ISR.* for 1m'
ok 'minor events give way' has 'Left out.* 84 minor events.*`kafops events '
ok '... but a later failure does not' has 'Down: broker 2'
printf '%s\n' 'event isr-shrunk 1700000211000 0 3 0 2 -1 1 1 0 1 0' 'until 1700000300000' |
    tr ' ' '\t' >>"$folder/events/scripted.events"
report --since 1700000080000 --until 1700000300000
ok 'a broker that is fenced after its death is one failure' \
    has 'What broke:.. Broker 2 went down at 22:16:40, which took partitions offline\.$'
sed -i 's/^counts.1700000070000.*/counts\t1700000070000\t0\t1\t1\t0/' "$folder/events/scripted.events"
report --since 1700000080000 --until 1700000300000
ok 'a later failure is not the cause of an outage' has 'What broke.* began earlier.* Broker 2 went down'
for id in 4 5 6; do
    printf '%s\n' "event broker-down 1700000${id}00000 0 1$id 0 $id -1 0 0 0 0 0" \
        "event broker-up 1700000${id}30000 0 2$id 0 $id -1 0 0 0 0 0" "until 1700000${id}90000"
done | tr ' ' '\t' >>"$folder/events/scripted.events"
report --since 1700000390000 --until 1700000690000
ok 'a rolling restart is one sentence' has 'What broke[^B]* Brokers 4, 5.* 6 restarted one at a time between 22:20:00 and 22:23:50\.$'
state movable configurable
for value in 2 1; do
    alone configs --topic t1 --add-config "min.insync.replicas=$value" --operate --execute --expect-count 1 >configs.log 2>&1
done
ok "a change's event has its old and new value" grep -q 'kafops-change.*min.insync.replicas (2 to 1)' <(alone events)

mkdir -p "$folder/runs/scripted"
jq '.cluster_id = "scripted" | (.. | numbers | select(. > 1.7e12)) -= 98367000000' \
    "$released/runs/version-5.json" >"$folder/runs/scripted/$(jq -r .id "$released/runs/version-5.json").json"
report --since 1700000390000 --until 1700000690000
ok "a run's note ends with one full stop" has 'The throttle is now 1.0 MiB/s\.$'

# ---- kafops starts during the outage ----

incident old-epoch watermark
report
ok 'without a history, an outage has no length' has 'orders had 1 partition offline for an unknown time'
ok '... and no loss is denied' has 'What was lost.* Unknown, because nothing was recorded'
console_start 100x50 --bootstrap-server "$address"
poll grep -qs '^until' "$folder/events/scripted.events"
alone rescue --operate --execute --accept-data-loss --recreate-empty --expect-partitions 2 >rescue.log 2>&1
answer ':incident-report noon'
ok 'the console refuses what is no time' screen_has 'Name a time in the past'
answer ':incident-report 1h'
ok 'the console shows the report' wait_text -E 'What was lost +1 partition lost all records'
answer ":write $scratch/saved.md"
ok '... and saves it as Markdown' grep -q '^- \*\*What was lost:\*\* 1 partition' saved.md
poll grep -q '^event.data-lost' "$folder/events/scripted.events"
answer :quit
ended_with 0
is "a rescue is one event, with its replicas, and its steps are no moves" \
    "$(answer_of '[.items[] | select((.event | test("kafops|move")) and .from == null) | .text | sub(", by .*"; "")]' events)" \
    '0 ["rescue 2 partitions: orders:0, solo:0 (replicas 1,2,3 to 3,2,1; 1 to 4)"]'
is '... and --partitions has each value' \
    "$(answer_of '[.items[] | select(.cause == "kafops-change") | .before, .after]' events --partitions --topic solo)" '0 ["1","4"]'
report
diag <report.log
is 'the rescue is the only line of the timeline' "$(grep -c '^- \*\*[0-9]' report.log)" 1
ok '... with the user and the values' has 'Change by [^ ]+: rescue 2 partitions \(orders:0 leader from none to 3; solo:0 recreated'
ok 'the summary has the topics and the group' has 'Who was hurt.* 2 topics .* 1 group \(billing\)'
ok 'the open duty has its command' has 'Duty:.* billing would skip .*`kafops reset-offsets .*--to-offset 200'
is 'the loss is a number' "$(lines unclean-election '.partitions, .records_lost_at_least')" '0 [1,100]'

cp "$folder/journal" whole
jq -c 'select(.phase == "intent")' whole >"$folder/journal"
report
ok 'a change without an outcome is open' has 'The outcome of rescue at .* is unknown'
jq -c '.v = 2 | del(.items[] | .end_offset, .commits)' whole >"$folder/journal"
report
ok "an earlier release's rescue has its price in words" has 'kafops warned.*at least 100 records'
jq -c '.user.login = "<b>[a](http://x)*_\n#\u001b"' whole >"$folder/journal"
report
ok 'a name stays text' grep -qF 'Change by \<b\>\[a\](http\://x)\*\_^J\#^\[: rescue' report.log
jq -c 'select(.phase == "outcome").items[].outcome = "refused"' whole >"$folder/journal"
rm -r "$folder/events"
report
ok 'a refused change is marked' has 'rescue 2 partitions .* Refused\.$'
ok '... and is no loss' has 'What was lost.* Unknown'
ok 'the journal alone shows an outage' has 'How long.* offline for an unknown time'
ok '... and its broker' has 'What broke.* broker 1'

# ---- the files of earlier releases, while the cluster is down ----

address=$first_address
state dead
id=$(jq -rs first.cluster_id "$released/journal")
printf '[profile prod]\ncluster-id = %s\n' "$id" >config
down=(--config config --cluster prod --timeout 100ms)
night=("${down[@]}" --since 2024-04-01T06:08:20Z --until 2024-04-01T06:09:30Z)
history=$folder/events/$id.events
mkdir "$folder/events"
# 1,000 days earlier, so that no clock takes them for the future.
sed s/1798351/1711951/g "$released/events-1/incident.events" >"$history"
cat "$released/journal" "$released/78d5035/journal" whole | sed s/2026-12-24/2024-03-29/ >"$folder/journal"
report --timeout 100ms
ok 'without a profile, the report says what it needs' grep -q 'profile with its cluster-id' report.err
is 'an outage has its peak and its length' "$(lines offline '.partitions, .duration_ms, .at_least' "${night[@]}")" '5 [2,6800,false]'
is '... and its topic' "$(lines topic-offline '.name, .partitions' "${night[@]}")" '5 ["single",2]'
is '--until cuts it' "$(lines offline .duration_ms "${down[@]}" --until 2024-04-01T06:08:35Z)" '5 [1868]'
report "${night[@]}"
diag <report.log
ok 'times are in UTC' has 'What broke.* Broker 3 went down at 06:08:33'
ok 'a run has its user and its replicas' has 'Change by oncall: move 2 partitions .*short:0 from . to .'
ok 'the present state is unknown' has 'Cluster:.* UNKNOWN'
report "${down[@]}" --since 2024-04-01T07:00:00Z --until 2024-04-01T08:00:00Z
is 'a time after the history is unknown, not quiet' "$(grep -c 'Unknown, because nothing was recorded' report.log)" 6
report "${down[@]}" --since 2024-04-01T06:08:20Z --until 2024-04-01T06:08:30Z
ok 'a recorded time without a failure is quiet' has 'What broke.* kafops recorded no failure\.$'
is "only this cluster's commands are changes" "$(lines kafops-change .journal_id "${down[@]}" --since 2020-01-01)" \
    "5 $(jq -cs --arg id "$id" 'map(select(.cluster_id == $id and .phase == "intent" and .run == null).id)' "$folder/journal")"
is 'events --until leaves out later events' \
    "$(answer_of '[.items[].event]' --until 2024-04-01T06:08:35Z events "${down[@]}" --since 2024-04-01T06:08:20Z)" '5 ["broker-down"]'

printf '%s\n' 'event gap 1711951717000 1711951715000 999 0 -1 -1 0 0 0 0 0' 'counts 1711951715000 0 -1 -1 -1' \
    'counts 1711951717000 0 2 2 7' rubbish 'until 1711951770726' | tr ' ' '\t' >>"$history"
echo '{"v":2,"id' >>"$folder/journal"
is 'a gap makes the length a minimum' "$(lines offline '.duration_ms, .at_least' "${night[@]}")" '5 [4800,true]'
report "${night[@]}"
ok '... and is listed' has 'Gap:.* 06:08:35 to 06:08:37'
ok 'a damaged line of the history is reported' has 'History:.* Some events are lost'
ok '... and one of the journal' has "Journal:.* can't read 1 line"

for arguments in 'report --until healthy' 'report --since 1h --until 2h' 'report --since 2999-01-01' \
    'events --until 1h --watch' 'wait --until 1h'; do
    # shellcheck disable=SC2086  # several words
    is "'$arguments' is wrong usage" "$(answer_of . $arguments)" '2 '
done
done_testing
