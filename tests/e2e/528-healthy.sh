#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# A healthy cluster of the Kafka version in $1 at work for $2 (120) seconds: topics are made and deleted, a throttled move runs and
# finishes by Kafka's own tool, ISRs shrink and grow, brokers are restarted one by one, the controller moves. The console
# records it all, and after each event of the recording, and at each moment between at which one may ripen, nothing disagrees.
# soak.sh runs it for longer.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
version=${1:-2.8.2} seconds=${2:-120}

command -v jq >/dev/null || skip_all "jq is not installed"
replay=${top_builddir:?}/tests/tools/replay
[ -x "$replay" ] || bail_out "tests/tools/replay isn't built"
COLUMNS=160 LINES=50
console_env+=(KAFOPS_VIEW=overview)
rounds=0 moves=0 shrinks=0

# Kafka's tool of the version: 2.5 has it by ZooKeeper.
plan_by() { sandbox kafka reassign-partitions --reassignment-json-file "$scratch/plan.json" "$@" 2>&1 | grep -v SLF4J >"$scratch/tool"; }
has_moved() { plan_by --verify && grep -q 'partition bulk-0 .*complete' "$scratch/tool"; }

# move TOPIC REPLICAS: throttled, until --verify has found its end and taken the throttles away.
move()
{
    printf '{"version":1,"partitions":[{"topic":"%s","partition":0,"replicas":[%s]}]}\n' "$1" "$2" >"$scratch/plan.json"
    plan_by --execute --throttle 400000
    WAIT=120 PAUSE=1 poll has_moved || { diag <"$scratch/tool"; return 1; }
    [ "$(sandbox zk-get "/brokers/topics/$1" | jq -c '.partitions["0"]')" = "[$2]" ]
}

# shrink BROKER: it stands still until an ISR has shrunk, and its session with ZooKeeper lasts.
shrink()
{
    wait_text -E '^. *Under-replicated +0( |$)' || return
    sandbox pause-broker "$1"
    holds_within 15 screen_has -E '^. *Under-replicated +[1-9]'
    local status=$?
    sandbox resume-broker "$1"
    wait_text -E '^. *Under-replicated +0( |$)' && return "$status"
}

# round N: a different broker each time. One election a round: twelve within two minutes are a storm, as is said then.
round()
{
    local broker=$((1 + $1 % 3)) paused=$((1 + ($1 + 2) % 3)) controller
    controller=$(sandbox controller)
    # Since Kafka 2.7, no ISR shrinks while the controller is paused.
    [ "$paused" != "$controller" ] || paused=$((1 + ($1 + 1) % 3))
    printf '%s 4 3\n' "brief$1.a" "brief$1.b" | sandbox make
    sandbox fill "brief$1.a" 20000 >/dev/null
    move bulk "$((1 + $1 % 3)),$((1 + ($1 + 1) % 3))" && moves=$((moves + 1))
    # A paused leader can drop its followers too. After three pauses between its restarts, a replica would flap.
    [ $(($1 % 2)) = 1 ] || { shrink "$paused" && shrinks=$((shrinks + 1)); }
    sandbox stop-broker "$broker"
    sandbox kafka topics --delete --topic "brief$1.b" 2>&1 | diag
    sandbox start-broker "$broker"
    [ "$controller" = "$broker" ] || sandbox move-controller >/dev/null
    sandbox kafka topics --delete --topic "brief$1.a" 2>&1 | diag
}

work()
{
    local end=$((SECONDS + $1))
    while [ "$SECONDS" -lt "$end" ]; do
        round "$rounds"
        end_after_fault
        rounds=$((rounds + 1))
    done
}

# is_told_nothing TRACE: the verdict in $scratch/lists.
is_told_nothing()
{
    "$replay" problems "$1" >"$scratch/lists" 2>&1 && return
    diag <"$scratch/lists"
    [ -z "${KEEP_TRACE:-}" ] || cp "$1" "$KEEP_TRACE"
    return 1
}

# seen PATTERN: lines of the recording with it.
seen() { grep -Ec -- "$1" "$scratch/trace"; }

kafka_up "$version" 3 --set '*:replica.lag.time.max.ms=2000' "${pausable[@]}"
printf '%s\n' 'bulk 1 @3,1' 'steady 6 3' | sandbox make
sandbox fill bulk 3000000 >/dev/null
sandbox produce 50 steady
console_start --zookeeper "$KAFOPS_ZK" --record "$scratch/trace"
ok 'at first nothing disagrees' wait_text -E '^. *Other problems +0( |$)'
work "$seconds"
is 'the throttled move of each round has ended' "$moves" "$rounds"
is 'an ISR has shrunk and grown in every second round' "$shrinks" $(((rounds + 1) / 2))
keys q
ok 'the console ends well' ended_with 0
ok 'and at no moment has anything disagreed' is_told_nothing "$scratch/trace"
diag "$version: $(tail -n 1 "$scratch/lists"); rounds $rounds, elections $(seen '"path":"/controller_epoch"'), deletions $(seen '"/admin/delete_topics".*"children":\["'), \
moves $(seen '"/brokers/topics/bulk".*adding_replicas\\":\{\\"0'), ISRs that were short $(seen '/brokers/topics/steady/.*isr\\":\[[0-9],[0-9]\]'), \
answers of brokers $(seen '"ev":"answer"')"
done_testing
