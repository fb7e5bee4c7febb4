#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The options and keys for a timetable, for giving way and for a balance by traffic.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
cd "$scratch" || exit

echo '{"goal":"drain 2","partitions":[{"topic":"t0","partition":0,"replicas":[1,3]}]}' >plan.json
check() { answer_of '[.findings[].kind | select(test("group|lag|hours|driver"))]' reassign --reassignment-json-file plan.json --throttle 1MB "$@"; }
refuses() { alone reassign --reassignment-json-file plan.json "${@:2}" >usage.log 2>&1; [ $? = 2 ] && grep -q -- "$1" usage.log; }
steer() { answer_of '.runs[0] | [.timetable, .give_way]' reassign --control drain-2 --operate --execute "$@"; }
after() { keys "${@:3}" && ok "$1" wait_text -E "$2"; } # CLAIM TEXT KEY...

brokers_up 2
state kraft movable groups
ok 'a timetable needs a throttle' refuses 'needs --throttle' --timetable Sat=1MB
ok 'giving way too' refuses 'needs --throttle' --give-way billing=1m --within 1h
ok 'both need a driver' refuses "doesn't work with --no-wait" --give-way billing=1m --throttle 1MB --no-wait
ok 'a wrong part of a timetable is quoted' refuses "can't read \"22-06=2MB\"" --throttle 1MB --timetable Sat=1MB,22-06=2MB
ok 'a full-width colon is named once' refuses '06:00. The text has a full-width colon (U+FF1A)$' --throttle 1MB --timetable 22：00-06:00=2MB
ok 'commas alone are no groups' refuses 'write the groups' --throttle 1MB --give-way ,=1m
ok 'groups share one time' refuses 'share one time' --throttle 1MB --give-way billing=1m,audit=2m

is 'the check says what a kill leaves' "$(check --timetable Sat=2MB)" '0 ["needs-driver"]'
is '... and names hours that never count' "$(check --timetable 'Sat-Sun=2MB,Sat 10:00-12:00=1MB')" '0 ["hours-unused","needs-driver"]'
is '... a group that is behind already' "$(check --give-way 'billing,audit=10s')" '0 ["group-behind","needs-driver"]'
ok '... by its name' warns 'Group billing is [0-9ms]+ behind already'
is '... but not a group within its limit' "$(check --give-way billing=1d)" '0 ["needs-driver"]'
is '... and a pattern without a group' "$(check --give-way 'nosuch.*=1m')" '0 ["no-group","needs-driver"]'
check --give-way billing=1000 >/dev/null
ok '... and how it reads a bare number' warns 'not a number of records: 1000 means 16m'
is 'a sample can be too short' "$(answer_of '[.findings[].kind]' plan --rebalance --by traffic --sample 1s | grep -o '^3\|sample-too-short' | xargs)" \
    '3 sample-too-short'

console_start 80x24 --operate --bootstrap-server "$address"
wait_text t1
keys 7
choose_goal traffic
ok 'a balance by traffic measures first' wait_text 'Measuring the traffic for another'
after '... and says how to plan at once' 'Press Enter to plan now' Enter
answer ":plan $scratch/plan.json"
wait_text '1 partition changes'
after 'a timetable needs a throttle in the form, too' 'needs a rate as the throttle' c :set-timetable Enter Sat
after 'a wrong timetable gets an example' 'write each part as' Up 1MB
after 'a timetable gives a time, however small the copy is' 'Time +[0-9]+s to' Down 00:00-24:00=2MB
after 'the page names the group that is behind' 'Group billing is' Down billing=10s
after 'without a rate, Enter leads to the timetable' '> Timetable' Up Up none Enter
keys Up 1MB
keys Enter 1 && wait_text -E 'Confirm +\[1'
keys F5 && wait_gone Confirm
after 'a typed confirmation is gone after another view' 'Confirm +\[ ' 7
confirm_run
ok "the run's page says why the throttle is what it is" wait_text -E 'TIMETABLE +2 MB/s for 00:00-24:00'
ok '... in the unit that was typed' screen_lacks MiB/s
run=$(echo "$XDG_STATE_HOME"/kafops/runs/scripted/drain-2-*.json)
is 'the run file has both' "$(jq -c '[.timetable, .give_way]' "$run")" '["00:00-24:00=2MB","billing=10s"]'
ok 'a group that is behind holds the partition back' wait_text -E 'GIVE WAY +Group billing is .* No partition'
is 'another process changes the timetable' "$(steer --timetable Sat-Sun=3MB)" '0 ["Sat-Sun=3MB","billing=10s"]'
ok "... and shows the run's time zone" grep -q 'where it is now .* (UTC)' <(alone reassign --control drain-2 --timetable Sat=1MB 2>&1)
ok '... and the page says when the rate changes next' wait_text -E 'at (Sat|Mon) 00:00'
is '... but keeps the throttle' "$(steer --throttle none | cut -c1)" 3
keys H && keys C-u && answer none
ok 'a key ends the timetable' wait_gone TIMETABLE
keys c && answer yes
ok 'resuming overrides the group' wait_text 'u undo'
is '... without calling its lag resolved' "$(grep -c 'Warning resolved' "$run")" 0
ok 'the report has a command for the undo that gives way too' grep -q -- '--undo .* --give-way.*billing=10s' <(alone reassign --report drain-2)

echo '{"goal":"back","partitions":[{"topic":"t0","partition":0,"replicas":[3,1]}]}' >order.json
run=(reassign --operate --execute --expect-partitions 1 --throttle 1MB --for 30s)
is 'a run that copies nothing waits for no group' \
    "$(answer_of '.runs[0].state' "${run[@]}" --reassignment-json-file order.json --give-way billing=10s)" '0 "done"'
keys :runs Enter /back Enter && wait_text -E '^> .*back' && keys Enter && wait_text -E 'DONE +back'
keys q
ok 'q after a run leads through no earlier run' screen_lacks '[Run]'
jq '.partitions[0].replicas = [1, 2]' order.json >back.json
is 'a preserved throttle is the lowest scheduled one' "$(answer_of '.runs[0].throttle' "${run[@]}" --preserve-throttles \
    --reassignment-json-file back.json --timetable "$(date +%a)-$(date -d tomorrow +%a)=2MB")" '0 1000000'
is 'the journal lists the records of the named cluster' "$(answer_of '[.items[].cluster_id] | unique' journal)" '0 ["scripted"]'
state kraft movable other-cluster
is '... and of no other' "$(answer_of .items journal)" '0 []'
done_testing
