#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# A profile that allows changes, on a real ZooKeeper: the mode and the id of the cluster; topics marked by hand and by a pattern while
# the cluster changes. After you look around with every key, the transaction log has no write by kafops.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

cases=$top_srcdir/tests/cases
command -v jq >/dev/null || skip_all "jq is not installed"

zk_up
sed 's,^,create-r\t/kafka,' "$cases/fixture-a.zktree" >"$scratch/seed"
sandbox zk-batch "$scratch/seed" >/dev/null || bail_out 'the tree could not be written'
config=$scratch/.config/kafops/config
mkdir -p "${config%/*}"
# profile LINE...: prod-eu in the file that is found by itself.
profile() { (umask 077; printf '%s\n' '[profile prod-eu]' "zookeeper = $KAFOPS_ZK/kafka" "$@" >"$config"); }
data='{"version":3,"partitions":{"0":[1]},"adding_replicas":{},"removing_replicas":{}}'
make_topic() { printf 'create-r\t/kafka/brokers/topics/%s\t%s\n' "$1" "$data" >"$scratch/make" && sandbox zk-batch "$scratch/make" >/dev/null; }
drop_topic() { sandbox zk deleteall "/kafka/brokers/topics/$1" >/dev/null 2>&1; }

# ---- mistyped settings ----
printf '%s\n' client.id=a consumer.security.protocol=SASL_SSL >"$scratch/client"
profile 'protected = pay*' "command-config = $scratch/client"
"$KAFOPS" topics --from zookeeper --config "$config" --cluster prod-eu >/dev/null 2>"$scratch/err"
is 'a command works with mistyped settings' $? 0
is '... and warns of each mistake' "$(cat "$scratch/err")" \
    "kafops: $config:3: this line may protect nothing. The wildcard is .*, as in a regular expression. Write: protected = pay.*
kafops: $scratch/client:2: kafops connects in PLAINTEXT, because \"consumer.security.protocol\" is an unknown setting. Write security.protocol"
console_start --cluster prod-eu
ok 'the console shows the first warning' wait_text -E ' ?pay\.\*$'
keys Down
ok '... and the next warning after a key' wait_text -E '"consumer.security.protocol"'
keys q
ended_with 0

# ---- the mode and the cluster ----
profile 'operate = yes' 'cluster-id = Zml4dHVyZS1jbHVzdGVyLQ' 'protected = legacy\..*'
console_start --cluster prod-eu
ok 'the profile says where the cluster is' wait_text 'payments_eu'
ok '... what it is called, and that it may be changed' wait_text -E '^ [A-Z]+ +prod-eu .*OPERATE'
operate_stands_out() { tmx capture-pane -pe | grep -qP '\e\[((0;)?1;7|48;5;127)m(\e\[[1-9][0-9;]*m)* OPERATE'; }
ok '... as a badge' operate_stands_out
keys q
ok 'it ends' ended_with 0
console_start --cluster prod-eu --read-only
ok '--read-only goes before the profile' wait_text -E '^ [A-Z]+ +prod-eu .*READ-ONLY'
keys q
ended_with 0
profile 'operate = yes' 'cluster-id = another'
console_start --cluster prod-eu
ok 'another cluster than the profile is for has a banner' wait_text 'WRONG CLUSTER: profile "prod-eu" expects another, but this is Zml4dHVyZS1jbHVz'
ok '... and is not operated' wait_text -E '^ [A-Z]+ +prod-eu .*READ-ONLY'
keys q
ended_with 0

# ---- info ----
profile 'operate = yes' 'cluster-id = Zml4dHVyZS1jbHVzdGVyLQ' 'protected = legacy\..*'
XDG_CONFIG_HOME=$scratch/.config "$KAFOPS" info --cluster prod-eu --from zookeeper --json >"$scratch/out" 2>"$scratch/err"
said() { jq -r --arg n "$1" '.items[] | select(.name == $n) | "\(.value) \(.set_by)"' "$scratch/out"; }
is 'info says where the servers came from' "$(said zookeeper)" "$KAFOPS_ZK/kafka $config:2"
is '... and the mode' "$(said operate),$(said read-only)" "yes $config:3,no $config:3"
is '... and what is protected' "$(said protected)" "legacy\\..* $config:5"
is '... and what the profile does not say' "$(said many-topics)" '20 default'

# ---- marks while the cluster changes ----
console_start --cluster prod-eu
wait_text 'live' && wait_text 'payments_eu'
keys '*'
typed 'payments.eu'
ok 'what a pattern takes shows while it is typed' wait_text 'also matches `payments_eu`'
make_topic paymentsXeu
ok 'a topic that comes shows at once' wait_text 'Select 3 of'
keys C-u
typed '.*'
ok 'an internal topic is named' wait_text -E '__consumer_offsets .* internal'
ok '... and so is a protected one' screen_has -E 'legacy.audit .* protected'
keys C-u
typed 'payments.eu'
wait_text 'Select 3 of'
keys Enter
ok 'Enter selects them' wait_text -E '^ 3 topics selected: 4 partitions'
keys Escape
drop_topic paymentsXeu
ok 'one that is deleted is no longer selected' wait_text -E '^ 1 selected topic has been deleted or recreated'
drop_topic payments_eu && make_topic payments_eu
ok 'one that was recreated is not selected' wait_text -E '^[> ] +payments_eu +1 '
keys Up
ok '... which leaves one' wait_text -E '^ 1 topic selected: 2 partitions'
ok '... still selected' screen_has -E '^>?\* payments\.eu'

# ---- every key ----
keys 2
wait_text -E '^ [0-9]+ topics? selected'
press_every_key 1 2 3 6 '?'
keys 2
ok 'after every key in every view it is there' wait_text 'payments_eu'
keys U g '*'
typed 'payments.*'
wait_text 'Select 2 of'
keys Enter
typed ':save-selection ~/set'
keys Enter
ok 'the selection is saved' wait_text '2 topics saved to ~/set'
ok '... names alone, and where from' eval 'grep -qx payments.eu "$scratch/set" && grep -qx "# cluster Zml4dHVyZS1jbHVzdGVyLQ" "$scratch/set" && grep -qx "# profile prod-eu" "$scratch/set"'
keys U
typed ':load-selection ~/set'
keys Enter
ok 'and loaded' wait_text '2 of 2 topics selected'
keys 2 q
ok 'q ends it' ended_with 0

# ---- looking around writes nothing ----
# shellcheck disable=SC2046
set -- $(sessions_in "$scratch/console.log")
ok 'the log names the sessions we had' test $# -ge 4
ok 'the transaction log has nothing of ours but sessions made and closed' only_made_and_closed "$@"
done_testing
