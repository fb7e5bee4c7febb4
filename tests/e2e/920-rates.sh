#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Under a known load, the rates and the time until a log dir is full are right. $1 is the version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=groups-lib.sh
. "$(dirname "$0")/groups-lib.sh"

command -v kcat >/dev/null || skip_all 'kcat is not installed'
cd "$scratch" || exit

# near PERCENT EXPECTED FILTER FILE
near()
{
    local value
    value=$(jq "$3" "$4")
    echo "$4: $value, expected $2" | diag
    jq -en "($value - $2 | fabs) <= $2 * $1 / 100" >/dev/null
}
of() { echo "first(.items[] | select(.$1 == $2)).$3"; }
sample() { batch "${@:2}" --json >"$1.json" & samplers+=($!); }
has_trimmed() { [ "$(first_offset "$1")" -gt 0 ]; }
# has_caught_up TOPIC RATE: a producer that was held up writes faster than its rate.
has_caught_up() { [ "$(end_offset "$1")" -ge $(($2 * (SECONDS - loaded - 2))) ]; }

groups_cluster "${1:-4.4.0}" 3 --set '*:log.retention.check.interval.ms=2000' --set '*:log.cleaner.backoff.ms=1000' \
    --set '*:auto.leader.rebalance.enable=false'
sandbox make <<'END'
plain 1 @1,2 segment.bytes=10485760
quiet 1 @1
held 1 @3 retention.bytes=3000000 segment.bytes=1048576
keyed 1 @2 cleanup.policy=compact segment.bytes=1048576 min.cleanable.dirty.ratio=0.01
END
load plain 200
load held 500
load keyed 300 10
loaded=$SECONDS
poll has_trimmed held

limit=16000000
console_start 80x24 "${connect[@]}" --operate --view overview --log-dir-size 1:"$(items 'select(.broker == 1).log_dir' dirs --replicas --topic plain)=1GB"
poll has_caught_up keyed 300
samplers=()
for command in topics brokers; do sample $command $command --sample 30s; done
sample dirs dirs --sample 30s --log-dir-size $limit
sample status status --sample 30s --log-dir-size $limit
wait "${samplers[@]}"
measured=$SECONDS
ok 'records per second are within 5 %' near 5 200 "$(of topic '"plain"' records_per_s)" topics.json
ok 'bytes per second too' near 5 200000 "$(of topic '"plain"' bytes_per_s)" topics.json
ok '... also while retention deletes' near 5 500000 "$(of topic '"held"' bytes_per_s)" topics.json
ok 'records are right while compaction runs' near 5 300 "$(of topic '"keyed"' records_per_s)" topics.json
is 'a quiet topic has no rate' "$(jq -c "$(of topic '"quiet"' '{records_per_s, bytes_per_s}' | sed 's/)\./) | /')" topics.json)" \
    '{"records_per_s":0,"bytes_per_s":0}'
ok 'a broker counts what it leads' near 5 200000 "$(of broker 1 bytes_in_per_s)" brokers.json
ok '... and a follower writes more than it leads' near 5 200000 \
    "$(of broker 2 bytes_written_per_s) - $(of broker 2 bytes_in_per_s)" brokers.json
is 'a topic at its retention fills no disk' \
    "$(jq -c '[.items[] | select(.broker == 3) | .growth_bytes_per_s, .seconds_until_full] | unique' dirs.json)" '[null,0]'
is 'a disk that fills in minutes is critical' \
    "$(jq -r '.items[] | [.status, (.findings[].kind | select(test("log-dir")))] | join(" ")' status.json)" 'critical log-dir-full log-dir-filling'

is_full() { [ "$(items 'select(.broker == 1).size_bytes' dirs | sort -n | tail -1)" -ge $limit ]; }
WAIT=200 PAUSE=1 poll is_full
ok 'the time until full is within 20 %' near 20 $((SECONDS - measured)) \
    '[.items[] | select(.broker == 1).seconds_until_full] | max' dirs.json

ok 'the overview shows when it is full' wait_text -E 'Log dirs .*! full in 1h[12][0-9]m: broker 1'
screen | diag
keys 6 Enter
ok "the log dir's page says what fills it" wait_text -E 'plain (━)+ +19[0-9] KiB/s'
screen | diag

keys t 1m Enter
ok 'a shorter retention has a forecast' wait_text -E 'deletes up to [0-9,]+ of [0-9,]+ records'
ok '... and says how large the topic gets' screen_has -E 'up to [0-9.]+ MiB in all\.'
screen | diag
answer 1
wait_text "Type the cluster's"
answer "$(batch topics --json | jq -r '.cluster_id[:6]')"
ok '... and is the cure' wait_text 'Retention keeps the disk from filling'
ok "... after $(keys_pressed) keys" test "$(keys_pressed)" -le 15

samplers=()
sample moved describe --topic 'plain,keyed' --sample 20s
sandbox stop-broker 1
wait "${samplers[@]}"
ok 'records are right through a change of leader' near 10 200 "$(of topic '"plain"' records_per_s)" moved.json
is 'no rate is negative' "$(jq -s '[.. | objects | to_entries[] | select(.key | test("per_s")).value | numbers] | min' ./*.json)" 0
done_testing
