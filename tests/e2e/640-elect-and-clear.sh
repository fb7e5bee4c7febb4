#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Elects preferred leaders and removes leftover throttles on the Kafka version in $1, by batch commands and
# by keys. ZooKeeper's nodes show what Kafka did.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
version=${1:-2.8.2}
command -v jq >/dev/null || skip_all "jq is not installed"

kafka_up "$version" 2 --set '*:auto.leader.rebalance.enable=false' \
    --zk-set maxSessionTimeout=180000 --set '*:zookeeper.session.timeout.ms=180000' \
    --set '*:replica.lag.time.max.ms=180000'
stays=$(sandbox controller)
stops=$((3 - stays))
printf "%s @$stops,$stays\n" '__consumer_offsets 1' 'batch 2' 'one 2' 'rest 1' | sandbox make
rate=leader.replication.throttled.rate list=leader.replication.throttled.replicas
(umask 077 && printf '[profile now]\nleftover-minutes = 0\n' >"$scratch/config")
now=(--config "$scratch/config" --cluster now)

kafops() { XDG_STATE_HOME=$scratch/.local/state "$KAFOPS" "$@" --json; }
# change ARG...: prints the exit status, and the action and the error of each item.
change()
{
    kafops "$@" --zookeeper "$KAFOPS_ZK" >"$scratch/out"
    echo "$? $(jq -r '[.items[] | .action, .error // empty] | join(" ")' "$scratch/out")"
}
partitions() { kafops describe --zookeeper "$KAFOPS_ZK" --from zookeeper | jq -ner "input.items | $1"; }
all_have() { partitions "all($1)" >/dev/null; }
not_preferred() { partitions 'map(select(.leader != .replicas[0]) | "\(.topic):\(.partition)") | join(" ")'; }
is_down() { [ "$(kafops brokers --zookeeper "$KAFOPS_ZK" --from zookeeper | jq -r ".items[$1 - 1].state")" = down ]; }
config() { sandbox zk-get "/config/$1" | jq -nr 'input.config | keys | join(" ")' || echo unreadable; }
# write_configs create|set ENTITY JSON...: as Kafka's tools do, which would take a JVM for each.
write_configs()
{
    printf '%s\t/config/%s\t{"version":1,"config":{%s}}\n' "$@" >"$scratch/configs"
    sandbox zk-batch "$scratch/configs" >/dev/null
}
# sends KEY TITLE MESSAGE
sends() { keys "$1" && wait_text -E "$2" && keys Enter && wait_text -E "$3"; }

# ---- the preferred broker is down ----
write_configs create "brokers/$stays" "\"$rate\":\"1000000\",\"log.cleaner.backoff.ms\":\"20000\"" \
    create "brokers/$stops" "\"$rate\":\"2000000\"" \
    set topics/batch "\"$list\":\"0:1,0:2\",\"retention.ms\":\"7000000\""
sandbox stop-broker "$stops" >/dev/null
poll is_down "$stops"
is 'no leader is elected on a broker that is down' \
    "$(change elect --topic batch --operate --execute)" '3 refused preferred-down refused preferred-down'
is 'new throttles are not removed' "$(change throttles --clear-leftover --operate --execute)" \
    '3 refused may-be-needed refused may-be-needed refused may-be-needed'
is 'read-only mode removes no throttle' "$(change throttles "${now[@]}" --clear-leftover --execute | cut -c1)" 3
is 'old throttles are removed, except on the broker that is down' \
    "$(change throttles "${now[@]}" --clear-leftover --operate --execute | tr ' ' '\n' | sort | xargs)" \
    '5 broker-down refused removed removed'
is "... the topic's other setting stays" "$(config topics/batch)" retention.ms
is "... and so does the broker's" "$(config "brokers/$stays")" log.cleaner.backoff.ms
is '... and the intent has the previous values' \
    "$(kafops journal | jq -r '[.items[] | select(.phase == "intent") | .items[].before] | join(" ")')" '1000000 0:1,0:2'
console_start --zookeeper "$KAFOPS_ZK" "${now[@]}" --operate
wait_text ' live ' && wait_text '6 partitions under' && keys A E
ok 'E names the partitions whose leader cannot change' wait_text 'Left out: __consumer_offsets:0, batch:0'
ok '... and offers nothing to send' screen_has 'No leader would change'
keys q U

# ---- it is back ----
sandbox start-broker "$stops" >/dev/null
poll all_have '.isr | length == 2'
sandbox pause-broker "$stops"
is 'no leader is elected on a broker that is in sync, but hangs' \
    "$(change elect --topic batch --operate --execute)" '3 refused preferred-silent refused preferred-silent'
write_configs set topics/rest "\"$list\":\"0:1,0:2\""
is 'a dry run leaves out the rate of a broker that hangs, but not the list' \
    "$(change throttles "${now[@]}" --clear-leftover | cut -d' ' -f2- | tr ' ' '\n' | sort | xargs)" \
    'broker-silent refused would-remove'
write_configs set topics/rest ''
sandbox resume-broker "$stops"
is 'a dry run shows the elections' "$(change elect --topic batch)" '0 would-elect would-elect'
is '... with both leaders' "$(jq -r '.items[0] | "\(.leader) \(.preferred)"' "$scratch/out")" "$stays $stops"
is 'read-only mode elects nothing' "$(change elect --topic batch --execute)" '3 refused refused'
is '--operate --execute elects' "$(change elect --topic batch --operate --execute)" '0 elected elected'
is '... only for this topic' "$(not_preferred)" '__consumer_offsets:0 one:0 one:1 rest:0'
is 'a second election is not needed' "$(change elect --topic batch --operate --execute)" '0 not-needed not-needed'

keys 1 && wait_text 'Not preferred' && wait_gone -E 'doesn.t answer' && keys 2
keys '*' && typed '__.*' && keys Enter && wait_text '1 topic selected'
console_input 2 set-buffer $'E\n' \; paste-buffer
ok 'pasted keys send nothing' wait_text 'this Enter may be pasted'
keys q && wait_gone 'Elect 1 preferred leader'
ok 'E elects for a selected internal topic' sends E "offsets:0 +leader $stays -> $stops" '1 leader is elected'
typed ':topic one' && keys Enter && wait_text -E 'PART .*LEADER' && keys G
ok 'E elects for one partition' sends E 'one:1 +leader' '1 leader is elected'
is '... and for no other' "$(not_preferred)" 'one:0 rest:0'
keys 1 / && typed 'Not preferred' && keys Enter && wait_text -E '^> Not preferred +2 '
ok 'E on the overview elects the rest' sends E 'Elect 2 preferred leaders' '2 leaders are elected'
ok '... as ZooKeeper shows' all_have '.leader == .replicas[0]'

write_configs set "brokers/$stays" "\"$rate\":\"3000000\"" set topics/one "\"$list\":\"0:$stops\"" \
    set topics/rest "\"$list\":\"0:$stops\""
typed ':throttles' && keys Enter && wait_text '4 throttles, 3 leftover'
keys C && wait_text 'Remove 3 leftover throttles' && keys Down Down Space
ok 'Space deselects a throttle' wait_text -E 'topic rest .* stays: '
keys Enter
ok 'C removes the leftover throttles' wait_text '2 throttles are removed'
is '... except the deselected one' "$(config topics/rest)" "$list"
is '... also on a broker that is not the controller' "$(config "brokers/$stops")$(config topics/one)" ''
is '... but no rate that no list names' "$(config "brokers/$stays")" "$rate"
keys 8
ok 'the journal uses the words of each command' wait_text '2 elected'
keys Enter
ok '... and shows the previous value' wait_text '2000000'
typed ':quit' && keys Enter
ok 'the console ends' ended_with 0
done_testing
