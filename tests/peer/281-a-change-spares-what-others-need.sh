#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

readonly usual=(kraft movable groups configurable)
add() { answer_of '[.items[] | .error // .action]' add-partitions --total 2 --topic "$@"; }
edit() { answer_of '[.items[] | .error // .findings[].kind]' configs "$@"; }
execute() { edit --operate --execute --expect-count 1 --expect-cluster script "$@"; }

single=(connect-configs eu.connect-configs _schemas mm2-configs.a.internal _confluent-ksql-a_command_topic
    connect-cluster-configs __amazon_msk_connect_configs_a)
brokers_up "orders,gold,__my-offset,connect-offsets$(printf ',%s' "${single[@]}")"
state "${usual[@]}"
printf '[profile strict]\nprotected = gold\n[profile lax]\nprotected = gold\nprotected-by-hand = yes\n' >"$scratch/config"

for topic in "${single[@]}"; do
    is "$topic gets no second partition" "$(add "$topic")" '3 ["protected"]'
done
is 'another protected topic gets one by its name' "$(add connect-offsets)" '0 ["would-add"]'
ok '... with a warning about its owner' warns 'Kafka Connect stores its state here'
is "a pattern spares Strimzi's Connect topics" "$(answer_of '[.items[].action] | unique' delete --topic 'connect-.*')" \
    '3 ["refused"]'
is 'an unknown name with two underscores is not refused' "$(answer_of '.items[].action' delete --topic '__my.*')" '0 "would-delete"'
ok '... but gets a warning' warns 'probably stores its state here'
is 'a profile protects against new partitions' "$(add gold --config "$scratch/config" --cluster strict)" '3 ["protected"]'
is '... unless it allows the exact name' "$(add gold --config "$scratch/config" --cluster lax)" '0 ["would-add"]'

execute --topic _schemas --add-config cleanup.policy=compact >/dev/null
is 'a change that removes records names the owner' "$(edit --topic _schemas --add-config cleanup.policy=delete)" \
    '0 ["needs-compaction","protected"]'
is 'a pattern never ends the compaction that an owner needs' \
    "$(edit --topic '_sch.*' --add-config cleanup.policy=delete,retention.ms=-1)" '3 ["protected","protected"]'
is 'a harmless change is not guarded' "$(edit --topic '_sch.*' --add-config note=x)" '0 []'

execute --topic orders --add-config min.insync.replicas=2 >/dev/null
id=$(grep -v '^kafops' "$scratch/answer.log" | jq -r '.items[0].journal_id')
state "${usual[@]}" offline-orders
forget_requests
is 'the min ISR of an offline topic is not set' "$(execute --topic orders --add-config min.insync.replicas=1)" '3 ["offline"]'
is '... nor removed' "$(execute --topic orders --delete-config min.insync.replicas)" '3 ["offline"]'
is '... nor undone' "$(execute --undo "$id") $(requests alter-configs)" '3 ["offline"] 0'
state "${usual[@]}" offline-orders lack-eligible
is '... unless Kafka keeps no eligible replicas' "$(edit --topic orders --add-config min.insync.replicas=1)" '0 []'
done_testing
