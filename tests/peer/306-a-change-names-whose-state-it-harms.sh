#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# A short --timeout ends a dry run before its check for writes, which takes 10 s.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

# shellcheck disable=SC2016  # jq's variables
brokers_with '{partitions: {"0": {}}} as $plain | ($plain + {configs: {"cleanup.policy": "compact"}}) as $compacted | {
    kraft: true,
    brokers: {"1": {}, "2": {up: false}},
    topic_defaults: {"cleanup.policy": "delete", "retention.ms": "604800000", "segment.bytes": "1073741824",
        "max.message.bytes": "3000000"},
    topics: (
        ([{key: ("shop-totals-changelog", "stopped-totals-changelog", "my_connect_configs", "etl-offsets", "dc1.config",
            "dc1.offsets", "dc1.status", "prices", "read-prices"), value: $compacted},
        {key: ("__consumer_offsets", "shop-totals-repartition", "expired-KSTREAM-JOINTHIS-0000000004-store-changelog",
            "A.checkpoints.internal", "billing-api-changelog", "wiki-changelog", "vpn_connect_status"), value: $plain}]
        | from_entries) + {
        recent: {partitions: {"0": {idle_seconds: 9000}, "1": {idle_seconds: 130}, "2": {end: 0}}},
        old: {partitions: {"0": {idle_seconds: 34560000}}},
        long: {partitions: {"0": {idle_seconds: 100000, end: 90000000}}},
        unused: {partitions: {"0": {start: 100}}},
        undated: {partitions: {"0": {dated: []}}},
        offline: {partitions: {"0": {idle_seconds: 9000}, "1": {replicas: [2]}}},
        refused: $plain
    }),
    groups: {
        shop: {members: {a: {client: "shop-1f-StreamThread-1-consumer"}}},
        stopped: {offsets: {old: {"0": 100}}},
        billing: {offsets: {"read-prices": {"0": 100}}},
        etl: {protocol: "connect"}
    }
}'

# of TOPIC FILTER: of the last answer.
of() { grep -v '^kafops: ' "$scratch/answer.log" | jq -r --arg topic "$1" ".items[] | select(.topic == \$topic) | $2"; }
owner()
{
    of "$1" '[.findings[] | select(.kind == ("program-state", "compacted")).text | sub("( probably|,).*"; "")][0] // "none"'
}
age() { of "$1" '"\(.newest_record_age_ms) \(.empty)"'; }
# The age includes the wait for writes.
is_aged() { [ "$(of "$1" ".newest_record_age_ms / 1000 | . > $2 and . < $2 * 1.01 + 30")" = true ]; }
kinds() { answer_of '[.items[].findings[].kind] | unique' configs --topic "$1" --add-config "$2"; }
is_red() { tmx capture-pane -p -e | grep -qE $'\e''\[[0-9;]*31m[^'$'\e'"]*$1"; }

inject '{request: "search", subject: "refused", fail: 29}'
is 'a guess refuses nothing' "$(answer_of '[.items[].action] | unique' delete --topic '[^_].*' --timeout 4s | cut -c3-)" \
    '["would-delete"]'
is 'a changelog names its application' "$(owner shop-totals-changelog)" 'Kafka Streams application shop'
is '... and so does a repartition topic' "$(owner shop-totals-repartition)" 'Kafka Streams application shop'
is '... also if it is stopped' "$(owner stopped-totals-changelog)" 'Kafka Streams application stopped'
is '... or if its group has expired' "$(owner expired-KSTREAM-JOINTHIS-0000000004-store-changelog)" \
    'Kafka Streams application expired'
is 'Connect is known by a word' "$(owner my_connect_configs)" 'Kafka Connect'
is '... by its group' "$(owner etl-offsets)" 'Kafka Connect cluster etl'
is '... or by its three topics' "$(owner dc1.status)" 'Kafka Connect'
is 'checkpoints belong to MirrorMaker' "$(owner A.checkpoints.internal)" 'MirrorMaker 2'
is 'a compacted topic without a group gets a warning' "$(owner prices)" Compacted
for topic in read-prices wiki-changelog billing-api-changelog vpn_connect_status; do
    is "$topic has no owner" "$(owner $topic)" none
done

ok 'the newest record of all partitions counts' is_aged recent 130
ok 'an old record has its age' is_aged old 34560000
ok '... also at the end of a long log' is_aged long 100000
is 'an empty topic has no age' "$(age unused)" 'null true'
for topic in undated offline refused; do
    is "the age of the $topic topic is unknown" "$(age $topic)" 'null null'
done
is 'no record is fetched' "$(requests fetch)" 0

console_start 80x24 --bootstrap-server "$address" --operate --view topics
wait_text billing-api
keys / && answer shop-totals-changelog
keys D
wait_text 'Kafka Streams application shop'
ok 'the console shows the owner in red' is_red 'Kafka Streams application shop'
ok '... and the age in the row' wait_text -E 'changelog .* (now|[0-9]s ago) +Streams state'
ok '... and says which readers it misses' screen_has "can't see readers"

answer_of . configs --topic shop-totals-changelog --add-config cleanup.policy=delete >/dev/null
is 'the end of compaction names the owner' "$(owner shop-totals-changelog)" 'Kafka Streams application shop'
is '... even if it removes nothing' "$(kinds etl-offsets cleanup.policy=delete,retention.ms=-1)" \
    '0 ["needs-compaction","program-state"]'
is 'a harmless edit does not' "$(kinds shop-totals-changelog max.message.bytes=4000000)" '0 []'
is 'a segment below the largest batch gets a warning' "$(kinds old segment.bytes=2000000)" '0 ["small-segments"]'
is '... and one that holds it does not' "$(kinds old segment.bytes=3000000)" '0 []'
is 'a guess allows new partitions' "$(answer_of '.items[].action' add-partitions --topic my_connect_configs --total 2)" \
    '0 "would-add"'
ok '... but says what they break' warns 'Kafka Connect .* needs exactly one partition'
is 'a script still deletes a changelog' "$(delete stopped-totals-changelog --expect-cluster script)" '0 "requested"'
is '... and gets the warning' "$(owner stopped-totals-changelog)" 'Kafka Streams application stopped'

inject '{request: "search", hold: true}'
inject '{request: "configs", subject: "prices", fail: 29}'
is 'a search without an answer leaves the age unknown' "$(answer_of '.items[].newest_record_age_ms' delete --topic prices)" '0 null'
ok '... and the check for writes ends in time' warns 'No writes to this topic'
ok 'a config that the login may not read gets a note' warns "may miss a program's state"
done_testing
