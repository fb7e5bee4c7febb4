#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

is_next() { wait_text -E "^> +next +$1"; }
confirm()
{
    wait_text -E '[Tt]ype the number|Press Enter to continue' || return
    screen_has -E '[Tt]ype the number' || keys Enter
    answer "$1"
}
open_page()
{
    console_start --bootstrap-server "$address" --view overview --operate --throttle none
    wait_text -E 'Broker 1 .*is down' && keys g Enter
}

incident grown pairs member uncommitted
open_page
ok 'a running reader must stop first' is_next 'Stop the readers +billing has running consumers'
ok '... and its host is named' screen_has ' 10.0.0.7'
ok '... but the start of the broker loses less' screen_has 'To lose the least, start broker 1'
keys Down Enter
ok 'a step has its own check' wait_text 'Rescue 1 partition'
is '... and sends nothing before the answer' "$(changes)" ''
state grown
confirm 1
ok '... and returns to the next step' is_next 'Recreate empty +4 partitions of pairs and solo'
keys Enter
state grown hold-5
confirm 4
poll has_requests change 5
kill -KILL "$(console_pid)"

state grown
open_page
ok 'after a kill, the page offers to finish the rescue' is_next 'Recreate empty +unfinished for 4 partitions'
keys Enter
confirm 4
ok 'the reset is next' is_next 'Reset the readers +Group billing would skip 50 new records'
ok '... and earlier steps stay done' screen_has -E 'done +Elect the best replica +1 partition'
ok 'a stopped reader without a commit gets a warning' wait_text 'billing has no commit in orders-1'

state grown back-1 late-sizes-1
ok 'the page notices that the broker is back' wait_text 'Broker 1 is back'
ok '... which keeps its replicas' screen_has -E 'Replace its replicas +not needed'
keys Enter
wait_text '250 -> 200'
confirm 1
ok '... and the group is still reset' wait_text -E 'done +Reset the readers'
ok 'the warning lasts after the reset' screen_has 'billing has no commit in orders-1'
is_next 'Restore replication factors +3 partitions'
keys Enter
wait_text 'Waiting for sizes from broker'
state grown back-1
ok 'the plan appears when the sizes arrive' wait_text '0 errors'
confirm_run
ok 'a run returns to the page too' wait_text -E 'done +Restore replication factors'
is '... and gives each partition its old factor' \
    "$(answer_of '[.items[].replicas | length]' describe --topic 'pairs|solo')" '0 [2,2,2,1]'

state grown
is_next 'Replace its replicas +4 partitions'
keys Enter
wait_text '4 partitions change'
confirm_run
ok 'a broker that dies again gets its remaining steps' is_next 'Forget broker 1'
(
    umask 077
    sed 's/"cluster_id":"[^"]*"/"cluster_id":"scripted"/' "$top_srcdir/tests/released/78d5035/unfinished.json" \
        >"$XDG_STATE_HOME/kafops/runs/scripted/drain-1-20261226-141024.json"
)
keys Enter
ok 'an open run is still left to do' wait_text "a run hasn't ended. To follow it, type :runs"
keys 3
ok 'the last step removes the broker from the console' wait_text '3 brokers: 3 up, 0 down'

incident offsets-offline
open_page
ok 'the offsets come first, because they show the readers' is_next 'Rescue the internal topics'
ok '... which are unknown until then' wait_text -E 'unknown +Stop the readers'
done_testing
