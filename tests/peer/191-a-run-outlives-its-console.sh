#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
cd "$scratch" || exit

runs=$XDG_STATE_HOME/kafops/runs/scripted
open_console() { console_start KAFOPS_VIEW= --operate --bootstrap-server "$address" && wait_text brokers; }
state_of() { answer_of ".items[] | select(.name == \"$1\").state" reassign --runs; }
has_state() { [ "$(state_of "$1")" = "0 \"$2\"" ]; }
throttles() { answer_of '.items | length' throttles; }
arrive() { given "{topics: {$1: {partitions: {\"0\": {replicas: [3], isr: [3], adding: [], removing: []}}}}}"; }

# prepare TOPIC: opens the page Start for a move to broker 3, which doesn't end by itself.
prepare()
{
    echo "{\"goal\":\"$1\",\"partitions\":[{\"topic\":\"$1\",\"partition\":0,\"replicas\":[3]}]}" >"$1.json"
    keys ":plan $scratch/$1.json" Enter && wait_text '1 partition changes' && keys c 1MB
}

# The list is empty until the console has read the runs.
resume() { keys :runs Enter "/$1" Enter && wait_text -E "^> .*$1" && keys Enter c; }

begin() { prepare "$1" && confirm_run && poll has_requests "change order $1=" 1; }

brokers_with '{kraft: true, ends_moves: false, brokers: {"1": {}, "2": {}, "3": {}},
    topics: ({first: 0, second: 0, third: 0, fourth: 0} | map_values({partitions: {"0": {size: 50000000}}}))}'

console_start --bootstrap-server "$address"
wait_text first
is 'a read-only console starts no process' "$(pgrep -c -P "$(console_pid)")" 0

open_console
prepare first
ok 'Start says that the run continues' wait_text 'The run continues without this console'
keys Enter 1
terminals_stop
is 'a link that drops before Enter starts nothing' "$(run_processes; compgen -G "$runs/*.json")" ''

open_console
begin first
terminals_stop
is 'after the link has dropped, one process drives the run' "$(run_processes | wc -l)" 1
open_console
ok 'the next console opens on that run' wait_text -E 'RUNNING +first'
keys p
ok '... and pauses it without a question' poll has_state first paused
ok 'status shows a run that waits for a person' grep -q 'first is paused' <(alone status)
keys c
poll has_state first running
terminals_stop
arrive first
ok 'without a console, the run ends' poll has_state first 'done'
ok '... and so does its process' poll has_no_run_process
is '... without a throttle' "$(throttles)" '0 0'
ok '... and with a report' grep -q '1 done' "$runs"/first-*.report.txt
open_console
ok 'the next console says how it ended' wait_text 'Run first: done.'
open_console
wait_text HEALTHY
ok '... only once' screen_lacks 'Run first: done.'

begin second
# Before any request: a console with a pending request would replace the process.
kill -STOP "$(run_processes)"
ok 'the console names a process that hangs' wait_text "process $(run_processes) on"
kill -KILL "$(run_processes)"
ok '... and one that was killed' wait_text 'process has ended'
keys c
ok '... and resumes its run' poll has_state second running
kill -STOP "$(console_pid)"
is 'a suspended console stalls no run' "$(answer_of .complete reassign --control second --pause --operate --execute)" '0 true'
kill -CONT "$(console_pid)"
wait_text PAUSED
keys c
ok 'a console steers its own run without a question' wait_text RUNNING
keys :quit Enter
ok 'quitting asks about the run' wait_text 'type leave or interrupt'
answer yes
ok '... and yes is no answer' wait_text 'Type leave or interrupt'
keys C-u && answer leave
ok 'leave ends the console' ended_with 0
ok '... names the process' stderr_has "continues in process $(run_processes)"
ok '... and leaves it running' has_state second running
open_console
wait_text RUNNING
send C-c
ended_with 130
ok 'Ctrl-C spares the runs of other consoles' has_state second running
ok '... and says so' stderr_has 'continues in process'
arrive second
poll has_no_run_process

open_console
begin third
keys 2 /thi && send C-c
ok 'Ctrl-C cancels a filter, and the console stays' wait_text -E '^. *fourth '
for key in : a; do
    keys $key && wait_gone 'q back' && send C-c
    ok "... and likewise what $key opens" wait_text 'q back'
done
send C-c
ok 'Ctrl-C outside a prompt ends the console' ended_with 130
ok '... and leaves its run running' has_state third running
ok '... and says how to stop it' stderr_has '--stop'
kill -INT "$(run_processes)"
poll has_no_run_process
open_console
resume third
poll has_state third running
keys :quit Enter && answer interrupt
ended_with 0
ok 'the answer interrupt ends the process of the run' has_state third interrupted
ok '... and says how to resume' stderr_has '--resume third-'
arrive third
must alone reassign --resume third --operate --execute

open_console
pkill -KILL -P "$(console_pid)" -x kafops-launcher
prepare fourth && confirm_run
ok "the console says if a run's process can't start" wait_text "can't start its process"
is '... and nothing is sent' "$(requests 'change order fourth=')" 0
open_console
resume fourth
ok '... until the run is resumed' poll has_requests 'change order fourth=' 1
done_testing
