#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Broker 1 is gone for good. A rescue keeps all that the best live replica has, in every order of the
# list and after a kill at each step. $1 is the version; 4.4.0-no-elr has no eligible leader replicas.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"

command -v kcat >/dev/null || skip_all 'kcat is not installed'
cd "$scratch" || exit
version=${1:-2.8.2}
orders=(123 132 213 231 312 321)
kills=(1 2 3 4 5 6 7)
readonly execute=(rescue --operate --execute --accept-data-loss --recreate-empty --expect-partitions)

topics=("${orders[@]/#/o}" "${kills[@]/#/k}" epochs m1 m2)
records() { kcat -C -b "$KAFOPS_BOOTSTRAP" -t "$1" -e -q 2>/dev/null | sed -n '1p;$p' | xargs; }
has_isr() { [ "$(items 'select(.topic | test("^[okm][0-9]")) | .isr | sort | join("")' describe | sort -u)" = "$1" ]; }
state_of() { items '"\(.leader) \(.replicas | join(""))"' describe --topic "$1"; }
raw() { PYTHONPATH=$top_srcdir/tests/lib python3 -B "$top_srcdir/tests/e2e/raw_client.py" "127.0.0.1:$BROKER2_PORT" "$@"; }

# write FIRST TOPIC...: 100 records for each topic. Without idempotence, a retry can write them twice.
write()
{
    local topic
    for topic in "${@:2}"; do
        seq "$1" $(($1 + 99)) | must kcat -P -X enable.idempotence=true -b "$KAFOPS_BOOTSTRAP" -t "$topic" -p 0
    done
}

# move TOPIC LIST ACTION: with Kafka's tool.
move()
{
    echo "{\"version\":1,\"partitions\":[{\"topic\":\"$1\",\"partition\":0,\"replicas\":[$2]}]}" >move.json
    must sandbox kafka reassign-partitions --reassignment-json-file "$scratch/move.json" "${@:3}"
}

# kill_at N TOPIC: kills a rescue when it has written its Nth record to the journal.
kill_at()
{
    must isolated "$top_builddir/tests/tools/killat" killed 0 "$scratch/state/kafops/journal" '"phase"' "$1" -- \
        "$KAFOPS" "${execute[@]}" 1 --topic "$2" --bootstrap-server "$KAFOPS_BOOTSTRAP" </dev/null
}

harness_env+=(XDG_STATE_HOME="$scratch/state")
lasting_state "$scratch/state"
# Without checkpoints, a killed follower forgets its high watermark, as one under load lags behind it.
options=(--set '*:auto.leader.rebalance.enable=false' --set '*:offsets.topic.replication.factor=1'
    --set '*:replica.high.watermark.checkpoint.interval.ms=3600000' --set '*:replica.lag.time.max.ms=3000')
if [[ $version = 4.* ]]; then
    kraft_up "${version%%-*}" 3 --separate-controllers --controllers 1 "${options[@]}"
    [[ $version != *-no-elr ]] || must sandbox kafka features disable --feature eligible.leader.replicas.version
else
    kafka_up "$version" 3 "${options[@]}"
fi
{
    for order in "${orders[@]}"; do echo "o$order 1 @${order:0:1},${order:1:1},${order:2:1}"; done
    printf '%s 1 @1,2,3\n' "${kills[@]/#/k}" epochs m1 m2
    printf '%s 1 @1\n' solo "${kills[@]/#/s}"
} | must sandbox make
poll has_isr 123
write 1 "${topics[@]}" solo
must sandbox stop-broker 2
# With ZooKeeper, a leader can put a stopping broker back into the ISR. It stays until it misses a write.
write 101 "${topics[@]}"
poll has_isr 13
must sandbox kill-broker 3
poll has_isr 1
write 201 "${topics[@]}"
must sandbox kill-broker 1
must sandbox start-broker 2
must sandbox start-broker 3
poll prints 3 items .leader rescue --topic o123
must raw commit billing o123 250

is 'in each order, the best replica is chosen with its last epoch' \
    "$(items '[.leader, [.candidates[] | .end_offset, .last_epoch >= 0], .waiting_for] | tojson' rescue --topic 'o.*' | uniq)" \
    '[3,[200,true,100,true],[1]]'
is "... and Kafka's own choice is named" "$(items .kafka_would_elect rescue --topic 'o.*' | xargs)" '2 3 2 2 3 3'
is 'the stated loss is not above the true one' "$(items '.records_lost_at_least // 0 | . <= 100' rescue --topic 'o.*' | uniq)" true
is 'the group beyond the new end is named' "$(items '.groups_beyond_end[]' rescue --topic o123)" billing
batch rescue 2>&1 | diag

ok 'the rescue succeeds' exits_with 0 "${execute[@]}" 6 --topic 'o.*'
diag <batch.log
reset=$(sed -n 's/^kafops: *kafops \(reset-offsets .*\)/\1/p' batch.log)
for order in "${orders[@]}"; do
    is "$order: a consumer reads all that broker 3 had, and the list is the old one" \
        "$(records "o$order"), $(state_of "o$order")" "1 200, 3 $order"
done
ok 'broker 2 keeps its copies, and catches up' poll prints '2,3' items '.isr | sort | join(",")' describe --topic o321
# shellcheck disable=SC2086  # a command with its options
ok 'the printed reset works' isolated "$KAFOPS" $reset
is '... and leads to the new end' "$(items .committed groups --group billing --partitions)" 200

for step in "${kills[@]}"; do
    kill_at "$step" "k$step"
    batch "${execute[@]}" 1 --topic "k$step" >again.log 2>&1
    is "after a kill at record $step, the same command finishes" "$? $(records "k$step"), $(state_of "k$step")" '0 1 200, 3 123'
    kill_at "$step" "s$step"
    batch "${execute[@]}" 1 --topic "s$step" >again.log 2>&1
    ok '... also a recreation' grep -qxE '0 (2 2|3 3)' <<<"$? $(state_of "s$step")"
done

# Broker 2 leads with its 100 records and gets 10 more, while broker 3 is away with its 200.
must sandbox stop-broker 3
poll prints 2 items .leader rescue --topic epochs
must batch "${execute[@]}" 1 --topic epochs
seq 901 910 | must kcat -P -b "$KAFOPS_BOOTSTRAP" -t epochs -p 0
must sandbox stop-broker 2
must sandbox start-broker 3
ok 'the replica with the older epoch is a candidate' poll prints '[[2],200]' items '[.waiting_for, .candidates[0].end_offset] | tojson' rescue --topic epochs
must sandbox start-broker 2
poll prints '2,3' items '.isr | sort | join(",")' describe --topic epochs

ok 'a partition without a replica is recreated' exits_with 0 "${execute[@]}" 1 --topic solo --json
write 501 solo
is '... and is writable again' "$(records solo)" '501 600'
must sandbox add-broker

move m1 4,2,3 --execute
ok 'a move that would make Kafka elect its empty target blocks the rescue' \
    poll prints reassigning items .error rescue --topic m1
# KRaft doesn't cancel the move of an offline partition.
if [[ $version = 4.* ]]; then move m1 3,2,4 --execute --additional; else move m1 4,2,3 --cancel; fi
poll prints would-elect items .action rescue --topic m1
must batch "${execute[@]}" 1 --topic m1
is '... until it is cancelled or has a new target' "$(records m1)" '1 200'
move m2 3,2,4 --execute
poll prints 3 items '.candidates | length' rescue --topic m2
must batch "${execute[@]}" 1 --topic m2
ok 'a move that has the best replica first ends after the rescue' poll prints '3 324' state_of m2
is '... with all records' "$(records m2)" '1 200'

must batch plan --replace-lost --output-file plan.json
must batch reassign --reassignment-json-file plan.json --operate --execute --expect-partitions "$(jq '.partitions | length' plan.json)"
if [ -z "${KAFOPS_ZK:-}" ]; then
    ok 'the dead broker can be unregistered' exits_with 0 unregister 1 --operate --execute
fi
ok 'no partition is offline or under-replicated' poll prints '' items .topic describe --under-replicated-partitions
done_testing
