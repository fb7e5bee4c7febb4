#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

journal=$XDG_STATE_HOME/kafops/journal
duties() { answer_of "[.items[].findings[] | select(.commands) | ${1:-.kind}]" status "${@:2}" | cut -d' ' -f2-; }
rescue() { alone rescue --operate --execute --accept-data-loss --recreate-empty --topic "$1" --expect-partitions "$2" >/dev/null 2>&1; }
# after_rescue WORD...: the journal is again as the rescue left it.
after_rescue() { cp "$scratch/rescued" "$journal" && state grown "$@"; }
# do_duty OPTION...: runs the first command that status prints.
do_duty() { eval "isolated \"\$KAFOPS\" $(duties '.commands[0]' | jq -r '.[0][7:]') $*" >"$scratch/duty.log" 2>&1; }
configure() { alone configs --operate --execute --expect-count 1 --topic "$@" >"$scratch/configs.log" 2>&1; }

brokers_up 100
state kraft movable groups configurable
configure t0 --add-config retention.ms=2h
is 'a retention of two hours is no duty' "$(duties)" '[]'
configure t0 --add-config retention.ms=50m
is 'a retention under an hour is' "$(duties .text)" \
    '["retention.ms of t0 is still lowered. On t0 it is 50m, and was 2h."]'
is '... and the exit status stays' "$(answer_of '.items[].status' status)" '0 "ok"'
do_duty --operate --execute --expect-count 1
is '... until its command restores the value' "$(duties)" '[]'
alone configs --operate --execute --expect-count 1 --undo "$(tail -n 1 "$journal" | jq -r .id)" >/dev/null 2>&1
is 'an undo leaves no duty' "$? $(duties)" '0 []'
configure t1 --add-config retention.ms=50m
console_start --bootstrap-server "$address" --operate --view overview
ok 'the overview lists a duty' wait_text 'To do: retention.ms of t1 is still lowered'
keys : 'topic t1' Enter
ok "... and so does its topic's page" screen_has 'To do: retention.ms of t1'
keys c
wait_text 'Config of t1'
ok '... and its config' screen_has 'To do: retention.ms of t1'
keys : duties Enter Enter
wait_text '50m -> 7d (default)'
keys Enter
ok 'Enter restores the default' wait_text 'nothing to do'
configure t2 --add-config retention.ms=50m
wait_text 'retention.ms of t2'
keys x no Enter
is 'x asks first' "$(duties)" '["setting-lowered"]'
keys x yes Enter
is '... and dismisses the duty for all processes' "$(duties)" '[]'
terminals_stop

incident grown
rescue orders 1
cp "$journal" "$scratch/rescued"
is 'a group that looks fine still needs its reset' "$(duties '.severity, .text')" \
    '["info","Group billing would skip 50 new records. A rescue cut orders-0 below its commit."]'
ok '... and the text of status has the command' grep -q 'reset-offsets .* --to-offset 200' <(alone status 2>&1)
jq -c 'select(.command == "rescue" and .phase == "intent") | . + {v: 4, phase: "note", command: "move-log-dirs",
    duty: "restart-needed", duty_state: "open", items: [{topic: "logs", partition: 0, broker: 2}]}' \
    "$scratch/rescued" >>"$journal"
console_start --bootstrap-server "$address" --view groups
wait_text billing
keys Enter
ok "a group's page has its duty" wait_text 'To do: Group billing would skip'
keys 3 Down Enter
ok "a broker's page has its duty" wait_text 'To do: Broker 2 needs a restart'
keys q Down Enter
wait_text -E '^ broker 3 '
is "... and no other broker's" "$(screen | grep -c 'To do')" 0
terminals_stop
cp "$scratch/rescued" "$journal"
state grown commit=320
ok 'a group that has read on gets the price of both ways' \
    grep -q 'may have missed offsets 200 to 249 of orders-0. A reset repeats up to 120' <<<"$(duties .text)"
state grown commit=200
is 'a reset by another tool ends the duty' "$(duties)" '[]'
state grown commit=320
is '... also when the group reads on' "$(duties)" '[]'
after_rescue no-group
sed -i 's/"at":"20../"at":"2020/' "$journal"
is 'a deleted group has no duty' "$(duties)" '[]'
state grown commit=320
is '... nor has a new group with its name' "$(duties)" '[]'
after_rescue back-1
is "the old broker's return doesn't end it" "$(duties)" '["reset-needed"]'
is 'a dismissal needs a known kind' "$(answer_of . status --dismiss-duty reset)" '3 '
is '... and leaves other kinds' "$(duties .kind --dismiss-duty setting-lowered)" '["reset-needed"]'
is '... and lasts' "$(duties .kind --dismiss-duty reset-needed) $(duties)" '[] []'
report=$(alone report 2>&1)
ok '... and the report names its group' grep -q 'dismiss the duty reset-needed of billing' <<<"$report"
ok "... with the group's topics" grep -q 'billing had committed .* It reads orders' <<<"$report"
after_rescue
sed -i 's/"scripted"/"other"/' "$journal"
is "another cluster's rescue is no duty here" "$(duties)" '[]'
sed '/"intent".*"elect-unclean"/s/"items".*//' "$scratch/rescued" >"$journal"
duties >/dev/null
ok 'a damaged line is reported' warns 'Duties may be missing.*1 unreadable line'
sed '/"intent".*"elect-unclean"/s/.*"items"//' "$scratch/rescued" >"$journal"
duties >/dev/null
ok '... also if it has lost the name of its command' warns 'Duties may be missing'
{ sed '/"intent".*"elect-unclean"/q' "$scratch/rescued"; yes "$(cat "$top_srcdir/tests/released/journal")" | head -n 1000; } >"$journal"
is 'an election without an outcome counts, also before many old records' "$(duties)" '["reset-needed"]'
do_duty
state grown commit=320
is 'the printed reset ends the duty' "$(duties); $(changes | sed 's/.*; //')" '[]; commit orders=200'

incident pairs
rescue pairs 3
is 'recreated partitions are spread' "$(answer_of '[.items[].replicas[]] | sort' describe --topic pairs)" '0 [2,3,4]'
ok '... and need their old factor' grep -q 'plan .* --topic pairs --replication-factor 2' <<<"$(duties .commands)"

incident offsets-offline
rescue orders 1
ok 'groups that were unknown are a duty too' grep -q 'Unknown groups may skip' <<<"$(duties .text)"

incident grown
{ yes "$(cat "$top_srcdir/tests/released/journal")" | head -n 3000; sed '/"intent".*"elect-unclean"/q' "$scratch/rescued"; } |
    install -D -m 600 /dev/stdin "$journal"
console_start --bootstrap-server "$address" --view events
ok 'the first report waits for a large journal' message_has 'OUTCOME UNKNOWN'
ok '... whose last changes become events' wait_text 'rescue 1 partition'
done_testing
