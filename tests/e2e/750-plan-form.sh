#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Plans a drain by keys while the cluster changes, then runs the commands that the console shows.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
COLUMNS=120 LINES=40

kafka_up "${1:-2.8.2}" 4
printf '%s\n' 'orders 2 @3,1' 'scratch 1 @3,1' | sandbox make
sandbox fill orders 200000 >/dev/null

enter() { keys C-u && typed "$1" && keys Enter; }
# shown ACTION: runs the command of step 4 with Kafka's own tool.
shown()
{
    local words
    read -ra words < <(sed -n "/\.sh --$1/,/json-file/p" "$scratch/commands" | tr -d '\\\n')
    sandbox kafka reassign-partitions "${words[@]:1}" 2>&1 | tee -a "$scratch/tool.log"
}
is_complete() { [ "$(shown verify | grep -c 'partition orders-. .*complete')" = 2 ]; }

console_start --zookeeper "$KAFOPS_ZK"
wait_text ' live ' && wait_text '4/4 brokers' && wait_text scratch
keys 3 ':sort broker' Enter g Down Down R
ok 'R proposes the broker under the cursor' wait_text -E '^ +3 .*\[x\] +- '
keys Enter && wait_text '[Plan]'
ok 'the drain is planned with sizes' wait_text -E '3 partitions change, [0-9.]+ [KM]iB to copy; 0 errors'
keys m ':sort topic' Enter g e C-u 1,1
ok 'an error appears while typing' wait_text -E 'orders +0 +ERR .*error: broker 1 twice'
keys BSpace 2
ok '... and vanishes' wait_text '0 errors'
keys Enter Down e && enter 1,4
wait_text -E 'orders +1 .*3 > 4'

sandbox kill-broker 4
printf 'create\t/admin/delete_topics/scratch\t\n' | sandbox zk-batch >/dev/null
ok 'a broker that dies is an error in its row' wait_text -E 'orders +1 .*3 ?> ?4.*error: .*down'
ok 'so is a deleted topic' wait_text -E 'scratch +0 +ERR .*error'

kill -KILL "$(console_pid)"
console_also --zookeeper "$KAFOPS_ZK"
wait_text ' live ' && wait_text -E '3/. brokers' && wait_text orders
keys 7 d
ok 'after SIGKILL the menu offers the draft' wait_text -E '> Open a draft +drain-3, last changed'
keys Enter m
ok '... with the first edit' wait_text -E 'orders +0 .*3 > 2'
ok '... and the second' wait_text -E 'orders +1 .*3 ?> ?4'
keys ':sort topic' Enter G x g f
ok 'x and f repair the plan' wait_text -E '2 partitions change, .* to copy; 0 errors'

keys A D U c && enter 10MiB/s
ok 'the forecast has the throttle' wait_text -E 'Time +[0-9]+s to'
ok '... and the empty broker' wait_text -E '^ +3 +[0-9]+ KiB .* 0 B '
keys Enter && enter "$scratch/plan.json"
ok 'step 4 shows the commands' wait_text 'execute --throttle 10485760'
wait_text 'Press 5 to follow the moves'    # the line below the last command
screen >"$scratch/commands"
ok "Kafka's tool starts the saved plan" grep -q 'Successfully started' <<<"$(shown execute)"
ok '... and verifies it' poll is_complete
ok 'the form shows the end' wait_text 'The cluster matches the plan'
done_testing
