#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Real groups of each type keep their true states through a drain, retention and an offline share state.
#
# shellcheck disable=SC2317  # poll calls the functions

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=groups-lib.sh
. "$(dirname "$0")/groups-lib.sh"

readonly version=${1:-4.4.0} types=(classic consumer share streams)
readonly member=(auto.commit.interval.ms=1000 commit.interval.ms=1000 max.poll.interval.ms=3600000)
cd "$scratch" || exit

# The state of each group on the console's screen, as "NAME=STATE".
states() { screen | awk '{ sub(/^>/, "") } $1 ~ /^(healthy|stuck)-/ { print $1 "=" $2 }' | sort; }
true_states() { printf '%s\n' "${types[@]/#/healthy-}" "${types[@]/#/stuck-}" | sed 's/^h.*/&=ok/; s/^s.*/&=stuck/'; }
shows() { [ "$(states)" = "$1" ]; }
all_read() { [ "$(batch groups --topic orders --partitions --json | jq '[.items[].committed | select(. > 0)] | length')" -ge 96 ]; }
batch_lag() { items '"\(.lag) \(.lost)"' groups --group acknowledged; }

start_groups()
{
    local health flag
    groups_cluster "$version" 3 --set 1:broker.rack=a --set 2:broker.rack=b --set 3:broker.rack=c \
        --set '*:auto.leader.rebalance.enable=false' --set '*:log.retention.check.interval.ms=2000' \
        --set '*:offsets.topic.num.partitions=1' --set '*:share.coordinator.state.topic.num.partitions=1'
    KAFOPS_BOOTSTRAP=127.0.0.1:$BROKER1_PORT
    connect=(--bootstrap-server "$KAFOPS_BOOTSTRAP")
    printf '%s\n' 'orders 12 @1,3' 'jobs 1 @1' '__consumer_offsets 1 @1' '__share_group_state 1 @2' | must sandbox make
    # Written early, because a forecast takes the last minute for the rate of new records.
    seq 300 | must kcat -P -b "$KAFOPS_BOOTSTRAP" -t jobs -X linger.ms=1000
    must sandbox produce 120 orders
    for health in healthy stuck; do
        flag=hangs=$scratch/$health
        must sandbox consume $health-classic orders healthy "${member[@]}"
        must sandbox consume $health-consumer orders healthy "${member[@]}" group.protocol=consumer
        must sandbox consume $health-share orders share "${member[@]}" "$flag"
        must sandbox consume $health-streams orders streams "${member[@]}" "$flag"
    done
    WAIT=120 poll all_read
    console_start 160x50 "${connect[@]}" --view groups
    WAIT=120 poll shows "$(true_states | sed 's/=.*/=ok/')"
    must sandbox consume stuck-classic orders stuck=1
    must sandbox consume stuck-consumer orders stuck=1
    touch stuck
    # A group is stuck after three commit intervals, and an unknown one counts as a minute.
    WAIT=330 ok 'a stuck group of each type shows' poll shows "$(true_states)"
    screen | diag
}

a_drain()
{
    local run
    batch plan --drain 3 --topic orders --output-file drain.json >/dev/null
    batch reassign --reassignment-json-file drain.json --operate --execute --expect-partitions 12 --parallel 1 \
        --throttle 200kB >drain.log 2>&1 &
    run=$!
    watch_states() { states >>seen; ! kill -0 "$run" 2>/dev/null; }
    WAIT=240 poll watch_states
    wait $run
    is 'the drain ends' $? 0
    # While a coordinator answers late, a row shows its age instead of a state.
    is '... and each group has kept its state' "$(grep -vE '=[0-9]+s$' seen | sort -u)" "$(true_states)"
    is '... and shown it in most looks' "$(awk -F = '{ old[$1] += $2 ~ /^[0-9]+s$/ ? 1 : -1 }
        END { for (name in old) if (old[name] >= 0) print name }' seen)" ''
    is '... also in the events' "$(items 'select(.event == "group-state-changed").after' events | sort | uniq -c | xargs)" '4 stuck'
}

acknowledged_records()
{
    must sandbox kafka configs --alter --entity-type groups --entity-name acknowledged \
        --add-config share.auto.offset.reset=earliest
    must sandbox consume acknowledged jobs share
    poll prints '0 0' batch_lag
    must sandbox consume acknowledged stop
    diag "the start offset is $(items .committed groups --group acknowledged --partitions)"
    ok 'a shorter retention costs a share group no acknowledged record' \
        batch configs --topic jobs --add-config retention.ms=1s --operate --execute --expect-count 1 \
        --expect-cluster "$(batch topics --json | jq -r '.cluster_id[:6]')"
    poll prints 300 first_offset jobs
    is '... and it has lost nothing afterwards' "$(batch_lag)" '0 0'
    ok '... so its status is OK' batch status --group acknowledged
}

an_offline_state()
{
    local blocked
    blocked=$(true_states | sed 's/-share=.*/-share=blocked/')
    jq '{partitions: [.partitions[] | {topic, partition, replicas: [1, 3]}]}' drain.json >back.json
    must batch reassign --reassignment-json-file back.json --operate --execute --expect-partitions 12
    must sandbox stop-broker 2
    ok 'without their state, only the share groups are blocked' poll shows "$blocked"
    ok '... and the list says why' screen_has -E 'healthy-share +blocked .*__share_group_state is offline'
    batch delete --topic orders --json >preview.json
    jq -r '.warnings[]' preview.json | tee warnings | diag
    ok 'the preview of a deletion blames no running broker' eval "! grep -i 'broker 1' warnings"
    ok '... and names the share groups as readers' grep -q 'healthy-share' preview.json
    batch delete --topic jobs --json | jq -r '.warnings[]' | tee warnings | diag
    ok 'a stopped share group is named, or counted as unchecked' grep -qE 'acknowledged|Checked [0-9]+ of' warnings
}

start_groups
a_drain
acknowledged_records
an_offline_state
done_testing
