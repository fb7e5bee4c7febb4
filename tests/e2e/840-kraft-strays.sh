#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The stray folders that kafops expects on a KRaft cluster appear on the disks, and its command
# removes only those. Before Kafka 3.7 there are none. $1 is the version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"

version=${1:-4.4.0}
# Broker 1 is the only controller, so the setting of broker 2 must not count.
kraft_up "$version" 2 --controllers 1 --set 2:delete.topic.enable=false

batch() { isolated timeout 60 "$KAFOPS" "$@" --bootstrap-server "127.0.0.1:$BROKER1_PORT" </dev/null; }
deletes() { exits_with 0 delete --topic "$1" --operate --execute --expect-count 1 --expect-cluster "$id" --wait; }
said() { grep -qE -- "$1" "$scratch/batch.log"; }
# The folders of broker 2, with a stray's random digits left out.
folders()
{
    find "$KAFOPS_SANDBOX_DIR"/broker-2/d[12] -maxdepth 1 -name 'orders*' ! -name '*-delete' -printf '%f\n' |
        sed -E 's/\.[0-9a-f]{32}-stray$/-stray/' | LC_ALL=C sort | xargs
}
has_command() { items '.strays[].command // empty' deletions --topic "$1" >"$scratch/command" && [ -s "$scratch/command" ]; }

must sandbox make <<<$'orders 2 @1,2\norders-1 1 @1,2\norders-moved 1 @1,2'
must sandbox sync
poll prints 'orders-0 orders-1 orders-1-0 orders-moved-0' folders
id=$(batch info --json | jq -r '.cluster_id[:6]')
must sandbox stop-broker 2
poll prints $'up\ndown' items .state brokers

echo '{"version":1,"partitions":[{"topic":"orders-moved","partition":0,"replicas":[1]}]}' >"$scratch/plan"
must exits_with 0 plan --reassignment-json-file "$scratch/plan"
if [ "$version" = 3.3.2 ]; then
    is 'a plan has no warning about strays' "$(grep -c stray "$scratch/batch.log")" 0
    ok 'a dead broker does not block a deletion' deletes orders
    is '... which has no warning about the broker' "$(grep -c 'stray\|is down' "$scratch/batch.log")" 0
    ok '... and is not listed afterwards' prints '' items .topic deletions
    must sandbox start-broker 2
    ok 'the broker erases its copies' poll prints 'orders-1-0 orders-moved-0' folders
    done_testing
    exit
fi

ok 'a plan that leaves the dead broker warns' said 'Broker 2 is down, so 1 copy'
must exits_with 0 reassign --reassignment-json-file "$scratch/plan" --operate --execute --expect-partitions 1
ok 'a dead broker does not block a deletion' deletes orders
ok '... which warns about its copies' said 'Broker 2 is down, so 2 copies'
must deletes orders-1
ok 'the next command lists them' prints '2 [0,1]' items '.strays[] | "\(.broker) \(.partitions)"' deletions --topic orders
must sandbox make orders 1 @1,2
must sandbox start-broker 2
ok 'the returning broker has these strays' poll prints \
    'orders-0 orders-0-stray orders-1-0-stray orders-1-stray orders-moved-0-stray' folders
poll has_command orders
must sh "$scratch/command"
is 'the command spares the recreated topic, and the strays of other topics' "$(folders)" \
    'orders-0 orders-1-0-stray orders-moved-0-stray'
ok 'the stray of a run is listed, too' has_command orders-moved
must sh "$scratch/command"
is '... and its command removes it' "$(folders)" 'orders-0 orders-1-0-stray'
must exits_with 0 deletions --dismiss --topic orders,orders-moved
ok 'a dismissed deletion is no longer listed' prints orders-1 items .topic deletions
done_testing
