#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# A plan of each everyday goal runs, meets its goal by Kafka's own tools, and is undone.
# $1 is the version; from 4.0 on, the mode is KRaft.
# shellcheck disable=SC2119  # kafka_partitions needs no filter

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"

cd "$scratch" || exit
version=${1:-2.8.2}

# runs ARG...: kafops reassign ends with 0. The id of its run is then in $run.
runs()
{
    batch reassign "$@" --operate --execute --json >run.json 2>batch.log || { diag <run.json; diag <batch.log; return 1; }
    run=$(jq -r '.runs[0].run' run.json)
    jq -r '.runs[0].goal_result // empty' run.json | diag
}

# carries_out GOAL...: plans the goal and runs the plan. The findings remain in plan.json.
carries_out()
{
    batch plan "$@" --output-file plan --json >plan.json 2>batch.log || { diag <plan.json; diag <batch.log; return 1; }
    runs --reassignment-json-file plan --expect-partitions "$(jq '[.items[] | select(.change != "none")] | length' plan.json)"
}

# kafka_shows AWK TEXT, dirs_show AWK TEXT: the program prints TEXT for the lines of Kafka's tool.
kafka_shows() { kafka_partitions >partitions.log && prints "$2" awk "$1" partitions.log; }
dirs_show() { kafka_replicas >replicas.log && prints "$2" awk "$1" replicas.log; }

layout() { kafka_partitions && on_disks; }
on_disks()
{
    local dir
    for dir in "$KAFOPS_SANDBOX_DIR"/broker-?/d[12]; do echo "$dir $(replicas_in "$dir" '[a-z]*')"; done
}

is_undone()
{
    runs --undo "$run" && poll prints "$before" layout
}

options=(--set '*:auto.leader.rebalance.enable=false')
if [[ $version = 4.* ]]; then kraft_up "$version" 4 "${options[@]}"; else kafka_up "$version" 4 "${options[@]}"; fi
printf '%s\n' 'hot 12 @1,2' 'odd 1 @1,3' 'pair 2 @4,3' 'single 1 @1' | must sandbox make
must sandbox fill hot 12000000
must sandbox fill pair 200000
ok 'the cluster becomes healthy' exits_with 0 wait --until healthy --for 60
before=$(layout)

ok 'a rebalance runs' carries_out --rebalance --tolerance 20
is '... and its JSON says that the balance is met' \
    "$(batch reassign --report "$run" --json | jq '.runs[0].balanced')" true
# shellcheck disable=SC2016  # fields of awk
{
    ok '... and each broker is within the tolerance' poll dirs_show '{ on[$2] += $4; mean += $4 / 4 }
        END { for (id in on) n += on[id] >= 0.8 * mean && on[id] <= 1.2 * mean; print n }' 4
    ok '... and is undone' is_undone

    ok 'a move to brokers runs' carries_out --topic hot --to 2,3,4
    ok '... and what was on a target stays' poll kafka_shows '/^hot/ && $3 ~ /^([34],2|2,[34])$/ { n++ } END { print n }' 12
    ok '... and is undone' is_undone

    used=$(kafka_replicas | awk '$2 == 2 && $3 ~ /d1$/ { sum += $4 } END { print sum }')
    ok 'freeing space runs' carries_out --free "2:$BROKER2_DIR/d1=2MB"
    ok '... and the log dir has 2 MB less' poll dirs_show '$2 == 2 && $3 ~ /d1$/ { sum += $4 }
        END { print (sum <= '"$used"' - 2000000) }' 1
    ok '... and is undone' is_undone

    echo '{"partitions":[{"topic":"odd","partition":0,"replicas":[3,1]}]}' >plan
    ok 'broker 1 leads a partition where it is last' runs --reassignment-json-file plan --expect-partitions 1 --no-elect
    ok 'a demotion runs' carries_out --demote 1
    is '... and names the partition without another replica' \
        "$(jq -r '.findings[] | select(.kind == "no-successor") | .topic' plan.json)" single
    ok '... and broker 1 leads only that one' poll kafka_shows '$2 == 1 { print $1 }' single-0
    ok '... and a goal that would undo it names the run' \
        grep -q "Run $run .*--exclude-brokers 1" <(batch plan --spread-leaders --json)
    before=${before/odd-0 1 1,3/odd-0 3 3,1}
    ok '... and the undo gives the leaders back' is_undone

    must sandbox stop-broker 4
    poll prints 4 items 'select(.state == "down") | .broker' brokers
    ok 'replacing lost replicas runs' carries_out --replace-lost --exclude-brokers 1
    ok '... and they are in sync on other brokers' poll kafka_shows '/^pair/ && $3 ~ /^(2,3|3,2)$/ { print $4 }' $'2,3\n2,3'
}
must sandbox start-broker 4
poll prints '' items 'select(.state == "down") | .broker' brokers
ok '... and is undone when the broker is back' runs --undo "$run"
ok '... to the first assignment' poll prints "$(grep -v ^/ <<<"$before")" kafka_partitions

n_lost=$(replicas_in "$BROKER2_DIR/d2" hot | wc -w)
must sandbox fail-dir 2 2
# A KRaft controller can keep such replicas in the ISR, so only the broker shows the fault.
poll prints "$BROKER2_DIR/d2" items 'select(.state == "offline").log_dir' dirs
ok 'the replicas of an offline log dir are replaced' carries_out --replace-lost
# shellcheck disable=SC2016  # fields of awk
ok '... on other brokers' poll kafka_shows '/^hot/ && $4 ~ /^1,[34]$/ { n++ } END { print n }' "$n_lost"
done_testing
