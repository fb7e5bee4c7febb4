#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# What kafops changes in ZooKeeper (io/zookeeper/zk_write) against real servers: a marker has the access list of its parent and is made once; what
# can't be made is refused with the reason; /controller is deleted only while it is the one that was meant; a session that is lost
# on the way is told as what it is, and nothing is sent twice. The transaction log says what was done.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=servers.sh
. "$(dirname "$0")/servers.sh"
# shellcheck source=change.sh
. "$(dirname "$0")/change.sh"

command -v python3 >/dev/null || skip_all "python3 is not installed"
command -v openssl >/dev/null || skip_all "openssl is not installed"

secret=geheim-7
hash=ops:$(printf 'ops:%s' "$secret" | openssl dgst -sha1 -binary | base64)
markers=/admin/delete_topics
servers() { printf '%s' "${KAFOPS_ZK%%/*}"; }
# protect PATH ACL...: replaces its access list.
protect() { sandbox zk setAcl "$1" "$2" >"$scratch/acl.out" 2>&1; }
# The shell prints its WATCHER lines from another thread, also between two entries.
acl() { sandbox zk getAcl "$1" 2>/dev/null | grep --no-group-separator -A1 "^'" | paste -sd' '; }
changes() { sandbox txnlog | grep -Ev ' (open-session|close-session|error)' | grep -c -- "$1"; }
batch() { printf "$@" >"$scratch/batch" && sandbox zk-batch "$scratch/batch" >"$scratch/batch.out" || bail_out 'the tree could not be written'; }

zk_up
zk=$(servers)
batch 'create-r\t/kafka%s\ncreate-r\t/locked%s\ncreate-r\t/hidden%s\ncreate\t/empty\ncreate\t/kafka/controller_epoch\t7\n' $markers $markers $markers

# ---- a marker ----

change a --zookeeper "$zk/kafka"
seen a '^up$'
ask a mark 1 orders
ok 'a marker is made' seen a '^1 done orders 0 -1 [0-9]+ deletion marker written$'
ok '... as a node' wait_znode "/kafka$markers/orders" ''
is '... with the access list of its parent' "$(acl "/kafka$markers/orders")" "$(acl "/kafka$markers")"
ask a mark 2 orders
ok 'made again it was there already, which is no failure' seen a '^2 done orders 0 -1 [0-9]+ the deletion marker already existed$'
for name in a/b .. . 'größe'; do ask a mark 3 "$name"; done
poll eval '[ "$(times a "^3 not-taken Kafka doesn.t allow the topic name")" = 4 ]'
is 'names that no topic can have are not taken' "$(times a '^3 not-taken Kafka doesn.t allow the topic name')" 4
is 'all that was done is one node' "$(changes "$markers/")" 1

change e --zookeeper "$zk/empty"
seen e '^up$'
ask e mark 1 orders
ok 'without the parent it is refused' seen e "^1 refused orders 0 -1 [0-9]+ nothing was changed: $markers doesn't exist"
ok '... and no parent was made' wait_znode /empty/admin absent
ask e move 2 1
ok 'where nobody was ever elected no controller is moved' seen e '^2 refused - 0 -1 [0-9]+ nothing was changed: /controller_epoch doesn.t exist'
quit e

# ---- access lists ----

protect "/locked$markers" "world:anyone:r,digest:$hash:cdrwa" && protect "/hidden$markers" "digest:$hash:cr" || bail_out 'no access list could be written'
change ops --zookeeper "$zk/locked" --user "ops:$secret"
seen ops '^up$'
ask ops mark 1 orders
ok 'who may create makes a marker' seen ops '^1 done orders '
is '... with the same list, digests and all' "$(acl "/locked$markers/orders")" "$(acl "/locked$markers")"
change any --zookeeper "$zk/locked"
seen any '^up$'
ask any mark 1 payments
ok 'who sees half of the list makes none' seen any '^1 refused payments .* nothing was changed: ZooKeeper hides part of the ACL'
change other --zookeeper "$zk/hidden"
seen other '^up$'
ask other mark 1 payments
ok 'who may not read the list is told so' seen other '^1 refused payments .* no permission. ZooKeeper.s ACL must allow reading the ACL '
change half --zookeeper "$zk/hidden" --user "ops:$secret"
seen half '^up$'
ask half mark 1 payments
ok 'the right to create is not enough to give the same list' seen half '^1 refused payments .* hides part of the ACL .* Your user needs admin \(a\) there$'
protect "/kafka$markers" world:anyone:ra
ask a mark 4 payments
ok 'without the right to create it is named' seen a '^4 refused payments .* no permission. ZooKeeper.s ACL must allow create \(c\) on /admin/delete_topics'
is 'nothing of all that was made' "$(changes "$markers/payments")" 0
ok 'no password is in a log' eval '! grep -qs -- "$secret" "$scratch"/*.log "$scratch"/*.out "$scratch"/*.err'
quit ops && quit any && quit other && quit half

# ---- the controller ----

ask a move 5 1
ok 'without a controller there is none to move' seen a '^5 refused - .* no broker is the controller at the moment$'
printf 'create-e\t/kafka/controller\t{"version":1,"brokerid":3,"timestamp":"1700000000000"}\n' >"$scratch/hold"
elected() { [ "$(times a '^controller 3 ')" -gt "$1" ]; }
# elect NAME: broker 3; its czxid is in $czxid.
elect()
{
    local before
    before=$(times a '^controller 3 ')
    sandbox zk-hold "$1" "$scratch/hold" >"$scratch/hold.out" || bail_out 'no controller could be written'
    poll elected "$before"
    czxid=$(sed -n 's/^controller 3 //p' "$scratch/a.out" | tail -n 1)
}
elect three
ask a move 6 $((czxid - 1))
ok 'another controller than the one that was meant stays' seen a '^6 refused - .* another controller was elected meanwhile$'
ok '... it is there' eval 'sandbox zk-get /kafka/controller | grep -q brokerid'
ask a move 7 "$czxid"
ok 'the one that was meant is deleted' seen a '^7 done - .* /controller is deleted, and the brokers elect a controller$'
ok '... it is gone' wait_znode /kafka/controller absent
ok '... and the epoch stays' wait_znode /kafka/controller_epoch 7
ask a move 8 "$czxid"
ok 'it is not deleted twice' seen a '^8 refused - .* no broker is the controller at the moment$'
sandbox zk-release three >/dev/null

# The relay holds the deletion (a multi request, opcode 14) while an election writes the epoch.
elect again
relay deletion 127.0.0.1 14
change m --zookeeper "127.0.0.1:$server_port/kafka" --timeout 20000
seen m '^up$'
# The tool opens the pipe when it has connected, so the session doesn't wait for the start of a JVM.
mkfifo "$scratch/election"
{ sandbox zk-batch "$scratch/election" || : <>"$scratch/election"; } &
{
    ask m move 1 "$czxid"
    poll relay_holds deletion
    printf 'set\t/kafka/controller_epoch\t8\n' >&3
} 3>"$scratch/election"
wait $!
kill -USR1 "$server_pid"
ok 'an election between the look and the deletion is noticed' seen m '^1 refused - .* another controller was elected meanwhile$'
quit m
sandbox zk-release again >/dev/null

# ---- no session, and one that is lost ----

sandbox pause-zk
ask a mark 9 lost
ok 'a session lost before the change is refused, certainly' seen a '^9 refused lost .* nothing was changed: the ZooKeeper session was lost$'
ask a mark 10 lost
ok 'without a session nothing is taken' seen a '^10 not-taken no ZooKeeper session at the moment$'
ask a mark 11 lost
ok 'it ends at once' quit a
sandbox resume-zk
# The relay holds the first step of the change (getACL, opcode 6).
relay first-step 127.0.0.1 6
change b --zookeeper "127.0.0.1:$server_port/kafka" --timeout 20000
seen b '^up$'
ask b mark 1 ends
poll relay_holds first-step
quit b
ok 'what is out when it ends has an outcome' grep -q '^1 refused ends .* nothing was changed' "$scratch/b.out"
is 'none of them failed, or was told on by a sanitizer' "$bad_ends" ''
done_testing
