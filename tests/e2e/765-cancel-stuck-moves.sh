#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Seven keys cancel the stuck moves of a run and of Kafka's tool, and no other move.
# $1 is the Kafka version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"

cd "$scratch" || exit
version=${1:-2.8.2}
rate=20000

plan() { # TOPIC=BROKER...
    printf '%s\n' "$@" | jq -Rn '{version: 1, partitions: [inputs | split("=") |
        {topic: .[0], partition: 0, replicas: [.[1] | tonumber]}]}'
}
moving() { batch moves --json | jq -r '[.items[] | select(.phase != "waiting-for-run").topic] | join(" ")'; }
replicas() { batch describe --json | jq -r '[.items[] | "\(.topic)\(.replicas)"] | join(" ")'; }
dir_of() { batch dirs --replicas --topic "$1" --json | jq -r '.items[].log_dir'; }

# Each fetch of 1 MB takes 0.1 s. So a copy outlasts a broker that applies its throttle late.
slow=(--set '*:replica.fetch.min.bytes=9000000' --set '*:replica.fetch.wait.max.ms=100')
if [[ $version = 4.* ]]; then
    kraft_up "$version" 3 "${slow[@]}"
    connect=(--bootstrap-server "$KAFOPS_BOOTSTRAP")
else
    kafka_up "$version" 3 "${slow[@]}"
    connect=(--zookeeper "$KAFOPS_ZK")
fi
# An unthrottled log-dir move ends within a second.
must sandbox kafka configs --alter --entity-type brokers --entity-name 1 \
    --add-config "replica.alter.log.dirs.io.max.bytes.per.second=$rate"
printf '%s 1 @1\n' foreign healthy local ours | must sandbox make
for topic in foreign healthy local ours; do must sandbox fill "$topic" 30000000; done

plan foreign=3 healthy=2 >foreign.json
must sandbox kafka reassign-partitions --bootstrap-server "$KAFOPS_BOOTSTRAP" --execute \
    --reassignment-json-file foreign.json --throttle "$rate"
plan ours=3 >ours.json
env -i "${harness_env[@]}" "$KAFOPS" reassign "${connect[@]}" --reassignment-json-file ours.json \
    --throttle "$rate" --additional --operate --execute --expect-partitions 1 >run.log 2>&1 </dev/null &
run=$!
at_exit "[ -z \"\$run\" ] || kill $run"
ok 'three moves copy' poll prints 'foreign healthy ours' moving
must sandbox kill-broker 3

console_start KAFOPS_VIEW= --operate "${connect[@]}"
wait_text '2 stuck'
keys 5 && wait_text '! select stuck'
keys '!' && wait_text '2 moves selected' && keys C
ok "the confirmation lists the move of Kafka's tool" wait_text 'foreign 0 (1 > 3, stuck)'
ok '... and that of the run' screen_has 'ours 0 (1 > 3, stuck, run '
keys Enter && wait_text 'Type how many' && answer 2
ok 'only the stuck moves are cancelled' poll prints healthy moving
ok '... and the selection is empty' wait_gone 'moves selected'

# The run stays open, because it can't restore the throttle of broker 3.
poll eval "! kill -0 $run 2>/dev/null"
run=
must sandbox start-broker 3
resume() { batch reassign --operate --execute --resume plan >resume.log 2>&1 || grep -q 'Ended with' resume.log; }
must batch wait --until healthy --for 60s
ok 'the resumed run ends' resume
ok '... and its move leaves the list' wait_gone -E '^. ours '

from=$(dir_of local)
must sandbox move-dir local 1 "${from%?}$((3 - ${from: -1}))"
wait_text -E '^. local +0 +1: '
keys 3 /broker:1 Enter Enter A
wait_text '4 replicas selected'
keys C
ok "C on a broker's replicas finds both kinds of move" wait_text 'Cancel the move of 2 partitions?'
keys Enter && wait_text 'Type how many' && answer 2
ok '... and cancels them' poll prints '' moving
ok 'each partition is where it was' poll prints 'foreign[1] healthy[1] local[1] ours[1]' replicas
ok '... also in its log dir' poll prints "$from" dir_of local
done_testing
