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
    restart_script
}

restart_script()
{
    forget_requests
    isolated KAFOPS_BOOTSTRAP_SERVER="$address" bash -c "
        kafops() { '$KAFOPS' \"\$@\"; }
        ssh() { echo \"\$*\" >stopped; }
        $(sed -n '/^    kafops wait --until moved --for 1m /,/^    ssh /p' "$top_srcdir/doc/monitoring.md")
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
is '... and so is a --topic that matches nothing' "$(result_of --topic order)" '1 false'
is '... unlike a topic that does not move' "$(result_of --topic orders)" '0 true'
is 'a run without a failure has nothing to close' \
    "$(answer_of .items reassign --control drain-3 --close --operate --execute)" '3 []'
rm stopped
restart_script
end_script
is 'the script also works if the broker is empty already' "$result" '0 kafka3 sudo systemctl stop kafka'
is '--run refuses --topic' "$(alone wait --until moved --run drain-3 --topic orders 2>answer.log; echo $?)" 2

inject '{request: "reassign", subject: "payments", fail: 39}'
start_script true
end_script
is 'a refused partition ends the script' "$result" '5 not stopped'
ok '... at the wait' warns "can't confirm \"moved\": run drain-3-.* has ended: 1 of 2 done, 1 refused"
is '... and a later wait for the run has the same result' "$(result_of --run "$(run_id)")" '5 false'
is '... and so has a later wait without --run' "$(result_of)" '5 false'
is '... but not for the topic that has moved' "$(result_of --topic orders)" '0 true'
no_faults
given '{topics: {payments: {partitions: {"0": {replicas: [1, 2]}}}}}'
is '... nor after another tool has moved the partition' "$(result_of)" '0 true'
given '{topics: {payments: {partitions: {"0": {replicas: [3]}}}}}'
run_file=$(echo "$XDG_STATE_HOME"/kafops/runs/*/drain-3-*.json)
cp "$run_file" failed.json
jq '.ended_at -= 3600000' failed.json >"$run_file"
is '... nor after an hour' "$(result_of)" '0 true'
cp failed.json "$run_file"

restart_script
end_script
is 'the script does not start again over the failure' "$result $(requests 'change order')" '5 not stopped 0'
close=$(grep -o 'kafops reassign .* --close$' answer.log)
eval "isolated $KAFOPS ${close#kafops}" >answer.log 2>&1
is '... and prints a command that closes the run' $? 0
is '... which is still no success for --run' "$(result_of --run drain-3)" '5 false'
restart_script
end_script
is '... and then the script finishes the drain' "$result" '0 kafka3 sudo systemctl stop kafka'
is '... so the broker has no replica' "$(answer_of '[.items[].replicas[]] | index(3)' describe)" '0 null'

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
is '... but a person has ended it, so a later wait succeeds' "$(result_of)" '0 true'

start_script false
poll has_requests 'change order' 1
poll grep -q '^kafops: waiting: run' answer.log
kill -KILL "$(run_processes)"
end_script
is 'a killed driver ends the script' "$result" '5 not stopped'
ok '... at the wait' warns 'has lost its driver'
is '... and a wait without --run fails too, although Kafka still copies' "$(result_of --for 20s)" '5 false'
done_testing
