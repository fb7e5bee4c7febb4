#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Broker 4 is lost with the only in-sync copies, while producers run. An operator presses Enter on
# each next step of its page, and restarts kafops halfway. $1 is the version.
# orders has an older copy on broker 2. The other copies of logs were on broker 3, which died earlier.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"
# shellcheck source=incident-report.sh
. "$(dirname "$0")/incident-report.sh"

command -v kcat >/dev/null || skip_all 'kcat is not installed'
cd "$scratch" || exit
version=${1:-2.8.2}
partitions=(orders:0 orders:1 logs:0 logs:1)
harness_env+=(XDG_STATE_HOME="$scratch/state")
lasting_state "$scratch/state"

# write NAME COUNT [MS]: writes to each partition, and adds what Kafka acknowledges in time to the file written.
write()
{
    local partition records
    for partition in "${partitions[@]}"; do
        records=$(seq -f "$1-$partition-%g" "$2")
        kcat -P -b "127.0.0.1:$BROKER1_PORT" -t "${partition%:*}" -p "${partition#*:}" \
            -X message.timeout.ms="${3:-60000}" <<<"$records" 2>/dev/null && echo "$records" >>written
    done
}

produce()
{
    local round=0
    until [ -e stop-producing ]; do
        write "steady$((round++))" 1 3000
        sleep 0.5
    done
}

start_shipping() { must sandbox consume shipping orders,logs picky log="$scratch/processed" "$@"; }
# unread PATTERN: counts these acknowledged records that the consumer didn't get.
unread() { comm -23 <(grep "$1" written | sort -u) <(sort -u processed) | wc -l; }
lists() { items ".$1 | join(\"\")" describe --topic "$2" | sort | xargs; }
duties() { MAY_EXIT='1 2' items '[.findings[] | select(.commands) | .kind] | join(" ")' status; }
is_next() { wait_text -E "^> +next +$1"; }
# confirm COUNT: on the page of a check.
confirm() { wait_text -E '[Tt]ype the number' && answer "$1"; }
run_plan() { keys Enter && wait_text '[Start]' && keys :set-throttle Enter && enter 50MiB/s && confirm_run; }

start_console()
{
    local cluster=(--bootstrap-server "$KAFOPS_BOOTSTRAP")
    [ -z "${KAFOPS_ZK:-}" ] || cluster=(--zookeeper "$KAFOPS_ZK")
    console_start KAFOPS_NO_PANES= "${cluster[@]}" --operate --view overview
}

# open_page BROKER: from its cause on the overview.
open_page()
{
    keys 1 && wait_text -E "Broker $1 .*is down" && keys g || return
    for _ in 1 2 3; do screen_has -E "^> *Broker $1 " || keys Down; done
    keys Enter
    wait_text "roker $1 is gone for good"
}

unregister()
{
    is_next "Unregister broker $1" && poll exits_with 0 unregister "$1" && keys Enter &&
        wait_text 'Press Enter to send it' && keys Enter && wait_text -E "done +Unregister broker $1"
}

the_cluster_starts()
{
    local options=(--set '*:auto.leader.rebalance.enable=false' --set '*:offsets.topic.num.partitions=1'
        --set '*:min.insync.replicas=1')
    if [[ $version = 4.* ]]; then
        kraft_up "$version" 4 --controllers 1 "${options[@]}"
    else
        kafka_up "$version" 4 "${options[@]}"
        [ "$(sandbox controller)" = 1 ] || must sandbox move-controller 1
    fi
    printf '%s\n' '__consumer_offsets 1 @1 cleanup.policy=compact' 'orders 2 @4,2' 'logs 2 @4,3' 'mail 2 @1,4' |
        must sandbox make
    touch written processed
    start_shipping
    start_console
    wait_text -E '(^|[^N])HEALTHY'
    write first 20
    produce &
    producer=$!
    at_exit "kill $producer 2>/dev/null"
    incident_begin
}

the_broker_is_lost()
{
    must sandbox stop-broker 3
    must sandbox stop-broker 2
    poll prints '4 4 4 4' lists isr 'orders|logs'
    write doomed 50
    poll prints 0 unread doomed
    must sandbox kill-broker 4
    wait_text -E 'Offline +4 '
    must sandbox start-broker 2
    incident_peak
    : >written
}

the_partitions_are_rescued()
{
    ok 'Enter on the cause opens the steps' open_page 4
    ok 'the reader must stop first' is_next 'Stop the readers +shipping has running consumers'
    screen | diag
    must sandbox consume shipping stop
    ok 'then the election is next' is_next 'Elect the best replica +2 partitions of orders'
    keys Enter
    confirm 2
    ok '... and returns to the page' is_next 'Recreate empty +2 partitions of logs'
    keys Enter
    confirm 2
    ok 'the group would skip new records' is_next 'Reset the readers +Group shipping would skip'
    ok 'the recreated partitions are spread' poll prints '1 2' lists replicas logs
}

kafops_restarts()
{
    keys : quit Enter
    ended_with 0
    write after 200
    is 'producers have passed each commit' "$(items '.lag > 0' groups --group shipping --partitions | uniq)" true
    is '... but status has the duties' "$(duties)" 'reset-needed replicas-missing'
    start_console
    ok '... and so has a new console' wait_text 'To do: Group shipping would skip'
    screen | diag
    open_page 4
    ok 'the page remembers its steps' wait_text -E 'done +Recreate empty +2 partitions'
}

the_rest_is_done()
{
    is_next 'Reset the readers'
    screen | diag
    keys Enter
    wait_text 'Reset 4 offsets of shipping'
    confirm 4
    ok 'the group is reset' wait_text -E 'done +Reset the readers'
    start_shipping auto.offset.reset=latest
    is_next 'Restore replication factors'
    ok 'a run restores the factors' run_plan
    is_next 'Replace its replicas +4 partitions'
    ok 'a run replaces the replicas' run_plan
    wait_text -E 'done +Replace its replicas'
    PAUSE=1 poll prints '' items 'select(.section == "open" and .kind == "run")' report
    if [ -z "${KAFOPS_ZK:-}" ]; then
        ok 'strays are expected on the dead broker' grep -qx 4 <(items '.strays[].broker' deletions)
        ok 'the broker is unregistered' unregister 4
        ok '... and only the strays of the other remain' poll prints 3 items '.strays[].broker' deletions
        open_page 3 && unregister 3
        ok '... until that is unregistered too' poll prints '' items '.strays[]' deletions
    fi
    ok 'the page has no step left' wait_text 'Nothing is left to do'
    screen | diag
}

the_incident_is_over()
{
    keys 1
    ok 'the cluster is healthy' wait_text -E '(^|[^N])HEALTHY'
    is 'each partition has its old factor' "$(items '.isr | length' describe --exclude-internal | uniq)" 2
    touch stop-producing
    wait "$producer"
    ok 'records were written after the rescue' test "$(wc -l <written)" -gt 800
    ok "... and the consumer gets all $(wc -l <written)" poll prints 0 unread .
    is 'no duty is left' "$(duties)" ''
    incident_check 4 shipping
}

run_chapters the_cluster_starts the_broker_is_lost the_partitions_are_rescued kafops_restarts the_rest_is_done \
    the_incident_is_over
done_testing
