#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
cd "$scratch" || exit

runs=$XDG_STATE_HOME/kafops/runs/scripted
has_state() { [ "$(answer_of ".items[] | select(.name == \"$1\").state" reassign --runs)" = "0 \"$2\"" ]; }
arrive() { given "{topics: {$1: {partitions: {\"0\": {replicas: [3], isr: [3], adding: [], removing: []}}}}}"; }
leap() { ln -sfn "$1" leap; }

# detach TOPIC OPTION...: starts a move to broker 3 with a copy of kafops, and prints the exit status.
detach()
{
    echo "{\"goal\":\"$1\",\"partitions\":[{\"topic\":\"$1\",\"partition\":0,\"replicas\":[3]}]}" >plan.json
    rm -f leap
    cp "$KAFOPS" kafops
    isolated JITTER_ONLY=none JITTER_LEAP="$scratch/leap" LD_PRELOAD="$top_builddir/tests/tools/jitter.so" \
        ASAN_OPTIONS=detect_leaks=0:verify_asan_link_order=0 ./kafops reassign --bootstrap-server "$address" \
        --reassignment-json-file plan.json --throttle 1MB --operate --execute --expect-partitions 1 --detach \
        "${@:2}" </dev/null 2>&1 | cat >answer.log
    echo "${PIPESTATUS[0]}"
    rm kafops
}

brokers_with '{kraft: true, ends_moves: false, apis: {handshake: [0, 1], authenticate: [0, 1]},
    brokers: {"1": {}, "2": {}, "3": {}},
    topics: ({plain: 0, full: 0, lost: 0, token: 0} | map_values({partitions: {"0": {size: 50000000}}}))}'

console_start KAFOPS_VIEW= KAFOPS_NO_PANES= --bootstrap-server "$address"
wait_text HEALTHY
is '--detach refuses a time limit' "$(detach plain --for 1m)" 2
is '--detach returns, and closes its output' "$(detach plain --command-config <(
    echo 'security.protocol=SASL_PLAINTEXT'
    echo 'sasl.mechanism=PLAIN'
    echo 'sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="u" password="a-secret-word";'
))" 0
ok '... and names the process' warns "continues in process $(run_processes) on"
is '... which ps shows with its run' "$(ps -o args= -p "$(run_processes)" | xargs)" 'kafops-run plain'
ok 'the process logs in with settings from a pipe, although the program is gone' poll has_requests 'change order plain=' 1
is '... which reach no file and no argument' "$(grep -rlas a-secret-word "$XDG_STATE_HOME" "/proc/$(run_processes)/"{cmdline,environ})" ''
wait_text '0 of 1 done, 1 moving'
ok 'a console that was open before the run stays on its view' screen_has 'Under-replicated'
terminals_stop
kill -TERM "$(run_processes)"
poll has_no_run_process
ok 'SIGTERM leaves the run resumable' has_state plain interrupted
ok '... and status warns, because a shutdown sends it too' grep -q 'has lost its driver' <(alone status)
must alone reassign --control plain --pause --operate --execute
is '--resume takes --detach and orders' \
    "$(answer_of '.runs[0].state' reassign --resume plain --continue --detach --operate --execute)" '0 "running"'
arrive plain
ok 'the run ends' poll has_state plain 'done'
poll has_no_run_process

detach full --log-dir-size 1GB >/dev/null
poll has_requests 'change order full=' 1
is 'the start of a process is no warning' "$(grep -c 'Warning resolved' "$runs"/full-*.json)" 0
given '{topics: {other: {partitions: {"0": {replicas: [3], size: 900000000}}}}}'
ok 'a full target disk pauses the run' poll has_state full paused
console_start KAFOPS_VIEW= --operate --bootstrap-server "$address"
ok '... and a console has its reason and its question' wait_text 'to cancel the copies into the full disk'
terminals_stop
is '... while the copy stays' "$(requests 'change order full=')" 1
leap 61
ok 'without an answer, the run cancels the copy' poll has_requests 'change order full=1' 1
given '{topics: {other: null, full: {partitions: {"0": {replicas: [1], isr: [1], adding: [], removing: [], epoch: 2}}}}}'
ok '... and ends' poll has_no_run_process
ok '... as cancelled' has_state full cancelled

detach lost >/dev/null
poll has_requests 'change order lost=' 1
given '{brokers: {"*": {up: false}}}'
poll grep -q 'is stale' "$runs"/lost-*.json
leap 901
ok 'a process that has lost its cluster for good ends' poll has_no_run_process
given '{brokers: {"*": {up: true}}}'
ok '... and status warns of that' grep -q '^KAFOPS WARNING - run lost has lost its driver' <(alone status --output nagios)
console_start --operate --bootstrap-server "$address"
ok '... and the next console says why' wait_text 'No connection for 15m'
ok '... and offers the run' screen_has 'Run lost is unfinished'
keys Down
ok "the other run's end follows after a key" wait_text 'Run full: cancelled'
terminals_stop

printf '#!/bin/sh\nmkdir used 2>/dev/null && echo a-token\n' >once && chmod +x once
printf '%s\n' security.protocol=SASL_PLAINTEXT sasl.mechanism=OAUTHBEARER "sasl.oauthbearer.token.command=$scratch/once" >once.properties
detach token --additional --command-config once.properties >/dev/null
status_has() { alone status 2>&1 | tr -s '\n ' ' ' | grep -q "$1"; }
ok "status says why a run's process can't log in" poll status_has 'Run token has a driver that can.t act.*token.command: the command exited'
interrupt_runs
done_testing
