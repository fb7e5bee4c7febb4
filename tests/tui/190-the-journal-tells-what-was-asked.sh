#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# View 8 and `kafops journal` on a journal with all that can stand in one.
. "$(dirname "$0")/lib.sh"

journal=$scratch/.local/state/kafops/journal
mkdir -p "${journal%/*}"
who='"user":{"login":"oncall","uid":1000,"host":"ops1.example","ssh_client":"192.0.2.7","tty":"/dev/pts/3"},"pid":4711,"version":"kafops 0.1"'
where='"cluster_id":"9lkx3AmZTqWkXrJVxXnI8g","zookeeper":"zk1.example:2181/kafka"'

# record ID TIME PHASE COMMAND EFFECT ITEMS REST
record() {
	printf '{"v":1,"id":"%s","at":"2026-03-14T%s.000Z","phase":"%s",%s,%s,"mode":"operate","command":"%s","danger":3,"effect":%s,"items":[%s],"findings":[]%s}\n' \
		"$1" "$2" "$3" "$who" "$where" "$4" "$5" "$6" "$7"
}
item() { printf '{"topic":"%s","outcome":%s,"kafka_error":%s,"text":%s}' "$1" "${2:-null}" "${3:-null}" "${4:-null}"; }

{
	record 00000000000000a1 01:00:00 intent delete-topics '"delete 2 topics: old.a, old.b; 8 partitions, 24 replicas, 1.2 TiB"' \
		"$(item old.a),$(item old.b)" ',"way":"api","pattern":"old[.].*","request":"DeleteTopics to the controller"'
	record 00000000000000a1 01:00:01 outcome delete-topics null "$(item old.a '"taken"'),$(item old.b '"refused"' 29 '"no permission to delete it"')" ',"way":"api","broker":4'
	record 00000000000000a2 02:00:00 refused delete-topics '"delete 1 topic: orders.events; 6 partitions"' "$(item orders.events)" ',"text":"read-only: start with --operate"'
	printf 'no record\n'
	record 00000000000000a3 02:59:00 intent delete-topics '"delete 3 topics: audit.log, nowhere, web.sessions; 9 partitions"' \
		"$(item audit.log),$(item nowhere),$(item web.sessions)" ',"way":"api"'
	printf '{"v":1,"id":"00'
} >"$journal"

console_start replay "$TRACES/cluster.trace" --at 13
keys 8
ok "a row a command, newest first" wait_text "3 commands in the journal, 1 with unknown outcome, 2 unreadable lines"
ok "it looks so at 80x24" golden journal-80x24
ok "an intent without outcome is one" wait_text "OUTCOME UNKNOWN"
ok "the cursor is on the newest" wait_text "> 02:59:00"
keys Enter
ok "Enter shows the whole record" wait_text "Record 00000000000000a3"
ok "who and from where" wait_text "oncall (uid 1000) on ops1.example, from 192.0.2.7, on /dev/pts/3"
ok "what is not known, and how to find out" wait_text "If a topic is deleted or queued for deletion now, the request was"
ok "a topic that is gone was taken" wait_text "nowhere: OUTCOME UNKNOWN; now: the topic no longer exists"
ok "one that is there and not queued was not" wait_text "audit.log: OUTCOME UNKNOWN; now: still there, not queued for"
ok "it looks so" golden journal-record-80x24
keys Enter
ok "Enter on a topic opens it" wait_text "audit.log   1 partition"
keys q
ok "and back" wait_text "Record 00000000000000a3"
keys q
wait_text "3 commands"
keys Down Down Enter
ok "the oldest tells of both its topics" wait_text "old.b: refused: no permission to delete it (error 29)"
ok "and who answered" wait_text "by broker 4"
keys q / ; typed unknown; keys Enter
ok "a filter word" wait_text "/unknown/"
ok "leaves that one" poll screen_lacks "old.a"
keys Escape
resize 160 50
wait_text "CLUSTER"
ok "it looks so at 160x50" golden journal-160x50
resize 40 10
ok "and at 40x10" golden journal-40x10
keys q q
ok "it ends" ended_with 0

out() { isolated "$KAFOPS" journal "$@" >"$scratch/out" 2>"$scratch/err"; echo "$?" >"$scratch/code"; }
code_is() { [ "$(cat "$scratch/code")" = "$1" ] || { cat "$scratch/code" "$scratch/out" "$scratch/err"; return 1; }; }
out_has() { grep -qF -- "$1" "$scratch/out" || { cat "$scratch/out"; return 1; }; }
err_has() { grep -qF -- "$1" "$scratch/err" || { cat "$scratch/err"; return 1; }; }

out
ok "kafops journal ends well" code_is 0
ok "its table has a line a record" test "$(grep -c '^2026' "$scratch/out")" = 4
ok "an outcome in words" out_has "1 queued, 1 refused: old.b: no permission to delete it"
ok "a refusal with its reason" out_has "read-only: start with --operate: delete 1 topic"
ok "bad lines with their place" err_has "can't read the line at byte $(($(grep -abo '^no record' "$journal" | cut -d: -f1)))"
ok "the torn line with its place" err_has "the last line, at byte $(($(wc -c <"$journal") - 15)), is incomplete"
ok "intents without outcome" err_has "delete-topics 00000000000000a3: outcome unknown for 3 of 3 topics"
out --json
fields() {
	python3 - "$scratch/out" <<'PY'
import json, sys
items = json.load(open(sys.argv[1]))["items"]
want = "v id at phase user pid version cluster_id zookeeper mode command danger effect pattern items findings request way broker controller_epoch text".split()
sys.exit(0 if len(items) == 4 and all(list(i) == want for i in items) else 1)
PY
}
ok "json has the fields of kafops-journal(5), in order" fields
out --output tsv
ok "tsv has them, too" test "$(head -1 "$scratch/out" | tr '\t' ' ')" = "v id at phase user pid version cluster_id zookeeper mode command danger effect pattern items findings request way broker controller_epoch text"
{
	printf '\n'
	record 00000000000000a4 02:59:30 intent delete-topics '"delete 1 topic: late"' "$(item late)" ',"way":"api"'
	record 00000000000000a4 02:59:59 outcome delete-topics null "$(item late '"unknown"' null '"sent, and no answer"')" ',"way":"api"'
} >>"$journal"
out
ok "an outcome that is written down as not known is among the warnings" err_has "delete-topics 00000000000000a4: outcome unknown for 1 of 1 topics"
rm "$journal"
out
ok "no journal is no failure" code_is 0
ok "and said" err_has "the journal has no records"
mkdir "$journal"
out
ok "a folder in its place is one" code_is 1
ok "and says which" err_has "$journal: it is not a regular file"
console_start replay "$TRACES/cluster.trace" --at 13
keys 8
ok "and in the console" wait_text "can't read the journal"
keys q q
ok "which lives on" ended_with 0
done_testing
