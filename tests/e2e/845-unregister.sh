#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# kafops unregisters only a retired broker, and Kafka's tools agree. $1 is the version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"

version=${1:-4.4.0}
kraft_up "$version" 3 --controllers 1 --set 3:broker.rack=old
servers=127.0.0.1:$BROKER1_PORT

batch() { isolated timeout 60 "$KAFOPS" "$@" --bootstrap-server "$servers" </dev/null; }
# is_refused BROKER REASON
is_refused() { exits_with 3 unregister "$1" --operate --execute && grep -q "$2" "$scratch/batch.log"; }
lists_fenced() { [[ $version != 3.* ]]; }
kafka_brokers() { sandbox kafka cluster list-endpoints --include-fenced-brokers --bootstrap-server "$servers" | awk '$1 ~ /^[0-9]+$/ { print $1, ($5 == "fenced" ? "down" : "up") }' | sort; }
brokers_agree() { prints "$(kafka_brokers)" items '"\(.broker) \(.state)"' brokers; }
is_unregistered() { sandbox kafka cluster unregister --id "$1" --bootstrap-server "$servers" 2>&1 | grep -qE 'not (currently )?registered'; }

must sandbox make audit 1 @1,3
console_start --bootstrap-server "$servers" --operate --view brokers
wait_text '3 brokers: 3 up'
ok 'a broker that is up is refused' poll is_refused 2 'Broker 2 is up'
must sandbox stop-broker 3
must sandbox stop-broker 2
ok 'a stopped broker with a replica is refused' poll is_refused 3 'has 1 replica'
must sandbox kafka topics --delete --topic audit
if lists_fenced; then
    ok 'fenced brokers are down, as in kafka-cluster' poll brokers_agree
    ok '... with their rack' prints old items 'select(.broker == 3).rack' brokers
else
    is_named() { exits_with 0 brokers && grep -q 'Brokers 2, 3 stopped' "$scratch/batch.log"; }
    ok 'stopped brokers without replicas are named' poll is_named
fi

ok 'the dry run accepts a retired broker' poll exits_with 0 unregister 3
ok '... and --execute unregisters it' exits_with 0 unregister 3 --operate --execute
if lists_fenced; then
    ok '... which kafops has seen' grep -q 'no longer lists broker 3' "$scratch/batch.log"
    ok '... as the console has' wait_text '2 brokers: 1 up, 1 down'
    ok '... and a second time is refused' poll is_refused 3 'not registered'
else
    ok '... and Kafka refuses a second time' exits_with 1 unregister 3 --operate --execute
    ok '... because it is not registered' grep -q 'no broker with this id' "$scratch/batch.log"
fi
ok '... as for kafka-cluster' is_unregistered 3

keys g U
wait_text 'Unregister broker 2'
wait_text 'Press Enter to send it'
keys Enter
ok 'the console unregisters a broker' wait_text '1 broker is unregistered'
ok '... which leaves the view' poll screen_lacks "127.0.0.1:$BROKER2_PORT"
ok '... and the cluster' is_unregistered 2
is 'the journal has both' "$(journal '[.[] | select(.phase == "outcome").items[] | select(.outcome == "taken").name] | sort | join(", ")')" 'broker 2, broker 3'
must sandbox start-broker 2
ok 'an unregistered broker can start again' poll prints up items 'select(.broker == 2).state' brokers
done_testing
