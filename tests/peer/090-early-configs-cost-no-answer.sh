#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_up 3
is 'a drain is planned' "$(answer_of .complete plan --drain 2 | cut -d' ' -f2)" true
is '... and reads each config once' "$(topics_read)" 't0 t1 t2'

state zookeeper-down
# The limit ends before the request is overdue, after 5 s.
is 'topics are listed although their configs time out' \
    "$(answer_of '.items | length' topics --timeout 4)" '5 3'
rm -f "$XDG_STATE_HOME/kafops/unanswered/scripted"
is '... also with the default time limit' "$(answer_of '.items | length' topics)" '5 3'
done_testing
