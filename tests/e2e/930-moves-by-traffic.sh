#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# A balance by traffic, a timetable and a run that gives way, all at once. $1 is the version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=groups-lib.sh
. "$(dirname "$0")/groups-lib.sh"

command -v kcat >/dev/null || skip_all 'kcat is not installed'
cd "$scratch" || exit
WAIT=150
# The rates are steady only if the producers find each new leader at once.
export KCAT_CONFIG=$scratch/kcat.conf
echo topic.metadata.refresh.interval.ms=1000 >"$KCAT_CONFIG"

# near PERCENT EXPECTED VALUE
near() { diag "$3, expected $2" && jq -en "($3 - $2 | fabs) <= $2 * $1 / 100" >/dev/null; }
is_past() { [ "$EPOCHSECONDS" -ge "$1" ]; }
reach() { PAUSE=0.2 poll is_past "$1"; }
rate_on() { sandbox kafka configs --describe --entity-type brokers --entity-name "$1" | sed -n 's/.*follower.replication.throttled.rate=\([0-9]*\) .*/\1/p' | head -1; }
has_rate() { [ "$(rate_on "$1")" = $(($2 - 3)) ]; } # a run marks its rate
steer() { batch reassign --operate --execute --control "$@" >/dev/null; }

# has_no_backlog TOPIC: its last records are at most 2 s old. A producer that starts on a
# busy machine is late, and then writes faster than its rate.
has_no_backlog()
{
    local oldest since=$(($(now_ms) - 2000))
    oldest=$(kcat -C -b "$KAFOPS_BOOTSTRAP" -t "$1" -o -1 -c 50 -q -f '%T\n' | sort -n | head -1)
    [ "${oldest:-0}" -ge "$since" ]
}

# drive NAME ZONE ARG...: drives a run in the background, and stores its pid in NAME.pid.
drive()
{
    # shellcheck disable=SC2016  # for the inner shell
    isolated TZ="$2" bash -c 'echo $$ >"$0.pid"; exec "$@"' "$1" "$KAFOPS" reassign "${connect[@]}" --operate \
        --execute --additional "${@:3}" </dev/null >"$1.out" 2>"$1.log" &
    at_exit "kill \$(cat '$scratch/$1.pid') 2>/dev/null"
}

# changes NAME: the time and the rate of each change of the run's throttle.
changes()
{
    batch reassign --report "$1" --json | jq -r '.runs[0].timeline[] | (.at[:19] + "Z" | fromdate) as $at
        | .text | capture("^The throttle is now (?<n>[0-9.]+) (?<unit>[kM])B/s")
        | "\($at) \((.n | tonumber) * (if .unit == "k" then 1e3 else 1e6 end))"'
}

groups_cluster "${1:-4.4.0}" 3 --set '*:auto.leader.rebalance.enable=false'
sandbox make <<'END'
hot 7 @1,2,3
solo 3 @1
feed 1 @1,2,3
night 1 @1
polite 2 @1
END
sandbox fill night 190000000
sandbox fill polite 150000000
load hot 420
load feed 60
sandbox consume billing feed slow=2000 max.poll.records=10
poll has_no_backlog hot
plan() { jq -n "{goal: \"$1\", partitions: [range($2) | {topic: \"$1\", partition: ., replicas: [$3]}]}" >"$1.plan"; }
plan night 1 2
plan polite 2 3

# ---- in the background: the two runs ----

fast=$(((EPOCHSECONDS + 10) / 60 * 60 + 60))
hours=$(TZ=CET-1 date -d @$fast +%H:%M)-$(TZ=CET-1 date -d @$((fast + 60)) +%H:%M)
drive night CET-1 --reassignment-json-file night.plan --expect-partitions 1 --throttle 400kB --timetable "$hours=1600kB"
night=$!
poll grep -q 'Started with' night.log
drive polite UTC --reassignment-json-file polite.plan --expect-partitions 2 --parallel 1 --throttle 1MB --give-way billing=15s
polite=$!

copied() { cat "$BROKER2_DIR"/d?/night-0/*.log | wc -c; }
# Four of Kafka's quota windows in each of two minutes.
for second in 12 56 72 116; do reach $((fast + second)) && copied; done >night.sizes &
measuring=$!
{
    poll grep -q '1 moving' polite.log
    echo "$EPOCHSECONDS" >slowed
    sandbox consume billing feed slow=5
    reach $(($(<slowed) + 110))
    rate_on 3 >lowest
    batch reassign --report polite >held
    reach $(($(<slowed) + 120))
    sandbox consume billing feed slow=2000
} &
slowing=$!

# ---- a balance by traffic ----

bytes_in() { sandbox jmx --broker "$1" --rate kafka.server:type=BrokerTopicMetrics,name=BytesInPerSec; }
forecast() { jq -c "[.forecast.brokers[].$1] | $2" traffic.json; }

balance()
{
    batch plan --rebalance --by traffic "$@" --output-file traffic.plan --json >traffic.json &&
        batch reassign --reassignment-json-file traffic.plan --operate --execute --additional \
            --expect-partitions "$(jq '.items | length' traffic.json)" >/dev/null
    jq -c '.forecast.brokers[] | with_entries(select(.key | test("^broker|per_s")))' traffic.json | diag
}

is_as_forecast()
{
    local busiest
    busiest=$(jq '.forecast.brokers | max_by(.final_bytes_in_per_s).broker' traffic.json)
    near 10 "$(forecast final_bytes_in_per_s max)" "$(bytes_in "$busiest")"
}

balance --tolerance 20
is 'a plan by traffic measures for 30 s' "$(jq '.forecast.sample_seconds | . >= 28 and . <= 33' traffic.json)" true
ok '... and sees the hot broker' near 10 480000 "$(forecast bytes_in_per_s first)"
is 'where leaders are enough, nothing is copied' "$(jq .forecast.bytes_to_copy traffic.json)" 0
is '... and the busiest broker leads less than half' "$(forecast final_bytes_in_per_s 'max < 240000')" true
ok "... as Kafka's own metric confirms" is_as_forecast

load solo 600
balance --sample 15s
is 'partitions without another replica are copied' "$(jq '[.items[] | select(.topic == "solo" and .change == "move")] | length' traffic.json)" 2
poll has_no_backlog solo
ok "... and Kafka's metric agrees again" is_as_forecast

# ---- the timetable ----

wait "$measuring"
mapfile -t sizes <night.sizes
ok 'the copy is fast in the hours of the timetable' near 30 1600000 $(((sizes[1] - sizes[0]) / 44))
ok '... and slow in the next minute' near 40 400000 $(((sizes[3] - sizes[2]) / 44))
is '... and the report has the times' "$(changes night | awk -v at=$fast '{ print int(($1 - at) / 5), $2 }' | xargs)" '0 1600000 12 400000'
hours=$(TZ=CET-1 date +%H:%M)-$(TZ=CET-1 date -d '10 minutes' +%H:%M)
ok '--control changes the timetable' steer night --timetable "$hours=500kB"
ok '... on the broker' poll has_rate 2 500000
kill "$(<night.pid)"
wait "$night"
is 'a driver that quits leaves the lowest rate' "$(rate_on 2)" 399997
ok '... and says so' grep -q 'The throttle stays at 400 kB/s' night.log
drive night JST-9 --resume night
night=$!
ok 'a host in another zone follows the same hours' poll has_rate 2 500000
steer night --timetable none --throttle 50MB
ok '... and ends the run' wait "$night"

# ---- giving way ----

wait "$slowing"
has_returned() { [ "$(changes polite | tail -1 | cut -d' ' -f2)" = 1000000 ]; }
ok 'the throttle returns after the consumer has caught up' poll has_returned
changes polite | awk -v at="$(<slowed)" '{ print $1 - at, $2 }' | tee polite.changes | diag
# The limit of 15 s is passed 11 s after the slowing at the earliest, because commits are 5 s apart.
ok '... and fell within 30 s after the limit' test "$(awk 'NR == 1 { print $1 }' polite.changes)" -le 41
ok '... on the broker too' test "$(<lowest)" -le 250000
is '... without swinging' "$(awk 'NR > 1 { print ($2 < last ? "down" : "up") } { last = $2 }' polite.changes | uniq | xargs)" 'down up'
ok 'no partition started meanwhile' grep -q '^Result .* 1 waiting' held
steer polite --throttle 50MB
ok 'the run ends' wait "$polite"
is '... and no throttle remains' "$(rate_on 2)$(rate_on 3)" ''
diag <polite.log
done_testing
