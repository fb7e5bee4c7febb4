#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The forecast of a change of configs covers what the brokers then remove, an undo is exact, and new
# partitions are where kafops said. Broker settings are those of Kafka's tool. $1 is the version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=groups-lib.sh
. "$(dirname "$0")/groups-lib.sh"

command -v kcat >/dev/null || skip_all 'kcat is not installed'
cd "$scratch" || exit

raw() { PYTHONPATH=$top_srcdir/tests/lib python3 -B "$top_srcdir/tests/e2e/raw_client.py" "127.0.0.1:$BROKER1_PORT" "$@"; }
offsets() { kcat -C -b "$KAFOPS_BOOTSTRAP" -t "$1" -e -q -f '%o\n'; }
overrides() { items '.overrides | tojson' topics --topic "$1"; }
kafkas() { sandbox kafka configs --describe --entity-type topics --entity-name "$1" | awk '/synonyms/ { print $1 }' | sort | xargs; }

# change TOPIC ARG...: prints the exit status and the actions, and keeps the answer in TOPIC.json.
change()
{
    batch configs --operate --execute --expect-cluster "$cluster" "${@:2}" --json >"$1.json"
    echo "$? $(jq -r '[.items[].action] | unique | join(",")' "$1.json")"
}
edit() { change "$1" --topic "$1" --expect-count 1 "${@:2}"; }
undo() { change "$1" --undo "$(jq -r '.items[0].journal_id' "$1.json")" --expect-count 1; }

# covers TOPIC CHANGE LEFT: the change leaves at most LEFT of 3,000 records, as its forecast allows.
covers()
{
    local topic=$1 left=$3 forecast removed group lost
    has_shrunk() { [ "$(offsets "$topic" | wc -l)" -le "$left" ]; }
    is "$topic: $2 is set" "$(edit "$topic" "$2" "$4" --accept-data-loss)" '0 set'
    WAIT=90 poll has_shrunk
    offsets "$topic" >left
    forecast=$(jq '.items[0].records_removed' "$topic.json") removed=$((3000 - $(wc -l <left)))
    echo "$topic: forecast $forecast, removed $removed, named $(jq -c '.items[0].unread_by' "$topic.json")" | diag
    ok '... and removes no more than forecast' test "$removed" -le "$forecast"
    for group in 100 1200 2990; do
        lost=$((3000 - group - $(awk -v from=$group '$1 >= from' left | wc -l)))
        [ "$lost" = 0 ] || ok "... and the group at $group was named" grep -q "\"at-$group\"" "$topic.json"
    done
}

groups_cluster "${1:-4.4.0}" 3 --set '*:log.retention.check.interval.ms=2000' --set '*:log.cleaner.backoff.ms=1000' \
    --set '*:log.segment.bytes=1048576' --set '*:log.retention.hours=100' \
    --set 1:broker.rack=a --set 2:broker.rack=a --set 3:broker.rack=b \
    --set 3:queued.max.requests=400 --set '*:ssl.key.password=hunter2'
cluster=$(batch topics --json | jq -r '.cluster_id[:6]')
sandbox make <<'END'
half 1 @1,2
seven 1 @1
future 1 @1
sized 1 @1
keyless 1 @1 min.cleanable.dirty.ratio=0.01
old 1 @1 cleanup.policy=compact retention.ms=60000 min.compaction.lag.ms=999999999
fallback 1 @1 retention.ms=-1
stopped 1 @1
marked 1 @1
ahead 1 @1
undated 1 @1
active 1 @1 segment.bytes=1073741824
plain 2 2 retention.ms=360000000 cleanup.policy=compact,delete
END
load active 20
read -ra transaction < <(raw open marked tx) && raw end "${transaction[@]}"
raw commit at-record marked 0 && raw commit at-marker marked 1
# raw fill TOPIC COUNT BYTES HOURS_AGO
for topic in half old; do raw fill $topic 1500 1000 10 k && raw fill $topic 1500 1000 1 k; done
for topic in seven keyless; do raw fill $topic 3000 1000 0; done
raw fill future 1500 1000 10 && raw fill future 20 1000 -0.5 && raw fill future 1480 1000 10
raw fill sized 2900 400 0 && raw fill sized 100 30000 0
raw fill stopped 1500 1000 10 && raw fill stopped 1500 1000 1
raw fill ahead 1 10 -0.5 && raw fill ahead 3000 1000 10
raw fill undated 100 10 none
for reader in unaided:50 advised:50 spared:1400; do raw commit "${reader%:*}" stopped "${reader#*:}"; done
raw fill fallback 3000 1000 101
for topic in half seven future sized keyless old fallback; do
    for offset in 100 1200 2990; do raw commit at-$offset $topic $offset; done
done

is_cut() { [ "$(first_offset "$1")" -gt 0 ]; }
findings() { jq -r '.items[0] | [.findings[].kind, .records_removed] | join(" ")' "$1.json"; }
# gets GROUP: counts what a consumer with auto.offset.reset=latest reads from the topic `stopped`.
gets() { timeout 60 kcat -b "$KAFOPS_BOOTSTRAP" -G "$1" -X auto.offset.reset=latest -e -q -f '%o\n' stopped | wc -l; }
# follow GROUP: runs the group's resets in the file `advice`, as printed.
follow()
{
    sed -n "s/^kafops:   kafops \(reset-offsets .* --group $1 \)/\1/p" advice | while read -r line; do
        eval "isolated \"\$KAFOPS\" $line" </dev/null 2>&1 | diag
    done
}

edit ahead --add-config retention.ms=5h >/dev/null
is 'a record from the future is named' "$(findings ahead)" 'future-timestamp 0'
edit undated --add-config retention.ms=5h >/dev/null
is '... and so are records without a time' "$(findings undated)" 'no-timestamps 100'

isolated "$KAFOPS" configs "${connect[@]}" --topic stopped --add-config retention.ms=5h >advice 2>&1
is 'a retention that costs a reader records needs consent' "$(edit stopped --add-config retention.ms=5h)" '3 refused'
edit stopped --add-config retention.ms=5h --accept-data-loss >/dev/null
is 'a reader is told what it loses, and what it misses' \
    "$(jq -c '.items[0].readers[] | select(.group == "unaided") | [.lost_at_most, .missed_at_most]' stopped.json)" '[1450,2950]'
poll is_cut stopped
follow advised && follow spared
is '... and does miss all' "$(gets unaided)" 0
is '... but after the printed reset gets all that is left' "$(gets advised)" "$(offsets stopped | wc -l)"
is '... which costs nothing where Kafka has deleted less' "$(gets spared)" 1600

isolated "$KAFOPS" add-partitions "${connect[@]}" --topic stopped --total 3 --operate --execute >advice 2>&1
knows_partition() { grep -q 'partition 2, leader [1-3]' <(kcat -L -b "127.0.0.1:$1" -t stopped); }
for port in "$BROKER1_PORT" "$BROKER2_PORT" "$BROKER3_PORT"; do poll knows_partition "$port"; done
seq 100 | kcat -P -b "$KAFOPS_BOOTSTRAP" -t stopped -p 2
follow advised
is 'only after the printed reset, a stopped reader gets a new partition' "$(gets spared) $(gets advised)" '0 100'

ok 'the forecast warns of an active segment' grep -q 'may have only one segment' \
    <(isolated "$KAFOPS" configs "${connect[@]}" --topic active --add-config retention.ms=5s 2>&1 | tr -s ' \n' ' ')
edit active --add-config retention.ms=5s >/dev/null

covers half --add-config 2500 retention.ms=5h
is '... and the forecast is the records of that age' "$(jq -c '.items[0] | [.records_removed, .unread_by]' half.json)" \
    '[1500,["at-100","at-1200"]]'
covers seven --add-config 0 retention.ms=7
covers future --add-config 2500 retention.ms=5h
covers sized --add-config 200 retention.bytes=1500000
covers keyless --add-config 2500 cleanup.policy=compact
covers old --add-config 0 cleanup.policy=delete
covers fallback --delete-config 0 retention.ms
is 'Kafka has kept the active segment meanwhile' "$(first_offset active)" 0
edit active --add-config segment.ms=2s >/dev/null
ok '... and frees it after segment.ms, as advised' poll is_cut active
kill "$loader"
is 'Kafka has also kept the logs with future and missing times' "$(first_offset ahead) $(first_offset undated)" '0 0'
edit ahead --add-config retention.bytes=1MB >/dev/null
ok '... and retention.bytes frees the space, as advised' poll is_cut ahead

is 'the list has the source, and the value without the override' \
    "$(items '[.value, .source, .without_override] | join(" ")' configs --topic plain --all | grep -E '^(360000000|1048576) ' | xargs)" \
    '360000000 topic 360000000 1048576 static 1048576'
batch configs --topic plain --all | diag
before=$(overrides plain) listed=$(kafkas plain)
is 'several settings change together' \
    "$(edit plain --add-config 'cleanup.policy=[delete, compact],segment.ms=8d' --delete-config retention.ms)" '0 set'
is "... and Kafka's tool reads them" "$(kafkas plain)" 'cleanup.policy=delete,compact segment.ms=691200000'
is 'the undo succeeds' "$(undo plain)" '0 set'
is '... and is exact, also for an override that equals the default' "$(overrides plain) $(kafkas plain)" "$before $listed"
edit plain --add-config max.message.bytes=2MB >/dev/null
sandbox kafka configs --alter --entity-type topics --entity-name plain --add-config max.message.bytes=3000000 >/dev/null
poll prints 3000000 items 'select(.name == "max.message.bytes").value' configs --topic plain
is 'after another change, the undo is refused' "$(undo plain)" '3 refused'
is "Kafka's own check refuses what kafops doesn't know" \
    "$(items .error configs --topic plain --add-config min.compaction.lag.ms=2,max.compaction.lag.ms=1 --operate | uniq)" invalid-config
is '... and checking changes nothing' "$(items .action configs --topic plain --add-config flush.ms=5 --operate; overrides plain | grep -c flush)" \
    'would-set
0'

# advised BROKERS SETTING: runs the kafka-configs command that kafops prints for this change.
advised()
{
    local words
    words=$(isolated "$KAFOPS" configs "${connect[@]}" --broker "$1" --add-config "$2" 2>&1 | grep -o -- '--alter .*')
    eval "sandbox kafka configs $words" | diag
}
setting() { items "select(.name == \"$1\") | .value, .source, .differs" configs --broker "$2" | xargs; }
advised 2 log.cleaner.backoff.ms=2s
advised all max.connections=5000
ok "the advised command sets a broker's setting, which then differs" \
    poll prints '1000 static true 2000 broker true' setting log.cleaner.backoff.ms 1,2
ok '... or a setting of all brokers, which does not' poll prints '5000 cluster false' setting max.connections 1
is 'a default differs from a static setting' "$(setting queued.max.requests 1,3)" '500 default true 400 static true'
is '... and ids, addresses and paths do not count' \
    "$(items 'select(.differs and .name != "process.roles").name' configs --broker 1 | xargs)" \
    'log.cleaner.backoff.ms queued.max.requests'
is 'a password is hidden' "$(setting ssl.key.password 1)" '(hidden) static null'
is "all settings of a broker are those of Kafka's tool" \
    "$(items '"\(.name)=\(.value)"' configs --broker 2 --all | sed 's/=(hidden)$/=null/' | sort)" \
    "$(sandbox kafka configs --describe --all --entity-type brokers --entity-name 2 | sed -n 's/^  \(.*\) sensitive=.*/\1/p' | sort)"

# For a minute after a write, the forecast expects more records.
WAIT=130 ok 'a reader that has only a transaction marker left is not named' \
    poll prints at-record items '.unread_by[]' configs --topic marked --add-config retention.ms=7

is 'partitions are added' "$(items .action add-partitions --topic plain --total 6 --operate --execute | uniq)" added
is '... in both racks' "$(items 'select(.partition > 1) | .replicas | index(3) != null' describe --topic plain | xargs)" 'true true true true'
sandbox stop-broker 2
poll prints down items 'select(.broker == 2).state' brokers
is '... and not on a broker that is down' \
    "$(items '"\(.action) \(.replicas | sort | join(""))"' add-partitions --topic plain --total 7 --operate --execute)" 'added 13'
is 'a broker that is down is not called the same' "$(setting max.connections 1,2)" '5000 cluster null'
is 'an internal topic is refused' "$(items .error add-partitions --topic __consumer_offsets --total 99 --operate --execute)" internal
done_testing
