#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# What DeleteTopics comes to on real brokers of the Kafka version in $1 (io/kafka/kafka_write): who is asked, what is taken and
# what is refused, that a controller that moved is followed, and what is told when no answer comes. The session with ZooKeeper beside it
# (io/zookeeper/zk_write) moves the controller.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
version=${1:-2.8.2}
# shellcheck source=change.sh
. "$(dirname "$0")/change.sh"

has() { [ "$(printf '%s\n' "$1" "$version" | sort -V | head -1)" = "$1" ]; }
znode() { printf '%s%s' "$chroot" "$1"; }
is_there() { znode_holds "$(znode "$1")" ''; }
is_deleted() { poll znode_holds "$(znode "/brokers/topics/$1")" absent; }
marked() { poll is_there "/admin/delete_topics/$1"; }
unmarked() { poll znode_holds "$(znode "/admin/delete_topics/$1")" absent; }
# took NAME ID: the milliseconds of its first outcome.
took() { awk -v id="$2" '$1 == id { print $6; exit }' "$scratch/$1.out"; }
at() { local port=BROKER${1}_PORT; printf '%s=localhost:%s' "$1" "${!port}"; }
controller_czxid() { sed -n "s/^controller $1 //p" "$scratch/zk.out" | tail -n 1; }
# all_know_controller N: every broker has metadata from broker N in the current epoch.
all_know_controller()
{
    local broker epoch
    epoch=$(sandbox zk-get /controller_epoch)
    for broker in 1 2 3; do
        grep -q "UpdateMetadata request sent by controller $1 epoch $epoch " "$KAFOPS_SANDBOX_DIR/broker-$broker/controller.log" || return
    done
}
# make_controller N: ZooKeeper names the new controller before the brokers do.
make_controller()
{
    [ "$(sandbox controller)" = "$1" ] || sandbox move-controller "$1" >"$scratch/move.out" 2>&1 || bail_out "broker $1 is not the controller: $(tail -n 1 "$scratch/move.out")"
    poll all_know_controller "$1"
}

kafka_up "$version" 3 --sasl --set 3:delete.topic.enable=false "${long_sessions[@]}"
case $KAFOPS_ZK in */*) chroot=/${KAFOPS_ZK#*/} ;; *) chroot= ;; esac
for topic in one two three four five six seven; do printf '%s 2 1\n' "$topic"; done >"$scratch/topics"
printf 'stuck 3 3\nkept 1 3\nquick 1 1\nslow 1 1\n' >>"$scratch/topics"
sandbox make <"$scratch/topics" >"$scratch/make.out" 2>&1 || { diag <"$scratch/make.out"; bail_out 'no topics could be made'; }
make_controller 1
asked_in=v4
! has 2.7 || asked_in=v5

at_exit 'jobs -p | xargs -r kill'
change k --controller 1 --broker "$(at 1)" --broker "$(at 2)" --broker "$(at 3)"
change zk --zookeeper "$KAFOPS_ZK"
seen zk '^controller 1 '

# ---- what is taken ----

ask k delete 1 30000 one two
ok 'the controller takes topics' seen k '^1 done one 0 1 [0-9]+ queued for deletion$'
ok '... each of them' seen k '^1 done two 0 1 [0-9]+ queued for deletion$'
ok '... and they go' eval 'is_deleted one && is_deleted two'
ok "... asked in $asked_in" grep -q "request 1: DeleteTopics $asked_in of 2 topics, to broker 1" "$scratch/k.log"
ask k delete 2 30000 one nosuch three
ok 'one that is gone is refused, for a reason that leaves both open' seen k '^2 refused one 3 1 [0-9]+ the broker doesn.t know this topic: it is deleted, is being deleted, or never had a leader'
ok '... one that never was, too' seen k '^2 refused nosuch 3 1 '
ok '... and the third one goes all the same' eval 'seen k "^2 done three 0 1 " && is_deleted three'
ask k delete 3 1 quick
ok 'when the time given is over it is queued or done' seen k '^3 done quick [07] 1 [0-9]+ queued for deletion'
is '... and goes' "$(is_deleted quick && echo gone)" gone

# ---- who is the controller ----

change any --bootstrap "localhost:$BROKER3_PORT"
ask any delete 1 30000 four
ok 'by a bootstrap server the controller is found' eval 'seen any "^1 done four 0 1 " && is_deleted four'
quit any
change wrong --controller 2 --broker "$(at 1)" --broker "$(at 2)"
ask wrong delete 1 30000 five
ok 'a broker that is not the controller names it, and the request goes there' eval 'seen wrong "^1 done five 0 1 " && is_deleted five'
ok '... after it was refused' grep -q 'request 1: broker 2 is not the controller' "$scratch/wrong.log"
quit wrong
ask zk move 1 1
ok 'another controller than the one meant is not moved' seen zk '^1 refused - .* another controller was elected meanwhile$'
is '... and stays' "$(sandbox controller)" 1
before=$(controller_czxid 1)
ask zk move 2 "$before"
ok 'the one meant is' seen zk '^2 done - '
moved() { [ "$(grep -c '^controller ' "$scratch/zk.out")" -ge 2 ] && sandbox controller >"$scratch/now" 2>/dev/null; }
ok '... and another is elected, maybe the same broker' poll moved
ask zk move 3 "$before"
ok '... who is not moved by the word of before' seen zk '^3 refused - .* another controller was elected meanwhile$'
make_controller 2
# Broker 1 goes on as the controller, and takes deletions, until it has heard that it is none.
has_resigned() { grep -E 'successfully elected as the controller|Controller id=1\] Resigned' "$KAFOPS_SANDBOX_DIR/broker-1/controller.log" | tail -n 1 | grep -q Resigned; }
poll has_resigned
# While brokers know of none it is refused, and nothing was done: then it is asked again. On a busy machine broker 2 may have lost it by then.
follows()
{
    n=$((n + 1))
    ask k delete $((40 + n)) 30000 six
    seen k "^$((40 + n)) " && e2e_printed k "^$((40 + n)) done six 0 [23] "
}
n=0
ok 'a controller that moved is followed' eval 'PAUSE=0.5 poll follows && is_deleted six || { diag <"$scratch/k.out"; false; }'

# ---- what is refused ----

watcher=$KAFOPS_CLIENTS/sasl-watcher.properties
change watcher --command-config "$watcher" --bootstrap "$(sed -n 's/^bootstrap\.servers=//p' "$watcher" | cut -d, -f2)"
ask watcher delete 1 30000 kept
ok 'who may not delete is told which right is missing' seen watcher '^1 refused kept 29 2 [0-9]+ no permission: the ACL for DELETE on this topic is missing'
ok '... and the topic stays' znode_holds "$(znode /admin/delete_topics/kept)" absent
ok '... and no password is in a log' eval '! grep -qs -- -secret "$scratch"/*.log "$scratch"/*.out "$scratch"/*.err'
quit watcher
make_controller 3
change off --controller 3 --broker "$(at 3)"
ask off delete 1 30000 kept
ok 'deletion switched off on the controller is told so' seen off '^1 refused kept 73 3 [0-9]+ deletion is disabled: delete.topic.enable is false on the controller'
diag "$(sed -n 's/^1 refused kept //p' "$scratch/off.out")"
ok '... and the topic stays' znode_holds "$(znode /admin/delete_topics/kept)" absent
quit off
make_controller 1
if [ "$version" != 2.5.1 ]; then
    sandbox kafka configs --alter --add-config controller_mutation_rate=0.01 --entity-type clients --entity-name kafops >"$scratch/quota.out" 2>&1 ||
        diag <"$scratch/quota.out"
    for n in $(seq 40); do printf 'quota%d 10 1\n' "$n"; done | sandbox make >"$scratch/make.out" 2>&1
    over_quota()
    {
        n=$((${n:-0} % 40 + 1))
        ask k delete $((100 + n)) 30000 "quota$n"
        seen k "^$((100 + n)) " && e2e_printed k "^$((100 + n)) refused quota$n 89 1 [0-9]+ nothing was done: over the quota for topic changes. Try again in [0-9]"
    }
    n=0
    ok 'over the quota it is told when to ask again' poll over_quota
    diag "$(sed -n "s/^$((100 + n)) //p" "$scratch/k.out")"
    sandbox kafka configs --alter --delete-config controller_mutation_rate --entity-type clients --entity-name kafops >"$scratch/quota.out" 2>&1
fi

# ---- a dead replica: queued at once, and waiting ----

sandbox kill-broker 2
poll znode_holds "$(znode /brokers/ids/2)" absent
ask k delete 5 30000 stuck
ok 'a topic with a dead replica is taken' seen k '^5 done stuck 0 1 '
ms=$(took k 5)
diag "answered within $ms ms"
ok '... at once' [ "${ms:-99999}" -lt 5000 ]
ok '... though it waits' marked stuck
ask k delete 6 30000 stuck
ok 'asked for again it is gone or being deleted' seen k '^6 refused stuck 3 1 '
sandbox start-broker 2
env_again
ok 'it goes when the broker is back' eval 'is_deleted stuck && unmarked stuck'

# ---- no answer ----

change patient --controller 1 --broker "$(at 1)" --request-timeout 3000
sandbox pause-broker 1
ask patient delete 1 500 slow
ok 'a broker that stands still was sent nothing' seen patient '^1 refused slow 0 -1 [0-9]+ nothing was sent: broker 1: .* no answer to ApiVersions'
sandbox resume-broker 1
poll eval '"$KAFOPS" brokers --bootstrap-server "localhost:$BROKER1_PORT" >"$scratch/brokers.log" 2>&1'
sandbox pause-zk
ask patient delete 2 500 slow
ok 'one that can not write the marker does not answer in time: not known' \
    seen patient '^2 unknown slow 0 -1 [0-9]+ sent, no answer: broker 1: .* no answer to DeleteTopics within .*; if the topic is queued for deletion or no longer exists, the request was executed$'
sandbox resume-zk
ok '... and it was taken after all' is_deleted slow
ok 'all end cleanly' eval 'quit patient && quit k && quit zk'
is 'each thing that was asked for was told once' \
    "$(awk '$2 ~ /^(done|refused|unknown)$/ { print FILENAME, $1, $3 }' "$scratch"/{k,zk,patient}.out | sort | uniq -d)" ''
done_testing
