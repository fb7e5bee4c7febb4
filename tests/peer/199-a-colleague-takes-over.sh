#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Orders for a driver that can't act. tests/long/takeovers has more faults, in any order.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
cd "$scratch" || exit

team=(--runs-dir "$scratch/runs")
as() { isolated XDG_STATE_HOME="$scratch/$1" "$KAFOPS" "${@:2}" "${team[@]}" --bootstrap-server "$address" </dev/null; }
# steer ACCOUNT OPTION...: prints the exit status.
steer() { as "$1" reassign --operate --execute "${@:2}" >answer.log 2>&1; echo $?; }
state_of_run() { as bob reassign --runs --json | jq -r '.items[0].state'; }
has_state() { [ "$(state_of_run)" = "$1" ]; }
rate() { as bob throttles --json | jq -r '.items[] | select(.scope == "broker") | .value'; }
is_driver() { [ "$(run_processes)" = "$1" ]; }
has_new_driver() { [[ $(run_processes) =~ ^[0-9]+$ ]] && ! is_driver "$1"; }
# Until the console has read the runs, 7 opens the form of a new plan.
open_run() { wait_text '7 plan!' && keys 7; }

brokers_with '{kraft: true, ends_moves: false, rights: ["describe"], brokers: {"1": {}, "2": {}, "3": {}},
    topics: {orders: {partitions: {"0": {size: 50000000000}, "1": {size: 50000000000}}}}}'
tunnel_up
at_exit 'run_processes | xargs -r kill -KILL'

jq -n '{goal: "drain", partitions: [range(2) | {topic: "orders", partition: ., replicas: [2]}]}' >plan.json
must as ann reassign --operate --execute --reassignment-json-file plan.json --expect-partitions 2 \
    --throttle 1MB --parallel 1 --detach --proxy "$tunnel"
poll has_requests 'change order orders=' 1
first=$(run_processes)
is 'an order to a working driver returns when it is in force' "$(steer bob --control drain --throttle 2MB) $(rate)" '0 1999997'
ok "... and is in the journal of the account that gave it" grep -qs steer-run bob/kafops/journal

inject '{request: "alter-configs", hold: true}'
as cid reassign --operate --execute --control drain --pause >replaced.log 2>&1 &
pausing=$!
poll has_state pausing
steer bob --control drain --continue >/dev/null &
poll has_state running
no_faults
wait "$pausing"
is 'an order that a colleague has replaced is not called in force' "$? $(grep -c 'A later request' replaced.log)" '5 1'
wait $!

# ---- the driver's tunnel closes ----
kill "$tunnel_pid"
is 'a pause that is only saved has exit status 4' "$(steer bob --control drain --pause --timeout 1s) $(rate)" '4 1999997'
is '... and the run is not called paused' "$(state_of_run)" pausing
console_start XDG_STATE_HOME="$scratch/bob" --bootstrap-server "$address" "${team[@]}"
open_run
ok "the run's page names what the driver lacks" wait_text "The run's process can't reach any broker"
terminals_stop
ok '... and so does --runs' grep -q "can't reach any broker" <(as bob reassign --runs 2>&1)

is 'a colleague without the rights leaves the run to its driver' "$(steer bob --control drain --pause --timeout 2s)" 4
ok '... and learns which right is missing' warns "can't take over: its login lacks ALTER on the cluster"
given '{rights: ["describe", "alter", "alter-configs"]}'
touch no-home
is '... as does one without a journal' "$(steer no-home --control drain --pause --timeout 1s)" 4
ok '... who learns that too' warns "can't take over: can't write to the journal"
ok '... and the driver is the same' is_driver "$first"

is 'a colleague who can send takes over, and pauses the run' "$(steer bob --control drain --pause) $(rate)" '0 997'
ok '... in a new process, while the old one ends' poll has_new_driver "$first"
is '... which holds the paused run' "$(state_of_run)" paused

# ---- the driver's journal fails ----
second=$(run_processes)
rm bob/kafops/journal && mkdir bob/kafops/journal
is 'a driver without a journal loses its run too' "$(steer ann --control drain --continue) $(rate)" '0 1999997'
poll has_new_driver "$second"

# ---- the driver is suspended ----
third=$(run_processes)
kill -STOP "$third"
lock=$(echo runs/*/*.json.d/lock)
cp "$lock" lock.saved
sed '2s/^2/ /' lock.saved >"$lock"
is 'a lock without a version is never taken' "$(steer dan --resume drain --timeout 1s) $(run_processes)" "3 $third"
ok '... and the refusal says what to do' grep -q 'older kafops. End it with kill -KILL' answer.log
cat lock.saved >"$lock"
console_start XDG_STATE_HOME="$scratch/cid" --operate --bootstrap-server "$address" "${team[@]}"
open_run
wait_text STALLED
ok "the page of a stalled run offers the key to take over" screen_has -E 'c resume'
keys c
ok 'c resumes a stalled run in a new process' wait_text RUNNING
keys t 3MB Enter
ok '... and the console says when a new throttle is in force' wait_text 'Your request is in force'
kill -CONT "$third"
ok '... and the old process ends when it wakes up' poll has_new_driver "$third"
terminals_stop
given '{topics: {orders: {partitions: {"0": {replicas: [2], isr: [2], adding: [], removing: []}}}}}'
ok 'after these takeovers, the next partition starts' poll has_requests 'change order orders=' 2

given '{topics: {orders: {partitions: {"1": {epoch: 2}}}}}' # as Kafka raises it with the move and its cancel
kill -STOP "$(run_processes)"
is 'a cancel takes over too' "$(steer ann --cancel drain)" 0
is '... and ends the move' "$(requests 'change order orders=1')" 1
done_testing
