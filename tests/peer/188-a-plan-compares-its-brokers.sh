#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The checks of plans and elections compare the brokers' defaults. tests/long/records shows the losses on real brokers.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

cd "$scratch" || exit
brokers_with '{
    brokers: {"1": {}, "2": {}, "3": {}},
    settings: ({"log.retention.hours": "168", "log.retention.bytes": "-1", "log.cleanup.policy": "delete",
        "log.retention.check.interval.ms": "1000"} | map_values({value: .})),
    topics: {
        clips: {partitions: {"0": {replicas: [1], size: 6000000, end: 600}}},
        pairs: {partitions: {"0": {replicas: [2, 1], leader: 1, size: 6000000, end: 600}}}
    }
}'

# defaults_of BROKER KEY=VALUE...: replaces the broker's own settings.
defaults_of()
{
    given "{brokers: {\"$1\": {settings: {\"*\": null}}}}"
    for setting in "${@:2}"; do
        given "{brokers: {\"$1\": {settings: {\"${setting%%=*}\": {value: \"${setting#*=}\", source: 4}}}}}"
    done
}
ours='[.findings[] | select(.kind | test("data-loss|brokers-differ|defaults-unknown")) | .severity + " " + .kind] | join(", ")'
checked() { answer_of "$ours" "$@"; }
moved() { checked plan --topic clips --to 2 "$@"; }
elected() { answer_of '.warnings | map(select(test("delete|unlike"))) | length' elect --topic pairs; }
readonly quiet='0 ""' refused='3 "error data-loss"' warned='0 "warning brokers-differ"'

is 'brokers that are alike get no finding' "$(moved) $(elected)" "$quiet 0 0"
is '... and no query for offsets' "$(requests offsets)" 0

defaults_of 2 log.retention.bytes=1000000
is 'a smaller retention on the target is an error' "$(moved --output-file plan.json)" "$refused"
ok '... with the amount, the cause and the cure' \
    warns 'about 500 of 600 records.*log.retention.bytes=1000000.*add-config .?retention.bytes=-1'
is '... and the saved plan is refused' \
    "$(checked reassign --reassignment-json-file plan.json --operate --execute --expect-partitions 1) $(requests 'reassign$')" \
    "$refused 0"
is '--accept-data-loss makes it a warning' "$(moved --accept-data-loss)" '0 "warning data-loss"'
is 'a new follower counts too' "$(checked plan --topic clips --replication-factor 2 --to 2)" "$refused"
is 'so does a new leader, which no topic config cures' \
    "$(answer_of .losses plan --topic pairs --demote 1)" '3 [{"topic":"pairs","keep_command":null}]'
is 'the preview of an election names the loss' "$(elected)" '0 1'
is 'another target gets no finding' "$(checked plan --topic clips --to 3)" "$quiet"
given '{topics: {"*": {configs: {"retention.bytes": "-1"}}}}'
is 'nor does a topic with its own value' "$(moved) $(elected)" "$quiet 0 0"
given '{topics: {"*": {configs: {"retention.bytes": null, "cleanup.policy": "compact"}}}}'
is 'nor a compacted topic, which has no retention' "$(moved)" "$quiet"
given '{topics: {"*": {configs: {"*": null}}}}'

inject '{request: "settings", fail: 31}'
is 'a login that may not read settings gets one note' "$(moved)" '5 "info defaults-unknown"'
ok '... also for an election' grep -q 'Not checked: whether the brokers. defaults differ' <(alone elect --topic pairs 2>&1)
no_faults
inject '{request: "configs", fail: 29}'
moved >/dev/null
ok 'an unreadable topic config leaves a warning' warns '"warning","kind":"brokers-differ".*Its config is unknown'
no_faults
given '{topics: {"shop-KSTREAM-MAP-01-repartition": {partitions: {"0": {replicas: [3, 1], size: 6000000}}}}, brokers: {"3": {up: false}}}'
is 'the replacement of a dead broker is compared with the live leader' "$(checked plan --replace-lost)" "$refused"
ok '... and the error names the owner of the topic' warns 'Streams application shop probably'
given '{topics: {alone: {partitions: {"0": {replicas: [3]}}}}}'
echo '{"partitions": [{"topic": "alone", "partition": 0, "replicas": [2]}]}' >alone.json
is 'if all replicas are down, the target is compared with the other brokers' \
    "$(checked plan --reassignment-json-file alone.json --accept-data-loss)" '0 "warning brokers-differ, info defaults-unknown"'
given '{topics: {alone: null}}'
given '{topics: {"shop-KSTREAM-MAP-01-repartition": null}, brokers: {"3": {up: true}}}'

defaults_of 2 log.retention.ms=604800000
is 'the same time in another unit is no difference' "$(moved)" "$quiet"
defaults_of 2 log.retention.hours=-1
is 'a longer retention is harmless' "$(moved)" "$quiet"
defaults_of 2 log.retention.hours=1 log.retention.bytes=7000000
is 'limits that no record has reached are one warning each' "$(moved)" \
    '0 "warning brokers-differ, warning brokers-differ"'
defaults_of 2 log.retention.minutes=4
is 'records that are too old for the target are an error' "$(moved)" "$refused"
ok '... and are counted' warns 'up to 3[0-9][0-9] of 600 records'
inject '{request: "offsets", fail: 29}'
is 'records that cannot be counted are not called safe' "$(moved)" "$refused"
ok '... and the error says why' warns 'not counted: this login needs DESCRIBE'
no_faults
defaults_of 3 log.retention.hours=1000
given '{topics: {clips: {partitions: {"1": {replicas: [3]}}}}}'
moved >/dev/null
ok 'the cure shortens the retention of no other partition' warns 'add-config .?retention.ms=3600000000'
defaults_of 3 log.cleanup.policy=compact
is '... and there is none if their policies differ' \
    "$(answer_of '.losses[].keep_command' plan --topic clips --to 2)" '3 null'
given '{topics: {clips: {partitions: {"1": null}}}}'
is 'a target that compacts is an error' "$(checked plan --topic clips --to 3)" "$refused"
defaults_of 3

defaults_of 2
given '{topics: {pairs: {partitions: {"0": {logs: {"2": {size: 1000000, start: 484}}}}}}}'
is 'a follower that has deleted under earlier settings must not lead' "$(checked plan --topic pairs --demote 1)" "$refused"
elected >/dev/null
ok '... and an election warns of it' warns 'Broker 2 has already deleted 484 of 600 records'
inject '{request: "offsets", broker: 2, fail: 56}'
is '... and without its answer, the check says so' "$(checked plan --topic pairs --demote 1)" '0 "info defaults-unknown"'
no_faults
given '{topics: {pairs: {configs: {"retention.ms": "60000"}}}}'
is 'records that have expired anyway are no loss' "$(checked plan --topic pairs --demote 1)" "$quiet"

given '{topics: {clips: {configs: {"cleanup.policy": "compact"}}}}'
defaults_of 1 log.cleaner.min.compaction.lag.ms=300000
defaults_of 2 log.cleaner.min.compaction.lag.ms=0
is 'a shorter compaction lag is an error' "$(moved)" "$refused"
ok "... for the records that today's lag protects" warns 'up to 2[0-9][0-9] of 600'
while read -r key usual worse; do
    defaults_of 1 "$key=$usual"
    defaults_of 2 "$key=$worse"
    is "$key=$worse is a warning" "$(moved)" "$warned"
    defaults_of 1 "$key=$worse"
    defaults_of 2 "$key=$usual"
    is '... but not the way back' "$(moved)" "$quiet"
done <<END
message.max.bytes 1048588 1000
log.cleaner.enable true false
log.flush.interval.messages 1 1000
log.message.format.version 2.8-IV1 0.10.2
listeners PLAIN://a:1,TLS://a:2 plain://b:1
END
defaults_of 1 listeners=PLAIN://a:1,QUORUM://a:2 controller.listener.names=QUORUM log.message.format.version=2.8-IV1
defaults_of 2 listeners=PLAIN://b:1 log.message.format.version=2.5-IV0 num.partitions=9
is "a controller's listener, and another name of the same format, are harmless" "$(moved)" "$quiet"
given '{topics: {clips: {configs: {"*": null}}}}'
defaults_of 1
defaults_of 2 min.insync.replicas=3
elected >/dev/null
ok 'an election warns of a min ISR that stops producers' warns 'min.insync.replicas=3.*stops producers'

given '{topics: ({__consumer_offsets: 0, __transaction_state: 0}
    | map_values({partitions: {"0": {replicas: [2, 1], leader: 1}}}))}'
while read -r topic key usual worse; do
    defaults_of 1 "$key=$usual"
    defaults_of 2 "$key=$worse"
    is "$key=$worse is a warning for $topic" "$(checked plan --topic "$topic" --demote 1)" "$warned"
done <<END
__consumer_offsets group.min.session.timeout.ms 6000 60000
__consumer_offsets group.max.session.timeout.ms 1800000 10000
__consumer_offsets group.coordinator.rebalance.protocols classic,consumer,streams classic
__consumer_offsets group.share.max.size 200 10
__consumer_offsets group.share.delivery.count.limit 5 2
__consumer_offsets group.streams.session.timeout.ms 60000 45000
__transaction_state transactional.id.expiration.ms 604800000 60000
__transaction_state transaction.max.timeout.ms 900000 1000
__consumer_offsets offsets.retention.minutes 10080 1
END
is '... but not for other topics' "$(checked plan --topic 'pairs,__transaction_state' --demote 1)" "$quiet"
ok '... and an election warns too' \
    grep -q 'offsets.retention.minutes=1, unlike.*deletes the offsets' <(alone elect --topic __consumer_offsets 2>&1)
defaults_of 1 group.coordinator.rebalance.protocols=consumer,classic,share
defaults_of 2 group.coordinator.rebalance.protocols=classic,consumer,streams
is 'a coordinator with more protocols is no warning' "$(checked plan --topic __consumer_offsets --demote 1)" "$quiet"
given '{topics: {__consumer_offsets: null, __transaction_state: null}}'
defaults_of 1

defaults_of 2 log.retention.minutes=4
console_start --bootstrap-server "$address" --operate --throttle none
wait_text clips
typed ":plan $scratch/plan.json"
keys Enter
ok "the console marks the plan's row" wait_text -E 'clips .* ERR'
keys c
ok 'Start counts the records' wait_text -E '3[0-9][0-9] of 600'
ok '... and has a box for the loss' screen_has '[ ] accept the loss of records in 1 partition'
keys Space
ok 'the box ends the error' screen_has '0 errors'
keys Enter
typed 1
keys Enter
ok '... and the run starts' poll has_requests 'change order clips' 1
ok '... and records the consent' wait_text 'You accepted the loss'

given '{topics: {pairs: {configs: {"*": null}}}}'
console_start --bootstrap-server "$address" --operate
wait_text -E 'pairs .* MiB'
go_down_to pairs
keys E
wait_text 'already deleted'
keys Enter
ok 'Enter alone sends no election that costs records' screen_has 'Records can be lost. Type the number of leaders'
answer 1
ok '... but the typed count does' poll has_requests 'change elect pairs' 1
done_testing
