#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
cd "$scratch" || exit

steer() { must alone reassign --operate --execute "$@"; }
arrive() { given "{topics: {$1: {partitions: {\"0\": {replicas: [3], isr: [3], adding: [], removing: []}}}}}"; }
# findings ARG...: prints the exit status of status, and its findings about runs.
findings() { answer_of '[.items[].findings[] | select(.kind | startswith("run-")) | "\(.severity) \(.kind)"]' status "$@"; }
has_findings() { [ "$(findings)" = "$1" ]; }
has_done() { [ "$(answer_of '.items[0].done' reassign --runs)" = "0 $1" ]; }
moved() { answer_of '.items[].reached' wait --until moved "$@"; }

brokers_with '{kraft: true, ends_moves: false, brokers: {"1": {}, "2": {}, "3": {}},
    topics: ({first: 0, second: 0} | map_values({partitions: {"0": {size: 50000000}}}))}'
"$KAFOPS" events --watch --bootstrap-server "$address" >events.log 2>recorder.log </dev/null &
at_exit "kill $!"
jq -n '{goal: "two", partitions: [{topic: ("first", "second"), partition: 0, replicas: [3]}]}' >plan.json
alone reassign --reassignment-json-file plan.json --throttle 100MB --parallel 1 --log-dir-size 1GB --max-fill 50 \
    --operate --execute --expect-partitions 2 --detach >answer.log 2>&1
ok '--detach prints how to wait' warns 'To wait for its result: kafops wait --until moved --run two-'
poll has_requests 'change order first=' 1
is 'a working run is no finding' "$(findings)" '0 []'
is '... and moves lists only its move' "$(answer_of '[.items[].topic, .warnings[]]' moves)" '0 ["first"]'

steer --control two --pause
is 'during a pause, moves says why its copy is slow' \
    "$(answer_of '[.items[].topic, (.warnings[] | test("is paused: 0 of 2 done"))]' moves)" '0 ["first",true]'
arrive first
poll has_done 1
is 'between two partitions, moves lists the run' \
    "$(answer_of '[.items[] | .topic, .phase]' moves)" '0 ["second","waiting-for-run"]'
ok '... with a warning' warns 'is paused: 1 of 2 done'
ok '... also as a table' grep -q '^second .* waiting-for-run' <(alone moves 2>&1)
ok '... and as TSV' grep -qP '^second\t0\twaiting-for-run' <(alone moves --output tsv 2>&1)
is '... but not for its finished topic' "$(answer_of .items moves --topic first)" '0 []'
is '--list has the run too' "$(answer_of '[.items[] | .topic, .state]' reassign --list)" '0 ["second","waiting"]'
is 'wait keeps waiting' "$(moved --for 0.3s)" '4 false'
is 'an ordered pause is only an info' "$(findings)" '0 ["info run-unfinished"]'

kill -KILL "$(run_processes)"
poll has_no_run_process
is 'a killed driver is a warning' "$(findings)" '1 ["warning run-needs-attention","info run-unfinished"]'
ok '... for Nagios' grep -q '^KAFOPS WARNING - run two has lost its driver, .* run_needs_attention=1' \
    <(alone status --output nagios)
ok '... and for Prometheus' grep -q 'kind="run-needs-attention"} 1' <(alone status --output prometheus)
is '... unless it is turned off' "$(findings --warning run-needs-attention=off | cut -c 1)" 0
ok '... and safe-to-stop ignores it' alone safe-to-stop 2
is 'wait fails' "$(moved)" '5 false'
is '... but not for the finished topic' "$(moved --topic first)" '0 true'
is 'moves still lists the run' "$(answer_of '[.items[].topic]' moves)" '0 ["second"]'
ok 'the recorder adds an event' poll grep -q '"event":"run-needs-attention".*"name":"driver-died"' events.log

given '{topics: {other: {partitions: {"0": {replicas: [3], size: 600000000}}}}}'
steer --resume two --continue --detach
ok 'a run that waits at --max-fill is a warning' poll has_findings '1 ["warning run-needs-attention"]'
ok '... and status names the log dir' grep -q 'of broker 3 is more than 50 % full' <(alone status)
ok '... and the recorder adds that cause' poll grep -q '"name":"fill-limit"' events.log

interrupt_runs
is 'an interrupted run is only an info' "$(findings)" '0 ["info run-unfinished"]'
is '... and wait succeeds, as before' "$(moved)" '0 true'
ok '... with a warning' warns 'is unfinished: 1 of 2 done'
is '... unless it names the run' "$(moved --run two)" '5 false'
is '... and moves is empty' "$(answer_of .items moves)" '0 []'
ok 'the recorder ends the alarm' poll grep -q 'no longer needs attention' events.log

"$KAFOPS" reassign --resume two --operate --execute --bootstrap-server "$address" >answer.log 2>&1 </dev/null &
poll warns 'Resumed with'
kill -HUP $!
wait $!
ok 'a driver that has lost its terminal is a warning' grep -q 'It lost its terminal' <(alone status)

run_file=$(echo "$XDG_STATE_HOME"/kafops/runs/*/two-*.json)
truncate --size 800 "$run_file"
is 'a damaged run file is no finding' "$(findings)" '0 []'
ok '... but status names it' warns 'kafops ignores run two-'
done_testing
