#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# A deletion on Kafka 2.8.2 during which things happen: a broker dies while the question is open, so that nothing is sent before the difference was
# shown; then somebody takes the marker away, and the console puts it again.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
command -v jq >/dev/null || skip_all "jq is not installed"
COLUMNS=120
WAIT=90

kafka_up "${1:-2.8.2}" 3 --zk-set maxSessionTimeout=60000 --set '*:auto.create.topics.enable=false'
controller=$(sandbox controller)
dead=$((controller % 3 + 1))
printf '%s\n' 'here 1 3' 'there 1 3' 'quick 1 1' | sandbox make
cluster=$(sandbox zk-get /cluster/id | jq -r .id | cut -c1-6)

is_marked() { sandbox zk-get /admin/delete_topics/there >/dev/null 2>&1; }
is_not_marked() { ! is_marked; }
is_gone() { is_not_marked && ! sandbox zk-get /brokers/topics/there >/dev/null 2>&1; }
# The check for writes can end with a warning, which discards a typed answer.
writes_checked() { wait_text -E "No writes to this topic|Can't tell whether this topic receives writes"; }

console_start --zookeeper "$KAFOPS_ZK" --operate
wait_text '3/3 brokers' && wait_text 'live' && wait_text 'there'

# It does not see the marker, for it stands still until the topic is gone.
"$KAFOPS" deletions --zookeeper "$KAFOPS_ZK" --zk-session-timeout 60s --watch >"$scratch/watch" 2>"$scratch/watch.err" &
watch=$!
at_exit '[ -z "$watch" ] || kill -KILL "$watch"'
poll grep -q '"snapshot"' "$scratch/watch"
kill -STOP "$watch"
sandbox kafka topics --delete --topic quick >"$scratch/tool" 2>&1
poll eval '! sandbox zk-get /brokers/topics/quick >/dev/null 2>&1 && ! sandbox zk-get /admin/delete_topics/quick >/dev/null 2>&1'
kill -CONT "$watch"
poll grep -q '"event":"done","topic":"quick"' "$scratch/watch"
is 'a deletion that was too quick to follow is told as what it is' \
    "$(jq -rs 'map(select(.topic == "quick") | .event + (.text // "" | capture("(?<t> without a deletion marker. The deletion was too fast to follow)").t // "")) | join(",")' "$scratch/watch")" \
    'znode-gone,done without a deletion marker. The deletion was too fast to follow'
kill "$watch"
wait "$watch"
watch=

keys '*'
typed there
keys Enter
wait_text -E '^ 1 topic selected'
keys D
ok 'what is well goes to the question at once' wait_text "Type the topic's name to delete it:"
writes_checked
mkdir -p "$scratch/.local/state/kafops/journal"
answer there
wait_text "Type the cluster's"
answer "$cluster"
ok 'what can not be written down is not sent' wait_text 'NOT SENT'
ok '... and it is said to the end, with what to do' wait_text 'Move it away'
rmdir "$scratch/.local/state/kafops/journal"
keys Enter
ok '... which is gone on from' wait_text "Type the topic's name to delete it:"
sandbox kill-broker "$dead"
ok 'a broker dies meanwhile' wait_text '2/3 brokers'
ok 'then it is the check again, and the difference is shown' wait_text -E 'CHANGED since you pressed D. Nothing was sent'
ok '... in words' wait_text -E "broker $dead is down: 1 replica will wait"
ok '... really nothing' is_not_marked
writes_checked
keys Enter
ok 'it can be gone on with' wait_text "Type the topic's name to delete it:"
answer there
wait_text "Type the cluster's"
answer "$cluster"
ok 'it is queued' poll is_marked
is 'the snapshot of --watch has JSON fields, also without --json' "$(XDG_STATE_HOME=$scratch/other "$KAFOPS" deletions --zookeeper "$KAFOPS_ZK" \
    --topic there --watch --for 1s | jq -rs '.[0].snapshot.items[0].blockers | type')" array
ok '... and waits' wait_text -E "there +waiting .*broker $dead down"
sandbox zk delete /admin/delete_topics/there >/dev/null 2>&1
keys Enter
ok 'a marker that is taken away is noticed' wait_text 'Write the deletion marker again'
keys G
ok '... and removing one is advised against' wait_text "Don't remove the deletion marker"
keys a
ok 'it can be put again from here' wait_text '> write the marker again'
keys Enter
wait_text 'Write the deletion marker of 1 topic in'
writes_checked
keys Enter
ok 'what that goes around is said' wait_text "bypasses Kafka's ACLs"
answer there
wait_text "Type the cluster's"
answer "$cluster"
ok 'the marker is there again' poll is_marked
sandbox start-broker "$dead"
ok 'and with the broker the topic goes' poll is_gone
keys 2 q
ok 'it ends' ended_with 0
is 'the journal has both ways' "$(journal '[.items[] | select(.phase == "outcome") | .command + "/" + .way + "=" + .items[0].outcome] | join(" ")')" \
    'delete-topics/api=taken mark-topics/znode=taken'
is 'the other topic is there' "$(sandbox zk-get /brokers/topics/here >/dev/null 2>&1 && echo yes)" yes
done_testing
