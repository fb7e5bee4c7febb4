#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Deletes and elects on the Kafka version in $1, by batch commands and by keys. kafops never gets
# ZooKeeper's address; the test reads ZooKeeper to see what Kafka did.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
version=${1:-2.8.2}
command -v jq >/dev/null || skip_all "jq is not installed"

kafka_up "$version" 2 --set '*:auto.leader.rebalance.enable=false' --set '*:auto.create.topics.enable=false'
stays=$(sandbox controller)
stops=$((3 - stays))
printf "%s @$stops,$stays\n" 'quick 2' 'keys 1' 'waits 2' 'watched 1' 'again 1' 'lead.batch 1' 'lead.keys 1' |
    sandbox make
alone=(--bootstrap-server "$KAFOPS_BOOTSTRAP")
execute=(--operate --execute --expect-count 1)
(umask 077 && printf '[profile t]\nmany-percent = 100\n' >"$scratch/config")
alone+=(--config "$scratch/config" --cluster t)

# run FILTER ARG...: prints the exit status, and what jq's FILTER makes of the answer.
run()
{
    isolated "$KAFOPS" "${@:2}" "${alone[@]}" --json >"$scratch/out"
    echo "$? $(jq -r "[$1] | join(\" \")" "$scratch/out")"
}
prints() { [ "$(run "${@:2}")" = "$1" ]; }
exists() { sandbox zk-get "/brokers/topics/$1" >/dev/null 2>&1; }
is_gone() { ! exists "$1"; }
selects() { keys 2 '*' && typed "$1" && keys Enter && wait_text '1 topic selected'; }
# confirms NAME: a warning makes the check wait for Enter, and a late one discards the answer.
confirms()
{
    screen_has "Type the topic's name" || keys Enter
    wait_appraised
    answer "$1"
}

# ---- all brokers are up ----
console_start "${alone[@]}" --operate
wait_text 'lead.keys'
is 'read-only mode deletes nothing' "$(run '.items[].action' delete --topic quick --execute --expect-count 1)" '3 refused'
is '--wait follows a deletion to its end' \
    "$(run '.items[] | .action, .state' delete --topic quick "${execute[@]}" --wait --for 40)" '0 requested done'
ok '... which ZooKeeper confirms' is_gone quick
limits=
[ "$version" != 2.5.1 ] || limits=no-topic-id
is '... and the check names its limits' \
    "$(jq -r '[.items[].findings[].kind | select(. == "no-topic-id")] | join(" ")' "$scratch/out")" "$limits"
is 'deletions says that other deletions are unknown' \
    "$(run '.complete, (.warnings[] | test("Other deletions are unknown"))' deletions)" '5 false true'

selects keys && keys D
wait_text 'Delete 1 topic'
confirms keys
ok 'D deletes a topic' wait_text -E 'keys +done'
ok '... which ZooKeeper confirms' is_gone keys

selects again && keys D && wait_text 'Delete 1 topic'
run '' delete --topic again "${execute[@]}" --wait --for 40 >/dev/null
wait_text 'no longer list the topic'
sandbox make again 1 2
ok 'a topic that was recreated after the selection is left alone' wait_text 'deleted and recreated after you selected'
keys Enter q

# ---- a broker is dead ----
sandbox stop-broker "$stops" >/dev/null
poll prints '0 down' ".items[] | select(.broker == $stops) | .state" brokers
is 'a deletion that waits is not called done' \
    "$(run '.items[] | .action, .state' delete --topic waits "${execute[@]}" --wait --for 3)" '4 requested waiting'
ok '... and ZooKeeper still has the topic' exists waits
is 'the next kafops names the broker' \
    "$(run '.items[] | .topic, .state, .replicas_by_phase.done, (.blockers[] | .kind, .broker, .certainty)' deletions)" \
    "5 waits waiting 2 broker-down $stops likely"
is 'a second request is not sent' "$(run '.items[].action' delete --topic waits "${execute[@]}")" '0 already-queued'
keys 4
ok "the console shows another process's request" wait_text -E "waits +waiting .*broker $stops down"
keys / && typed waits && keys Enter Enter
ok '... and the controller says that the topic is still queued' wait_text "name can't be used"
isolated "$KAFOPS" deletions "${alone[@]}" --watch --for 100 >"$scratch/watch" 2>/dev/null &
watcher=$!
at_exit "kill $watcher 2>/dev/null"
poll test -s "$scratch/watch"
isolated "$KAFOPS" delete --topic watched "${alone[@]}" "${execute[@]}" --wait --for 100 >"$scratch/waited.log" 2>&1 &
waiter=$!
poll grep -q '"event":"blocked","topic":"watched"' "$scratch/watch"

# ---- it is back ----
sandbox start-broker "$stops" >/dev/null
ok '--wait ends after the return of the broker' wait "$waiter"
ok '... and so does the deletion in the console' wait_text 'every broker that had a replica'
ok '... and in a read-only --watch' poll grep -q '"event":"done","topic":"waits"' "$scratch/watch"
ok '... which ZooKeeper confirms' is_gone waits

PAUSE=0.5 poll prints '0 would-elect would-elect' '.items[].action' elect --topic 'lead\..*'
is 'elect --from brokers elects' \
    "$(run '.items[].action' elect --topic lead.batch --from brokers --operate --execute)" '0 elected'
keys 2 && wait_text 'all in sync' # the console polls, so it may know less than the command
selects lead.keys && keys E && wait_text 'Elect 1 preferred leader' && keys Enter
ok 'E elects' wait_text '1 leader is elected'
ok '... and both partitions have their preferred leader' \
    poll prints "0 $stops $stops" '.items[].leader' describe --topic 'lead\..*'
done_testing
