#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

# commands N: runs N commands at once, and prints how often each exit status came.
commands()
{
    for _ in $(seq "$1"); do { alone topics >/dev/null 2>&1; echo $?; } & done | sort | uniq -c | xargs
}
note=$XDG_STATE_HOME/kafops/unanswered/scripted

brokers_up 3
is 'parallel commands on a healthy cluster all get their configs' "$(commands 10)" '10 0'
is '... and leave the note empty' "$(cat "$note")" ''

inject '{delay: 1}'
console_start --bootstrap-server "$address"
poll test -s "$note"
keys C-c
ended_with 130
is '... also if a slow broker answers after the end of a console' "$(cat "$note")" ''
no_faults

echo "kafops-unanswered 1
1 $(($(now_ms) - 60000)) 0 0
end" >"$note"
is 'the request of a killed process is retried' "$(answer_of .complete topics --unavailable-partitions)" '0 true'

echo junk >"$note" && touch -d '1 minute ago' "$note"
is 'a damaged note costs no configs' "$(answer_of '.items[0].overrides' topics)" '0 {}'

: >"$note"
console_start --bootstrap-server "$address" --record "$scratch/trace"
poll grep -q 'configs.* t2' "$scratch/requests"
# The brokers log a request before they answer it, so wait until the console has the answer.
typed ':topic t1' && keys Enter
wait_text 'min.insync.replicas 2'
keys 1
state zookeeper-down
forget_requests
ok 'an unanswered request makes the console stale' wait_text 'ZooKeeper may be down'
is '30 commands are incomplete' "$(commands 15) $(commands 15)" '15 5 15 5'
is '... and so is one that needs no config' "$(answer_of .complete topics --unavailable-partitions)" '5 false'
ok '... which says why' warns 'needs ZooKeeper has had no answer'
ok 'no broker has a second request' test "$(grep configs "$scratch/requests" | cut -c1 | sort | uniq -d)" = ''
ok 'the other polls go on' poll has_requests metadata $(($(requests metadata) + 2))

state healthy
ok 'the late answer makes the console live again' poll screen_lacks 'ZooKeeper may be down'
is '... and lets commands read configs' "$(commands 3)" '3 0'
terminals_stop

overdue_at=$(jq 'select(.doubt == "zookeeper") | .t' "$scratch/trace" | head -n 1)
console_start replay "$scratch/trace" --at "$((overdue_at + 1))ms"
ok 'a replay is stale at the same time' wait_text 'ZooKeeper may be down'
typed ':topic t1' && keys Enter
ok '... and has the configs' wait_text 'min.insync.replicas 2'
terminals_stop

forget_requests
rm -r "${note%/*}" && : >"${note%/*}"
is 'without a state folder, configs are unknown, and the answer is complete' \
    "$(answer_of '.items[0].overrides' topics)" '0 null'
ok '... with the reason' warns "can't record the request"
is '... unless a filter needs them' "$(answer_of .complete topics --topics-with-overrides)" '5 false'
is '... and none is requested' "$(topics_read)" ''
console_start --bootstrap-server "$address"
wait_text '3 topics'
typed ':topic t1' && keys Enter
ok "... and a topic's page gives the reason too" wait_text "overrides unknown: not queried"
keys 1
ok '... and the overview says what it lacks' wait_text -E 'HEALTHY .*ZooKeeper not checked'
answer_of . delete --topic t0 --operate --execute --expect-count 2 >/dev/null
ok '... and so does the check of a change' warns "Can't check whether ZooKeeper works.*state folder"
done_testing
