#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

cd "$scratch" || exit
folder=$XDG_STATE_HOME/kafops
history=$folder/events/scripted.events
report() { alone report "$@" >report.log 2>report.err; }
has() { grep -qE -- "$1" report.log; }
unread() { answer_of '[.items[] | select(.kind == "deleted-unread") | .name, .records_lost_at_least]' report "$@"; }

brokers_up 3
state shrunk
report
ok 'a follower that is out of sync is a cause without a history' has 'What broke.* Broker 2 .* is out of sync'
ok '... and is still open' has 'Fault:.* Broker 2 .* is out of sync'
state dead-2
report
ok "so is a broker that doesn't answer" has "What broke.* Broker 2 .* doesn't answer"

state groups trimmed
is 'records that were deleted unread are a loss' "$(unread)" '0 ["billing",5]'
is '... but not of an earlier time' "$(unread --until 1h)" '0 []'
console_start 120x50 --bootstrap-server "$address" --view groups
poll grep -qs losing-data "$history"
answer ':incident-report 1h'
ok 'a live console reports that it reads the cluster' screen_lacks "can't read the cluster"
answer :quit
ended_with 0
state groups trimmed caught-up
is 'the history keeps the loss after the next commit' "$(unread)" '0 ["billing",5]'

tr ' ' '\t' >"$history" <<END
kafops-events 2
counts 1700000000000 0 0 0 0
event isr-shrunk 1700000010000 0 1 0 2 -1 1 1 0 1 0
event dir-offline 1700000030000 0 2 0 2 -1 0 0 0 0 0  /d1
event isr-shrunk 1700000040000 0 3 0 1 -1 1 1 0 0 0
event broker-up 1700000100000 0 4 0 2 -1 0 0 0 0 0
event broker-up 1700000200000 0 5 1 2 -1 0 0 0 0 0
until 1700000300000
END
report --until 1700000300000
ok 'a disk that a later poll finds is the cause' has 'What broke:.. Log dir /d1 of broker 2 failed at [0-9:]*, which took'
ok '... and hides no follower on another broker' has 'What broke.* Broker 1 fell out of sync'
ok 'a restart in a gap is a failure' has 'What broke.* Broker 2 went down before 22:16:40'

for ((id = 1; id <= 10001; id++)); do
    printf '{"v":2,"id":"%016x","at":"2023-11-14T22:14:00.000Z","phase":"intent","cluster_id":"scripted","items":[]}\n' "$id"
done >"$folder/journal"
is 'a report that lacks changes is incomplete' \
    "$(answer_of '[.complete, (.items[] | select(.kind == "response").text[:8])]' report --until 1700000300000)" '5 [false,"At least"]'
done_testing
