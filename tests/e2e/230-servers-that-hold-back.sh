#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The console and an ensemble that does not do all it could: no four letter words, and a server cut off from its
# quorum that still answers.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"

batch() { printf '%s\n' "$@" | tr '|' '\t' >"$scratch/batch"; sandbox zk-batch "$scratch/batch" >/dev/null; }
topic() { printf 'create-r|/kafka/brokers/topics/%s|{"version":1,"partitions":{"0":[1,2]}}\n' "$1"
          printf 'create-r|/kafka/brokers/topics/%s/partitions/0/state|{"controller_epoch":7,"leader":1,"version":1,"leader_epoch":0,"isr":[1,2]}\n' "$1"; }
make_topic() { local lines; mapfile -t lines < <(topic "$1"); batch "${lines[@]}"; }
# words_asked: how many four letter words the three servers were asked; each tells of every one, allowed or not.
words_asked() { cat "$KAFOPS_SANDBOX_DIR"/zk-*/server.log | grep -c 'Processing .* command from'; }
topics() { "$KAFOPS" topics --from zookeeper --zookeeper "$KAFOPS_ZK/kafka" --timeout 15s "$@" 2>"$scratch/err"; }

zk_up --zk-ensemble 3 --zk-set 4lw.commands.whitelist= --zk-jvm -Dreadonlymode.enabled=true
sed 's,^,create-r\t/kafka,' "$top_srcdir/tests/cases/fixture-a.zktree" >"$scratch/seed"
sandbox zk-batch "$scratch/seed" >/dev/null

# Every server allows srvr, and a read-only server also allows isro.
ok 'the servers allow no four letter word' eval 'sandbox zk-4lw mntr 1 | grep -q "not in the whitelist"'
asked=$(words_asked)
ok 'one that is asked is counted' test "$asked" -gt 0
console_start --zookeeper "$KAFOPS_ZK/kafka" --zk-allow-read-only-server
ok 'the console is live' wait_text -E 'live .*ms'
ok 'and shows the topics' wait_text -E 'payments\.eu +2 +2 +ok'
keys 3
ok 'and the brokers' wait_text -E 'b1\.example'
keys 2
ok 'batch reads all' eval 'topics --json | jq ".complete and (.warnings | length) == 0" | grep -qx true'
ok 'nothing is said of four letter words' eval 'screen_lacks -E "4lw|four|allowed|whitelist" && ! grep -Eiq "4lw|four letter|whitelist" "$scratch/err" "$scratch/console.log"'
is 'none was asked' "$(words_asked)" "$asked"
ok 'with the flag an ordinary server has no banner' screen_lacks 'READ-ONLY SERVER'

# Two of three servers go; the third answers what it knows. The one that goes last comes back first, and leads: a
# server that had sessions while read-only and leads next has its followers throw away all they know (ZOOKEEPER-3526).
sandbox stop-zk 2
# A server is read-only for a moment if the election takes over 2 s.
ok 'two of three are a quorum' poll eval 'screen_has -E "live .*ms" && screen_lacks "READ-ONLY SERVER"'
sandbox stop-zk 3
ok 'the console says that the server is read-only, its data maybe old' wait_text -E 'READ-ONLY SERVER: 127\.0\.0\.1:[0-9]+ has lost its quorum, data may be old'
ok 'and is live' wait_text -E 'live .*ms'
ok 'and shows what the server knows' wait_text -E 'payments\.eu +2 +2 +ok'
ok 'no word of a loss is left' wait_gone -E 'STALE|reading again'
keys G
ok 'one can go about in it' wait_text -E '^> .*tmp-load-01|^> .*payments'
table=$(topics --zk-allow-read-only-server)
is 'batch lists the topics, with status 0' "$? $(grep -c payments <<<"$table")" '0 2'
ok 'and warns' grep -q 'quorum' "$scratch/err"
ok 'in JSON as well' eval 'topics --zk-allow-read-only-server --json | jq ".warnings[]" | grep -q quorum'
"$KAFOPS" topics --from zookeeper --zookeeper "$KAFOPS_ZK/kafka" --timeout 3s >/dev/null 2>"$scratch/err"
is 'without the flag batch ends with status 5' "$?" 5
ok 'the banner stands for as long as the state does' screen_has 'READ-ONLY SERVER'

sandbox start-zk 3
sandbox start-zk 2
ok 'when the quorum returns the banner goes by itself' wait_gone 'READ-ONLY SERVER'
ok 'and the console is live' wait_text -E 'live .*ms'
make_topic made.later
ok 'and shows what changes' wait_text -E 'made\.later +1 +2 +ok'
ok 'batch no longer warns' eval 'topics --zk-allow-read-only-server >/dev/null && ! grep -q quorum "$scratch/err"'
keys q
ok 'q ends the console' ended_with 0
done_testing
