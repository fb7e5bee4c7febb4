#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# Runs the script "Drain, wait, verify, stop the broker" of doc/monitoring.md.
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
cd "$scratch" || exit

# start_script ENDS_MOVES: puts two partitions on broker 3, and starts the script. Its ssh only writes a file.
start_script()
{
    rm -rf "$XDG_STATE_HOME/kafops" stopped
    given "{ends_moves: $1, topics: {\"*\": {partitions: {\"0\":
        {replicas: [3], isr: null, leader: null, adding: [], removing: []}}}}}"
    forget_requests
    isolated KAFOPS_BOOTSTRAP_SERVER="$address" bash -c "
        kafops() { '$KAFOPS' \"\$@\"; }
        ssh() { echo \"\$*\" >stopped; }
        $(sed -n '/^    kafops plan --drain 3 /,/^    ssh /p' "$top_srcdir/doc/monitoring.md")
    " </dev/null >answer.log 2>&1 &
    script=$!
}

# end_script: sets $result to its exit status and its last command.
end_script() { wait "$script"; result="$? $(cat stopped 2>/dev/null || echo 'not stopped')"; }
run_id() { jq -r '.runs[0].run' run.json; }
result_of() { answer_of '.items[].reached' wait --until moved "$@"; }

brokers_with '{kraft: true, brokers: {"1": {}, "2": {}, "3": {}},
    topics: ({orders: 0, payments: 0} | map_values({partitions: {"0": {size: 1000}}}))}'

start_script true
end_script
is 'after a complete drain, the script stops the broker' "$result" '0 kafka3 sudo systemctl stop kafka'
is '... which has no replica' "$(answer_of '[.items[].replicas[]] | index(3)' describe)" '0 null'
is '... and --run also takes the name of the ended run' "$(result_of --run drain-3)" '0 true'
is 'an unknown run is an error' "$(result_of --run drain-4)" '1 false'
is '--run refuses --topic' "$(alone wait --until moved --run drain-3 --topic orders 2>answer.log; echo $?)" 2

inject '{request: "reassign", subject: "payments", fail: 39}'
start_script true
end_script
is 'a refused partition ends the script' "$result" '5 not stopped'
ok '... at the wait' warns "can't confirm \"moved\": run drain-3-.* has ended: 1 of 2 done, 1 refused"
is '... and a later wait for the run has the same result' "$(result_of --run "$(run_id)")" '5 false'
is '... while a later wait without --run only warns' "$(result_of)" '0 true'
ok '... of that run' warns '1 refused'
no_faults

start_script false
poll has_requests 'change order' 1
poll grep -q '^kafops: waiting: run' answer.log
alone reassign --cancel drain-3 --operate --execute >cancel.log 2>&1 &
poll has_requests 'change order.* orders=3' 1
poll has_requests 'change order.* payments=3' 1
given '{topics: {"*": {partitions: {"0": {epoch: 9}}}}}' # as Kafka raises it for a cancel
wait $!
end_script
is 'a cancelled run ends the script' "$result" '5 not stopped'
ok '... at the wait' warns 'has ended: 0 of 2 done, 2 cancelled'

start_script false
poll has_requests 'change order' 1
poll grep -q '^kafops: waiting: run' answer.log
kill -KILL "$(run_processes)"
end_script
is 'a killed driver ends the script' "$result" '5 not stopped'
ok '... at the wait' warns 'has lost its driver'
is '... and a wait without --run fails too, although Kafka still copies' "$(result_of --for 20s)" '5 false'
done_testing
