#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# A hanging transaction is found and aborted, and an open one never is, although its records are as
# old. Also shows the rights that transactions and a rescue need. $1 is the version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"

command -v kcat >/dev/null || skip_all 'kcat is not installed'
cd "$scratch" || exit
version=${1:-4.4.0}

raw() { PYTHONPATH=$top_srcdir/tests/lib python3 -B "$top_srcdir/tests/e2e/raw_client.py" "127.0.0.1:$BROKER1_PORT" "$@"; }
write() { echo "$2" | must kcat -P -b "127.0.0.1:$BROKER1_PORT" -t "$1" -p 0; }
committed() { kcat -C -b "127.0.0.1:$BROKER1_PORT" -t "$1" -e -q -X isolation.level=read_committed 2>/dev/null | xargs; }
batch() { isolated timeout 180 "$KAFOPS" "$@" "${login[@]}" </dev/null; }
abort() { items .action transactions --abort --topic "$1" --partition 0 --start-offset 1 --operate --execute --accept-data-loss; }
judged() { items '"\(.state): \(.why)"' transactions --topic "$1"; }
is_judged() { judged "$1" | tee judged.log | grep -q "$2"; }
acl() { must sandbox kafka acls --add "$@"; }

options=(--sasl --set '*:transaction.partition.verification.enable=false' --set '*:transaction.state.log.replication.factor=1'
    --set '*:transaction.state.log.num.partitions=1')
if [[ $version = 4.* ]]; then
    kraft_up "$version" 2 --separate-controllers --controllers 1 "${options[@]}"
else
    kafka_up "$version" 2 "${options[@]}"
fi
admin=(--bootstrap-server "127.0.0.1:$BROKER1_PORT")
file=$KAFOPS_CLIENTS/sasl-watcher.properties
watcher=(--command-config "$file" --bootstrap-server "$(sed -n 's/^bootstrap.servers=//p' "$file")")
login=("${admin[@]}")
printf '%s\n' 'first 1 @1' 'second 1 @1' 'busy 1 @1' 'lost 1 @2,1' | must sandbox make
for topic in first second busy lost; do write "$topic" before; done
must raw hang first
must raw hang second
write first after
is 'the reader is blocked' "$(committed first)" before
is 'the transaction is found' "$(items '[.topic, .producer_id, .start_offset, .records_held] | tojson' transactions --topic first)" \
    '["first",987654,1,2]'
if [ "$version" = 2.8.2 ]; then
    ok 'Kafka 2.8 gives no proof' is_judged first '^unknown'
    is '... so nothing is aborted' "$(abort first)" refused
    done_testing
    exit
fi
ok '... and is hanging' is_judged first '^hanging'
is 'looking has created no topic' "$(items .topic topics | grep -c '^__')" 0
is 'it is aborted' "$(abort first)" aborted
is '... and the reader goes on' "$(committed first)" 'before after'

must sandbox make __transaction_state 1 @2 cleanup.policy=compact
began=$EPOCHSECONDS
open=$(raw open busy pay-1)
ok 'a transaction that its coordinator knows is open' is_judged busy '^open'
ok '... with its owner and its time left' grep -Eq ' pay-1 +open +it times out in ' <(batch transactions --topic busy)
started=$(($(date -d "$(items .times_out_at transactions --topic busy)" +%s) - 900))
ok "... which is the producer's timeout after its start" test "$began" -le "$started" -a "$started" -le "$EPOCHSECONDS"
is '... and is not aborted' "$(abort busy)" refused
ok '... while the other one still hangs' is_judged second '^hanging'

login=("${watcher[@]}")
ok 'DESCRIBE on the topic shows a transaction without its producer' poll is_judged busy '^unknown: .*READ on the topic'
acl --allow-principal User:watcher --operation Read --topic '*'
ok 'READ shows the producer' poll is_judged busy '^unknown: .*DESCRIBE on the cluster'
acl --allow-principal User:watcher --operation Describe --operation DescribeConfigs --operation ClusterAction --cluster
acl --allow-principal User:watcher --operation Describe --transactional-id '*'
ok 'with DESCRIBE on the cluster and on all ids, the proof holds' poll is_judged second '^hanging'
acl --deny-principal User:watcher --operation Describe --transactional-id pay- --resource-pattern-type prefixed
ok 'one hidden id ends the proof' poll is_judged busy '^unknown: .*all transactional ids'
is '... so the open transaction is not aborted' "$(abort busy)" refused

login=("${admin[@]}")
must sandbox stop-broker 2
ok 'without its coordinator, it is unknown' poll is_judged busy '^unknown: .*coordinator'
is '... and is not aborted' "$(abort busy)" refused
must sandbox start-broker 2
# shellcheck disable=SC2086  # three words
must raw end $open
ok 'its commit has kept its record' poll prints 'before txn' committed busy

poll prints 1,2 items '.isr | sort | join(",")' describe --topic lost
must sandbox stop-broker 1
must sandbox stop-broker 2
must sandbox start-broker 1
login=("${watcher[@]}")
rescue=(rescue --topic lost --operate --execute --accept-data-loss --expect-partitions 1)
ok 'DESCRIBE and READ on the topic show the last batch' poll prints true items '.candidates[0].last_epoch >= 0' rescue --topic lost
is 'without ALTER on the cluster, the rescue fails' "$(items '"\(.action) \(.error | test("ALTER"))"' "${rescue[@]}")" 'failed true'
acl --allow-principal User:watcher --operation Alter --cluster
ok '... and with it, the rescue succeeds' poll prints elected items .action "${rescue[@]}"
done_testing
