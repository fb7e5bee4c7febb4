#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

versions() { answer_of '[.items[].version]' brokers; }
findings() { answer_of '[.items[].findings[] | select(.kind | test("version|upgrade")) | .text]' status; }
info() { answer_of "[.items[] | select(.name | test(\"$1\")).value]" info; }
events() { alone events --json | jq -r '.items[] | select(.event | test("version|feature")).text' | paste -sd'|'; }
has_level() { [ "$(info "^$1_finalized")" = "0 [$2]" ]; }
has_events() { [ "$(events)" = "$1" ]; }

# upgrade BROKER LEVEL: restarts the broker in a release with this metadata.version.
upgrade()
{
    given "{brokers: {\"$1\": {up: false}}}"
    wait_text '1 up, 1 down'
    given "{brokers: {\"$1\": {up: true, sees: {supported: {\"metadata.version\": [7, $2]}}}}}"
    wait_text '2 up, 0 down'
}

brokers_with '{
    kraft: true, apis: {versions: [0, 4]},
    supported: {"metadata.version": [7, 25], "group.version": [0, 1], "kraft.version": [0, 1]},
    finalized: {"metadata.version": 25, "group.version": 1},
    brokers: {"1": {}, "2": {}},
    topics: {orders: {partitions: {"0": {replicas: [1, 2]}}}}
}'
is 'brokers has the version of each broker' "$(versions)" '0 ["4.0","4.0"]'
is '... as the last column of TSV' "$(alone brokers --output tsv | awk '{ print $NF }' | xargs)" 'version 4.0 4.0'
is 'info has the version and the levels' "$(info 'kafka_version|^metadata|^group.*final')" '0 ["4.0","4.0-IV3",1,25,25]'
is 'a feature below its highest level is no finding' "$(findings)" '0 []'

console_start --bootstrap-server "$address" --view brokers --record "$scratch/upgrade.trace"
ok 'view 3 shows the version and the level' wait_text 'Kafka 4.0, metadata.version 4.0-IV3'
resize 160 50
ok '... and on a large terminal the other features' wait_text 'group.version 1 of 1, kraft.version 0 of 1'

upgrade 2 27
ok 'view 3 names the broker that holds the upgrade back' wait_text 'Not upgraded to 4.1: broker 1'
ok '... below both versions' screen_has 'Kafka 4.0 > 4.1,'
is '... and so does status, with exit status 0' "$(findings)" '0 ["broker 1 not upgraded to Kafka 4.1"]'

upgrade 1 27
ok "view 3 says that the upgrade isn't finalized" wait_text "isn't finalized: all brokers support 4.1-IV1"
is '... and so does status' "$(findings)" '0 ["upgrade to 4.1-IV1 not finalized: metadata.version is 4.0-IV3"]'
given '{brokers: {"2": {up: false}}}'
is '... but not while a broker is down' "$(findings)" '2 []'
is 'that broker has no version' "$(versions | cut -c 3-)" '["4.1",null]'
wait_text '1 up, 1 down'
given '{brokers: {"2": {up: true}}}'
wait_text "isn't finalized"

given '{finalized: {"metadata.version": 27}}'
ok 'the open console notices the new level' wait_text 'Kafka 4.1, metadata.version 4.1-IV1'
ok '... and the upgrade has ended' screen_lacks -E "finalized|Not upgraded"
is '... also for status' "$(findings)" '0 []'
ok 'each step is an event' poll has_events \
    'broker 2: Kafka 4.0 to 4.1|broker 1: Kafka 4.0 to 4.1|metadata.version 4.0-IV3 to 4.1-IV1'

given '{brokers: {"1": {frozen: true}}, finalized: {"kraft.version": 1}}'
ok 'the newest cache counts for a command' poll has_level kraft.version 1
ok '... and for the console' wait_text 'kraft.version 1 of 1'
given '{brokers: {"1": {frozen: false}}}'

upgrade 2 999
ok 'an unknown level means a later release' wait_text 'Kafka 4.1 > 4.4 or later'
answer :quit
ended_with 0 || script_fails "the console hasn't ended"

console_start replay "$scratch/upgrade.trace" --at "$(jq -s '.[-1].t / 1000 | ceil' "$scratch/upgrade.trace")"
keys 3
ok 'a replay has the versions and the level' wait_text 'Kafka 4.1 > 4.4 or later, metadata.version 4.1-IV1'
answer :quit
ended_with 0 || script_fails "the replay hasn't ended"

given '{
    kraft: false, apis: {versions: [0, 3], fetch: [0, 13], "leader-and-isr": [0, 5]},
    settings: {"inter.broker.protocol.version": {value: "2.8-IV1"}}
}'
is 'with ZooKeeper, the requests show the version' "$(versions)" '0 ["3.1","3.1"]'
is '... and the protocol can be behind' "$(findings)" \
    '0 ["upgrade to 3.1 not finalized: inter.broker.protocol.version is 2.8-IV1"]'
given '{id: "redpanda.5f3a9c1e-77"}'
is 'another server has no Kafka version' "$(info 'kafka_version|protocol.version')" '0 ["not Apache Kafka"]'
done_testing
