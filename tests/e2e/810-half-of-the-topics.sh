#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Without ZooKeeper, a login with few rights sees what it may, and kafops names the missing rights.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"

# alone ARG...: the login "nobody" starts without rights.
alone() { isolated "$KAFOPS" "$@" --command-config "$login" </dev/null; }
replicas() { alone dirs --replicas --json | jq -r '.items[] | "\(.topic) \(.orphan)"' | sort -u | xargs; }
allow() { must sandbox kafka acls --add --allow-principal User:nobody "$@"; }
shown_once() { [ "$(screen | grep -cE -- "$1")" = 1 ]; }

# shellcheck disable=SC2154  # the library sets the options
kafka_up "${1:-2.8.2}" 2 --sasl "${long_sessions[@]}"
login=$KAFOPS_CLIENTS/sasl-nobody.properties
printf '%s\n' {our,their}.{a,b}' 1 @1,2' | must sandbox make

console_start --command-config "$login"
ok 'without rights, the list of topics says why it may be empty' wait_text 'only topics on which this login has the right'

allow --operation Describe --topic our. --resource-pattern-type prefixed
ok 'the console lists the topics that the login may describe' wait_text '2 topics, 2 partitions: all in sync'
ok '... and names the right for sizes' wait_text -E '^ Sizes unknown: .*DESCRIBE on the cluster'
keys 6
ok 'the log dirs name that right once' poll shown_once 'DESCRIBE on the cluster'
keys 1
ok 'the overview names the right for moves' wait_text -E '^. Moves +\? .*DESCRIBE on the cluster'
ok '... and for min ISR' wait_text -E '^. Under min ISR +\? .*DESCRIBE_CONFIGS'
ok '... and for throttles' wait_text -E '^. Throttles +\? .*DESCRIBE_CONFIGS'
ok "... and is healthy only for what it knows" wait_text -E '^ HEALTHY .*min ISR unknown; log dirs unknown; moves unknown'
alone topics --json >"$scratch/topics.log"
is 'a refused request makes a batch answer incomplete' $? 5
is '... and costs only its fields' "$(jq -r '.items[] | "\(.topic) \(.partitions) \(.size_bytes) \(.moving)"' "$scratch/topics.log" | xargs)" \
    'our.a 1 null null our.b 1 null null'

allow --operation Describe --operation DescribeConfigs --cluster
ok 'replicas of hidden topics are no orphans in batch' poll prints 'our.a false our.b false their.a null their.b null' replicas
is '... and the table says so' "$(alone dirs --replicas 2>"$scratch/batch.log" | grep -c 'not listed$')" 4
console_start --command-config "$login" --view overview
ok 'the overview is healthy for the listed topics only' wait_text -E '^ HEALTHY +listed topics only'
ok '... and has no problem to report' screen_lacks -E 'orphan|Other problems +[1-9]'
keys 6
ok 'the log dirs count the replicas that are not listed' wait_text '4 replicas not listed'
keys 3 Enter
ok "... and so does a broker's page" wait_text '2 replicas not listed'
enter ':topic our.a'
ok "a topic's page names the right for its overrides" wait_text -E "overrides can't be read: .*DESCRIBE_CONFIGS"
done_testing
