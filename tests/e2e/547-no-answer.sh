#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# A request that is not answered (tests/peer/controller beside a real ZooKeeper): who leaves it behind is told so, on the screen and on the terminal
# that is left; the next start knows of it, asks for the topic once more only knowingly, and kafops delete not at all.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

COLUMNS=120
zk_up
coproc PEER { exec "$top_builddir/tests/peer/controller" "$KAFOPS_ZK" "$scratch/peer.log" 2>"$scratch/peer.err"; }
# said_by COMMAND...: the peer's answer to a line.
said_by()
{
    printf '%s\n' "$*" >&"${PEER[1]}"
    IFS= read -r -t 60 _ <&"${PEER[0]}" || bail_out "the controller doesn't answer: $* $(cat "$scratch/peer.err")"
}
IFS= read -r -t 60 _ <&"${PEER[0]}" || bail_out "no controller: $(cat "$scratch/peer.err")"
said_by topics quiet 3
said_by plan 600000 0 keep

arrived() { grep -c ' arrived ' "$scratch/peer.log"; }
has_arrived() { [ "$(arrived)" = "$1" ]; }
type_name() { wait_text "Type the topic's name" && wait_appraised && answer "$1"; }
# Asks for the topic under the cursor, whatever the check says.
delete_it()
{
    keys D
    wait_text -E "Press Enter to continue|can't be undone" || return
    screen_lacks 'Press Enter to continue' || keys Enter
    type_name "$1" && poll has_arrived "$2"
}
printf '[profile k]\nzookeeper = %s\nmany-topics = 1000\nmany-percent = 100\n' "$KAFOPS_ZK" >"$scratch/config"
cluster=(--config "$scratch/config" --cluster k)
batch() { env XDG_STATE_HOME="$scratch/.local/state" "$KAFOPS" "$@"; }

console_start "${cluster[@]}" --operate
ok 'there are topics' wait_text -E 'quiet\.02' && wait_text ' live '
ok 'one is asked for, and no answer comes' delete_it quiet.00 1 || bail_out "it was not asked for: $(screen)"
console_also "${cluster[@]}" --operate
wait_text ' live ' && wait_text -E 'quiet\.02'
ok 'of a request of another console that goes on nothing is said to be wrong' screen_lacks -E 'OUTCOME UNKNOWN|8 (journal|jrnl)!'
keys 8
ok 'view 8 says who carries it out' wait_text -E 'sending, process [0-9]+'
keys C-c
console_select 0
keys q q
ok 'q says that there is no answer yet' wait_text -E 'delete-topics [0-9a-f]{16} has no answer yet. Press q again to quit anyway'
keys q
pid=$(console_pid)
ok 'q again ends it' ended_with 0
ok 'with a line on the terminal' wait_text -E 'no answer yet to delete-topics [0-9a-f]{16}'
# tmux sometimes leaves a zombie, which the next console would take for a running kafops.
tmx kill-server
poll test ! -e "/proc/$pid"

console_start "${cluster[@]}" --operate
ok 'the next start says so at once' wait_text -E 'delete-topics [0-9a-f]{16}: OUTCOME UNKNOWN. Press 8 to see how to find out'
ok 'and marks the view that tells more' screen_has -E '8 (journal|jrnl)!'
wait_text -E 'quiet\.00 +1 .* 0 B'
keys D
screen_says() { screen | tr -s ' \n' ' ' | grep -Eq "$1"; }
ok 'asked for again, the check warns' poll screen_says 'already requested this deletion at [^(]*\(journal [0-9a-f]{16}\), outcome unknown'
ok 'and the broker is named' poll screen_says 'Broker 1 may'
keys Escape
keys C-c
is 'kafops delete does not ask for it again' \
    "$(batch delete "${cluster[@]}" --topic 'quiet.*' --operate --json | jq -r '[.items[] | .topic + "=" + .action] | join(" ")')" \
    'quiet.00=refused quiet.01=would-delete quiet.02=would-delete'
is 'and says why' "$(batch delete "${cluster[@]}" --topic 'quiet.00' --operate --execute --expect-count 1 --json | jq -r '.items[0] | .error')" 'asked-before'

# ---- the connection breaks: ZooKeeper shows the outcome ----
# The controller ends at a second request while the first one is under way.
journal() { batch journal --json | jq -r '[.items[] | select(.phase == "outcome")] | last | .items[0] | .topic + "=" + .outcome + " " + .text'; }
peer_in=${PEER[1]}
console_start "${cluster[@]}" --operate
wait_text ' live ' && wait_text -E 'quiet\.02' && keys 2
# kafops looks for the marker for 10 s, and a JVM's start can take longer. The tool opens the pipe when it has connected.
mkfifo "$scratch/marker"
{ sandbox zk-batch "$scratch/marker" >/dev/null || : <>"$scratch/marker"; } &
exec {marker}>"$scratch/marker"
wait_text -E 'quiet\.02' && keys Down D
type_name quiet.01
ok 'without an answer the topic is not said to be queued' wait_text 'sent, checking the outcome: sent, no answer'
keys q q
screen_has 'has no answer yet' || keys q
ok 'q warns of the request' screen_has 'has no answer yet'
printf 'create\t/admin/delete_topics/quiet.01\tnull\n' >&"$marker"
exec {marker}>&-
wait $!
ok '... until its marker is there' wait_text '1 topic is queued for deletion'
ok '... and the warning ends with the request' screen_lacks 'has no answer yet'
is '... as the journal says, too' "$(journal)" 'quiet.01=taken queued for deletion: no answer, but the deletion marker is in ZooKeeper'
keys C-c
exec {peer_in}>&-
done_testing
