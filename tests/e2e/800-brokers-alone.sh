#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# 800-brokers-alone.sh [VERSION]: without ZooKeeper, the console follows a real cluster, and each
# field that brokers know equals the answer with ZooKeeper.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"

version=${1:-2.8.2}

# The only fields that may be null without ZooKeeper. Of `info`, the names of its items.
declare -A unknown=(
    [topics]='created_at deleting'
    [brokers]='since endpoints'
    [info]='controller_since controller_epoch migration feature_versioning config_change_nodes'
)

alone() { isolated timeout 180 "$KAFOPS" "$@" --bootstrap-server "$KAFOPS_BOOTSTRAP" --timeout 60s </dev/null; }

# same_answer COMMAND ARG...: both answers are complete, and have the same items and fields.
# Other programs change the free space of the disk, so it only has to be known in both.
same_answer()
{
    batch "$@" --json >"$scratch/with.json" 2>"$scratch/batch.log" &&
        alone "$@" --json >"$scratch/without.log" 2>>"$scratch/batch.log" || return
    # shellcheck disable=SC2016  # variables of jq
    jq -nr --slurpfile with "$scratch/with.json" --slurpfile without "$scratch/without.log" \
        --arg unknown "${unknown[$1]:-}" '
        def items: if .command == "info"
            then [.items | map(select(.set_by == "cluster" and .name != "mode")) | from_entries]
            else .items | map(del(.from) | if .isr then .isr |= sort else . end
                | if .usable_bytes then .usable_bytes = "known" else . end) end;
        [($with[0] | items), ($without[0] | items)] | transpose[] | . as [$a, $b]
        | if $a == null or $b == null or ($a | keys_unsorted) != ($b | keys_unsorted) then "\($a) against \($b)"
          else $a | keys[] | . as $key
            | select($a[$key] != $b[$key] and ($b[$key] != null or ($unknown | split(" ") | index($key) | not)))
            | "\($key): \($a[$key]) against \($b[$key]) in \($a)" end' >"$scratch/difference.log" &&
        [ ! -s "$scratch/difference.log" ]
}

# compare STATE: every command. Waits, because brokers learn of a change later than ZooKeeper.
compare()
{
    local command
    for command in topics describe 'describe --replicas' 'describe --under-min-isr-partitions' \
        brokers dirs 'dirs --replicas' moves throttles info; do
        # shellcheck disable=SC2086  # words
        ok "$1: kafops $command gives the same answer without ZooKeeper" poll same_answer $command
    done
}

# stale_exits COMMAND: the answer is incomplete, and a warning says why.
stale_exits()
{
    alone "$1" >"$scratch/batch.log" 2>&1
    [ $? = 5 ] && grep -q 'the data may be old' "$scratch/batch.log"
}

# Small fetches keep a throttled copy slow. A session outlasts a starved JVM.
# shellcheck disable=SC2154  # the library sets the options
kafka_up "$version" 3 "${pausable[@]}" --set '*:auto.leader.rebalance.enable=false' \
    --set '*:replica.fetch.max.bytes=131072'
controller=$(sandbox controller) || bail_out "the cluster has no controller"
stopped=$((controller % 3 + 1))
other=$((stopped % 3 + 1))
must sandbox make <<END
clicks 2 @$other,$stopped
orders 1 @$other,$controller
payments 2 @$stopped,$controller min.insync.replicas=2
single 1 @$stopped
END
must sandbox fill orders 8000000

diag "healthy (at $SECONDS s)"
mkdir -p "$scratch/profile"
printf '[profile test]\nbootstrap-server = %s\n' "$KAFOPS_BOOTSTRAP" >"$scratch/profile/config"
console_start --config "$scratch/profile/config" --cluster test --record "$scratch/trace"
ok 'a profile with only brokers opens the console' \
    wait_text -E "^ [A-Z]+ +test .* 3/3 brokers .* polled [0-9] s .* READ-ONLY"
ok '... which names the controller' poll shows_controller "$controller"
ok '... which counts the topics' wait_text '4 topics, 6 partitions: all in sync'
must sandbox make new 1 "@$controller"
ok '... and shows a new topic' wait_text -E '^. new +1 +1 +ok '
enter ':topic orders'
set_config topics orders retention.ms=7200000
ok '... and a config change' wait_text 'retention.ms 7200000'
keys 1
ok 'the overview is healthy for what it knows' wait_text -E '^ HEALTHY +as the brokers report it$'
ok "... and doesn't claim that no deletion is queued" screen_lacks -E '^. Deletions '
compare healthy
is 'info has the mode' "$(alone info --json | jq -r '.items[] | select(.name == "mode").value')" brokers
is '... also with ZooKeeper' "$(items 'select(.name == "mode").value' info)" zookeeper
is '... and with --from brokers' "$(items 'select(.name == "mode").value' info --from brokers)" brokers

diag "a running move (at $SECONDS s)"
echo "{\"partitions\":[{\"topic\":\"orders\",\"partition\":0,\"replicas\":[$stopped,$controller]}]}" >"$scratch/plan"
plan=(reassign --reassignment-json-file "$scratch/plan" --operate --execute)
must batch "${plan[@]}" --expect-partitions 1 --throttle 2kB --no-wait
keys 5
ok 'the console follows a move' wait_text -E "orders +0 +$other > $stopped "
keys 1
ok '... and counts its throttles' wait_text -E '^. Throttles +[1-9]'
compare 'a running move'
must batch "${plan[@]}" --cancel

diag "a failed log dir (at $SECONDS s)"
dir=$(alone dirs --replicas --topic orders --json | jq -r ".items[] | select(.broker == $other).log_dir")
must sandbox fail-dir "$other" "${dir: -1}"
keys 6
ok 'the console shows a failed log dir' wait_text -E "^. +$other .*d${dir: -1} +offline "
compare 'a failed log dir'

diag "a dead broker (at $SECONDS s)"
must sandbox stop-broker "$stopped"
keys 1
ok 'the overview names the dead broker' wait_text -E "^. Broker $stopped .*is down"
ok '... and the partition that is offline' wait_text -E '^. Offline +[1-3] +! '
ok '... and the partitions under min ISR' wait_text -E '^. Under min ISR +[3-5] +! '
compare 'a dead broker'

diag "no controller, no broker (at $SECONDS s)"
must sandbox kill-broker "$controller"
ok 'without a working controller, the console is stale' wait_text "STALE: the last known controller doesn't answer"
ok '... and a batch answer is incomplete' stale_exits topics
must sandbox kill-broker "$other"
ok 'without a broker, line 1 has the age of the data' wait_text -E '^ [A-Z]+ .* STALE [0-9]+ s '
enter :quit
ok 'the console ends' ended_with 0

console_start replay --view overview --speed 0 "$scratch/trace"
ok 'the replay ends in the same state' wait_text 'STALE: no answer from the brokers'
ok '... with the dead broker' screen_has -E "Broker $stopped .*is down"

console_start --bootstrap-server "$KAFOPS_BOOTSTRAP"
ok 'while no broker answers, a new console says why' wait_text -E 'last error .*refused'
ok '... and what it tries' screen_has "Connecting to Kafka ($KAFOPS_BOOTSTRAP)"
console_start --zookeeper "$KAFOPS_ZK" --from zookeeper --view overview
keys / dirs Enter
ok '--from zookeeper queries no broker' wait_text -E '^. Log dirs +\? +brokers not queried'
done_testing
