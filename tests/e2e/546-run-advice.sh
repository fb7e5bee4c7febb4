#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# What kafops says about a run is true, and the commands that it prints work as printed: in another
# folder, and without the variables of the first command.
# The broker is tests/peer/controller, which takes no change. Broker 2 is down for good.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

CLUSTER_ID=kNv3pXoQTmuHx2d0aFqZxw
RATE=follower.replication.throttled.rate
runs_dir="the team's runs"
folder=$scratch/$runs_dir/$CLUSTER_ID
output=$scratch/output

peer_answers() { IFS= read -r -t 60 _ <&"${PEER[0]}" || bail_out "the controller doesn't answer"; }

# write_run ID STATE [JQ]: a run that adds broker 2 to t.00, changed by the jq program.
write_run()
{
    rm -rf "$folder"
    mkdir -p "$folder"
    jq -n --arg id "$1" --arg state "$2" --arg cluster "$CLUSTER_ID" --argjson now "$(now_ms)" \
        --argjson czxid "$czxid" --arg rate "$RATE" '
        def ended: .ended_at = $now;
        def throttled: .rates = [{broker: 2, setting: $rate, wanted: 5000, values: [5000]}];
        {version: 1, id: $id, ended_at: 0, cluster_id: $cluster, started_at: $now, mode: "active",
            log_dir_sizes: [], rates: [], lists: [], notes: [],
            partitions: [{topic: "t.00", partition: 0, replicas: [1, 2], from: [1], czxid: $czxid,
                bytes: 1000, state: $state, accepted: true}]} | '"${3:-.}" >"$folder/$1.json"
}

# set_replicas REPLICAS ADDING: of t.00.
set_replicas()
{
    printf 'set\t/brokers/topics/t.00\t{"version":3,"partitions":{"0":[%s]},"adding_replicas":{%s},"removing_replicas":{}}\n' \
        "$1" "${2:+\"0\":[$2]}" | sandbox zk-batch >&2
}

# as_printed COMMAND: runs a line of shell in another folder, and prints the exit status.
as_printed()
{
    diag "\$ $1" >&2
    (cd "$scratch/elsewhere" && isolated PATH="$scratch/bin:$PATH" bash -c "${1:-false}") >"$output" 2>&1
    echo $?
    diag <"$output" >&2
}

# reassign OPTIONS: the first command, with relative paths and a variable. Prints the exit status.
reassign()
{
    as_printed "cd .. && KAFOPS_RUNS_DIR=${runs_dir@Q} kafops reassign --config 'my config' --cluster test $*"
}

# printed REGEX: the last output's command that matches, with its continuation lines.
printed() { sed -z 's/\\\n//g' "$output" | grep -o 'kafops [a-z]* --.*' | grep -m 1 -e "$1"; }

to_add() { sed -n 's/.*, add: //p' "$output"; }

said() { grep -qF -- "$1" "$output"; }

json() { grep '^{' "$output" | jq -r "$1"; }

screen_has_wrapped() { screen | tr -d ' \n' | grep -qF -- "${1// /}"; }

saved_mode_is() { [ "$(jq -r .mode "$folder/$1.json")" = "$2" ]; }

is_order_in_force() { [ "$(jq .open_order "$folder/$1.json")" != true ]; }

has_ended() { [ "$(jq .ended_at "$folder/$1.json")" != 0 ]; }

zk_up
coproc PEER { exec "$top_builddir/tests/peer/controller" "$KAFOPS_ZK" "$scratch/peer.log"; }
peer_pid=$!
peer_answers
echo 'topics t 1' >&"${PEER[1]}"
peer_answers
czxid=$(($(sandbox zk-4lw srvr | sed -n 's/^Zxid: //p'))) # the last transaction has created the topic
printf 'set\t/config/topics/t.00\t{"version":1,"config":{"min.insync.replicas":"1"}}\n' | sandbox zk-batch >&2
mkdir "$scratch/bin" "$scratch/elsewhere"
ln -s "$KAFOPS" "$scratch/bin/kafops"
printf '[profile test]\nzookeeper = %s\n' "$KAFOPS_ZK" >"$scratch/my config"
chmod 600 "$scratch/my config"
console=(--zookeeper "$KAFOPS_ZK" --runs-dir "$scratch/$runs_dir")

# ---- the report, the undo, and what follows from it ----
set_replicas 1,2 ''
write_run grow 'done' 'ended | .partitions[0].arrived = true'
is 'the report is printed' "$(reassign --report grow)" 0
undo=$(printed --undo) export_plan=$(printed 'output plan')
is 'its command for the plan works' "$(as_printed "$export_plan")" 0
is '... and writes the plan' "$(jq -c '.partitions[0].replicas' "$scratch/elsewhere/plan.json")" '[1,2]'
is 'its command for the undo works' "$(as_printed "$undo")" 0
is '... and demands no count' "$(to_add)" '--operate --execute'
is 'with these options, the undo starts' "$(as_printed "$undo $(to_add) --for 1")" 4
is 'the command to resume it works' "$(as_printed "$(printed --resume) --for 1")" 4
is '--verify finds the open run' "$(reassign --verify --reassignment-json-file elsewhere/plan.json)" 5
is '... and its command to resume works' "$(as_printed "$(printed --resume) --for 1")" 4
cancel='--cancel --operate'
is 'a cancel has a dry run' "$(reassign "$cancel")" 0
is '... which names only the missing options' "$(to_add)" '--execute --expect-partitions 1'

write_run mailed 'done' 'ended | .partitions[0].arrived = true'
mv "$folder/mailed.json" "$scratch/from mail.json"
is 'a run file elsewhere has a report' "$(reassign --report "'from mail.json'")" 0
is '... whose undo names the file' "$(as_printed "$(printed --undo)")" 0

# ---- text, JSON and exit status ----
write_run drain 'done' '.goal = "drain 1" | .partitions += [.partitions[0] + {topic: "u", partition: range(184)}]'
is 'a drained broker that is not empty fails the run' "$(reassign --resume --operate --execute --json)" 5
is '... and the JSON says why' "$(json '.unmet[].kind')" goal-missed
is '... and names a report with every partition' "$(grep -c '^  u [0-9]' "$(json '.runs[0].report')")" 184

# ---- a broker that never returns ----
set_replicas 1 ''
printf 'create-r\t/config/brokers/2\t{"version":1,"config":{"%s":"5000"}}\n' "$RATE" | sandbox zk-batch >&2
write_run lost cancelled 'throttled | .mode = "cancelling"'
is 'a cancel finds nothing to cancel' "$(reassign --cancel)" 0
ok '... and says what is left' said 'Left: the throttle on broker 2 (down).'
resume=$(printed --resume)
reassign --cancel --json >/dev/null
is '... also to a script' "$(json '.unmet[].kind')" throttle-remains
is 'its command to resume leaves the run open' "$(as_printed "$resume")" 5
is 'the command to close it works' "$(as_printed "$(printed --close) --json")" 0
ok '... and ends the run' has_ended lost
is '... and names the throttle' "$(json '.unmet[] | "\(.kind) \(.broker)"')" 'throttle-remains 2'

write_run lost cancelled 'throttled | .mode = "cancelling"'
console_start "${console[@]}" --operate
wait_text 'Run lost is'
keys :runs Enter Enter
ok 'the page of the run says what is left' wait_text 'Left: the throttle on broker 2'
ok '... and offers no cancel' screen_lacks 'C cancel'
keys X
answer yes
ok 'X closes the run' poll has_ended lost
wait_text ' REPORT '
ok '... and the console shows the whole path of the report' screen_has_wrapped "$folder/lost.report.txt"
ok '... only once' screen_lacks 'Report:'
terminals_stop

# ---- a journal without room ----
set_replicas 1,2 ''
write_run grow 'done' 'ended | .partitions[0].arrived = true'
mkdir -p "$scratch/full/kafops"
head -c 65536 /dev/zero | tr '\0' '\n' >"$scratch/full/kafops/journal"
is 'a run is refused if the journal is full' \
    "$(as_printed "ulimit -f 64; XDG_STATE_HOME=$scratch/full $undo --operate --execute --for 3")" 3
ok '... with the cause' said 'File too large'
is '... before it has a file' "$(ls "$folder")" grow.json

mkdir "$scratch/read-only"
at_exit "umount ${scratch@Q}/read-only 2>/dev/null"
echo '{"partitions":[{"topic":"t.00","partition":0,"replicas":[1]}]}' >"$scratch/plan.json"
if mount -t tmpfs -o ro kafops-test "$scratch/read-only" 2>/dev/null; then
    reassign --runs-dir read-only/runs --reassignment-json-file plan.json --operate --execute \
        --expect-partitions 1 >/dev/null
    ok 'a runs folder on a read-only disk is refused with the cause' said 'Read-only file system'
else
    skip 'a runs folder on a read-only disk is refused with the cause' "can't mount a tmpfs"
fi

# ---- a broker that takes no throttle ----
set_replicas 2,1 1
printf 'set\t/brokers/topics/t.00/partitions/0/state\t%s\n' \
    '{"controller_epoch":1,"leader":2,"version":1,"leader_epoch":1,"isr":[2]}' | sandbox zk-batch >&2
write_run back copying '.partitions[0] += {replicas: [2, 1], from: [2]}'
is 'a throttle that the broker cannot set fails' \
    "$(reassign --control back --throttle 1MB --operate --execute)" 5
ok '... after a few attempts, not after --timeout' said 'continue at their previous rate'

# ---- a suspended process ----
journal=$scratch/.local/state/kafops/journal
printf 'set\t/brokers/topics/t.00/partitions/0/state\t%s\n' \
    '{"controller_epoch":1,"leader":1,"version":1,"leader_epoch":2,"isr":[1]}' | sandbox zk-batch >&2
set_replicas 1,2 2
write_run grow copying '.mode = "paused"'
shell_start
send "\$KAFOPS ${console[*]@Q} --operate" Enter
wait_text 'Run grow is paused'
console_also "${console[@]}"
wait_text 'Run grow is paused'
console_select 0
send :runs Enter Enter c
poll saved_mode_is grow active
poll is_order_in_force grow # until then, the console would replace a process that hangs
console_select 1
ok 'a message about a paused run ends with the pause' wait_gone 'is paused'
console_select 0
kill -STOP "$(run_processes)"
wait_text STALLED
reassign --runs --json >/dev/null
is '--runs shows the stalled run' "$(json '.items[0].state')" stalled
mv "$journal" "$journal.kept" && mkdir "$journal" # so that the sender can't take over
is 'an order for it times out' "$(reassign --cancel --operate --execute --expect-partitions 1 --timeout 3s)" 4
ok '... and is withdrawn' said 'The request is withdrawn'
rmdir "$journal" && mv "$journal.kept" "$journal"
kill -CONT "$(run_processes)"
wait_text 'RUNNING'
is 'after SIGCONT, the next order is taken' "$(reassign --control grow --throttle none --operate --execute)" 0
ok '... and the cancel is not' saved_mode_is grow active

interrupt_runs
shell_start
send "\$KAFOPS reassign ${console[*]@Q} --operate --execute --resume" Enter
wait_text 'with 1 partition'
send C-z
ok 'Ctrl-Z warns in a batch run' wait_text 'the run is suspended too'
wait_text Stopped
send fg Enter
is_running() { reassign --runs --json >/dev/null && [ "$(json '.items[0].state')" != stalled ]; }
poll is_running
is '... which continues after fg' "$(reassign --control grow --pause --operate --execute)" 0
terminals_stop

# ---- the first message of a console ----
write_run grow copying '.mode = "paused"'
jq -c --arg at "$(date -u +%FT%T.000Z)" --arg cluster "$CLUSTER_ID" \
    '.at = $at | .cluster_id = $cluster | .run = "grow"' \
    <(head -n 1 "$top_srcdir/tests/released/78d5035/journal") >>"$scratch/.local/state/kafops/journal"
console_start "${console[@]}"
ok 'an unanswered request of a run does not hide the run' wait_text 'Run grow is paused: 0 of 1 done, 1 moving'
ok '... and does not mark the journal' screen_lacks -E '8 (journal|jrnl)!'
set_replicas 1,2 ''
ok 'the message follows the moves' wait_gone '1 moving'
terminals_stop

peer_input=${PEER[1]}
exec {peer_input}>&-
wait "$peer_pid"
done_testing
