#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_up 3
is 'a drain is planned' "$(answer_of .complete plan --drain 2 | cut -d' ' -f2)" true
is '... and reads each config once' "$(topics_read)" 't0 t1 t2'
is '... and leaves no request in the note' "$(cat "$XDG_STATE_HOME/kafops/unanswered/scripted")" ''

state zookeeper-down
alone plan --drain 2 --json >"$scratch/answer.log" 2>&1
ok 'a drain notices that ZooKeeper is down' warns 'the data may be old'
rm -f "$XDG_STATE_HOME/kafops/unanswered/scripted"
# The limit ends before the request is overdue, after 5 s.
is 'topics are listed although their configs time out' \
    "$(answer_of '.items | length' topics --timeout 4)" '5 3'
rm -f "$XDG_STATE_HOME/kafops/unanswered/scripted"
is '... also with the default time limit' "$(answer_of '.items | length' topics)" '5 3'
done_testing
