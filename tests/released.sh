#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# The files that earlier releases wrote still open. They are in tests/released.
. "$(dirname "$0")/tui/lib.sh"

released=$top_srcdir/tests/released
command -v jq >/dev/null || { echo "1..0 # SKIP jq is missing"; exit 0; }
mkdir -p "$scratch/.local/state/kafops"
cp "$released"/{deletion.trace,groups.trace,bbf8009b/outage.trace,selection.txt,config} "$scratch"
cp "$released/journal" "$scratch/.local/state/kafops"
chmod -R go= "$scratch/.local" "$scratch/config"
cd "$scratch" || exit 1

same() { diff <(echo "$2") <(echo "$1"); }
kafops() { isolated env -u KAFOPS_VIEW "$KAFOPS" "$@" </dev/null 2>"$scratch/stderr"; }

# ---- journal ----
kafops journal --json >journal.json
ok 'each record of the journal is read' same "$(jq -r '.items[] | [.id, .phase, .mode, (.items[] | .topic + "=" + (.outcome // "-"))] | join(" ")' journal.json)" \
'1a2aa49923077b3a intent operate team.a=- team.b=- team.c=-
1a2aa49923077b3a outcome operate team.a=taken team.b=taken team.c=taken
1a2aa4bb99927e81 intent operate team.e=-
1a2aa4bb99927e81 outcome operate team.e=taken
1a2aa4bbb03a22c0 refused read-only team.f=-
1a2aa4bcad817095 intent operate team.f=-
1a2aa4bcad817095 outcome operate team.f=refused
1a2aa4f473192422 refused read-only orders=-
1a2aa514890ff821 intent operate team.g=-
1a2aa516d69d288d intent operate team.f=-
1a2aa516d69d288d outcome operate team.f=refused'
# Keys that a later version adds don't count.
values() { jq -nS --slurpfile old "$released/journal" --slurpfile now journal.json "$1"; }
ok '... with all its values' same "$(values '[$old, $now[0].items] | transpose[] | .[0] as $o | .[1] | with_entries(select(.key | in($o)))')" "$(values '$old[]')"
ok 'the request without an answer is the only warning' same "$(jq -r '.warnings[]' journal.json | grep -o '^delete-topics [0-9a-f]*: outcome unknown')" \
	'delete-topics 1a2aa514890ff821: outcome unknown'
ok '... and there is one' same "$(jq '.warnings | length' journal.json)" 1

for commit in 78d5035 bbf8009b 4e71ef1e; do
	cp "$released/$commit/journal" .local/state/kafops/journal
	kafops journal --json >journal.json
	all_values() { jq -nS --slurpfile old "$released/$commit/journal" --slurpfile now journal.json "$1"; }
	ok "each record of commit $commit is read with all its values" \
		same "$(all_values '[$old, $now[0].items] | transpose[] | .[0] as $o | .[1] | with_entries(select(.key | in($o)))')" "$(all_values '$old[]')"
	ok '... and without a warning' same "$(jq '.warnings | length' journal.json)" 0
done
cp "$released/journal" .local/state/kafops/journal

# ---- trace ----
console_start 120x24 KAFOPS_VIEW=deletions replay deletion.trace --at 12
ok 'the trace shows what a deletion waits for' wait_text 'broker 2 down'
ok '... of both topics' poll eval '[ "$(screen | grep -c "team\.[ab] *waiting")" = 2 ]'
console_start 120x24 KAFOPS_VIEW=deletions replay deletion.trace --speed 0
ok 'the trace plays to its end' wait_text 'end of replay'
ok '... where all three topics are deleted' poll eval '[ "$(screen | grep -c "team\.[abc] *done")" = 3 ]'
keys q q
ok '... without an error' ended_with 0
console_start 120x24 KAFOPS_VIEW=groups replay groups.trace --speed 0
ok 'a trace of rounds shows its groups' wait_text -E '^> billing.*losing-data'
keys Enter
ok '... their offsets' wait_text '5 records deleted unread from orders 0'
ok '... and why a read failed' wait_text 'this login needs READ on'
console_start 120x24 KAFOPS_VIEW=topics replay outage.trace --speed 0
ok 'a trace of version 2 plays to its end' wait_text 'end of replay'
ok '... where a broker is down' wait_text '2/3 brokers'
ok '... and has the sizes' wait_text -E 'orders .* 229 MiB'
keys 3
ok '... and claims no exact version' wait_text 'Kafka 3.3 or later'

# ---- selection ----
console_start 120x24 replay deletion.trace --at 5
wait_text team.c
typed ':load-selection ~/selection.txt'
keys Enter
ok ':load-selection selects the saved topics' wait_text '3 of 3 topics selected'

# ---- profile ----
# A port of our own without a listener: kafops info tries to connect there, and is refused.
if command -v python3 >/dev/null; then
	coproc PORT { exec python3 -c 'import socket, sys
s = socket.socket(); s.bind(("127.0.0.1", 0)); print(s.getsockname()[1], flush=True); sys.stdin.read()'; }
	read -r port <&"${PORT[0]}"
	sed -i "s/zk1.example:2181,zk2.example:2181/127.0.0.1:$port/; s/b1.example:9092,b2.example:9092/127.0.0.1:$port/" config
	echo client.id=ops >client.properties
	echo ada:secret >zk.auth
	chmod 600 client.properties zk.auth
	kafops info --config config --cluster every-key --timeout 1s --json >info.json
	ok 'kafops info shows each key of a profile, and its line' \
		same "$(jq -r '.items[] | select(.set_by | startswith("config:")) | [.set_by[7:], .name, .value] | join(" ")' info.json | sort -n)" \
"3 zookeeper 127.0.0.1:$port/kafka
4 bootstrap-server 127.0.0.1:$port
5 command-config client.properties
6 zk-auth digest:zk.auth
7 cluster-id mQ4vT1xNSdWkR7c2LhB9eA
8 operate yes
8 read-only no
9 protected payments\\..*
10 protected .*\\.ledger, _schemas
11 internal-by-hand yes
12 protected-by-hand yes
13 many-topics 10
14 many-percent 7
15 group-topics 5
16 tint red
17 log-file kafops.log
18 view topics"
	ok '... and warns of nothing but the server that is not there' same "$(jq -r '.warnings[]' info.json | grep -v "127.0.0.1:$port")" ''
else
	skip 'kafops info shows each key of a profile, and its line' 'python3 is missing'
fi
done_testing
