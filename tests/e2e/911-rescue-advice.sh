#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Follows the advice on offline partitions as it is printed, and counts what a consumer gets.
# $1 is a version with eligible leader replicas.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=tour-lib.sh
. "$(dirname "$0")/tour-lib.sh"

command -v kcat >/dev/null || skip_all 'kcat is not installed'
cd "$scratch" || exit
harness_env+=(XDG_STATE_HOME="$scratch/state")
lasting_state "$scratch/state"
kraft_up "${1:-4.4.0}" 3 --controllers 1 --set '*:auto.leader.rebalance.enable=false' \
    --set '*:replica.high.watermark.checkpoint.interval.ms=200' --set '*:offsets.topic.num.partitions=1'
KAFOPS_BOOTSTRAP=127.0.0.1:$BROKER1_PORT

# write ACKS FIRST LAST TOPIC...
write() { for topic in "${@:4}"; do seq "$2" "$3" | must kcat -P -b "$KAFOPS_BOOTSTRAP" -X "acks=$1" -t "$topic" -p 0; done; }
records() { timeout 60 kcat -C -b "$KAFOPS_BOOTSTRAP" -t "$1" -p 0 -e -q "${@:2}" 2>/dev/null | wc -l; }
isr_of() { items '.isr | sort | join("")' describe --topic "$1" | sort -u; }
kafka_offline() { kcat -L -J -b "$KAFOPS_BOOTSTRAP" | jq '[.topics[].partitions[] | select(.leader < 0)] | length'; }
raw() { PYTHONPATH=$top_srcdir/tests/lib python3 -B "$top_srcdir/tests/e2e/raw_client.py" "$KAFOPS_BOOTSTRAP" "$@"; }
has_passed() { [ "$(now_ms)" -ge "$1" ]; }
said() { tr -s ' \n' ' ' <said.log | grep -qE -- "$1"; }
says() { batch "${@:2}" >said.log 2>&1; said "$1"; }

# run_printed COMMAND: runs the line of the last answer that begins with "kafops COMMAND".
run_printed()
{
    local line
    line=$(sed -n "s/^kafops: *kafops \($1 .*\)/\1/p" said.log)
    [ -n "$line" ] && eval "isolated \"\$KAFOPS\" $line" >said.log 2>&1 </dev/null
}

# rescue_as_printed TOPIC: adds the options that the preview names.
rescue_as_printed()
{
    # shellcheck disable=SC2046  # several options
    batch rescue --topic "$1" $(batch rescue --topic "$1" 2>&1 | sed -n 's/.*To rescue, add: //p') >said.log 2>&1
}

both_brokers_stop()
{
    {
        printf '%s 1 @2,3 min.insync.replicas=2\n' cut erased
        printf '%s\n' 'kept.a 2 @2,3 min.insync.replicas=2' 'older 1 @2,3' 'solo 1 @2' 'spared 20 @2,1' '__consumer_offsets 1 @1'
    } | must sandbox make
    write all 1 100 kept.a cut erased older solo
    must raw commit billing kept.a 250
    console_start --bootstrap-server "$KAFOPS_BOOTSTRAP" --view overview
    wait_text -E 'Offline +0'
    console_also 80x24 XDG_STATE_HOME="$scratch/other" --bootstrap-server "$KAFOPS_BOOTSTRAP" --view topics
    wait_text spared
    must sandbox stop-broker 3
    poll prints 2 isr_of 'kept.a|cut|erased|older'
    write 1 101 200 kept.a cut erased
    poll prints 2 eval "cat '$BROKER2_DIR'/d?/replication-offset-checkpoint | grep -cE '^(kept.a|cut) 0 100$'"
    must sandbox kill-broker 2
    poll prints 6 kafka_offline
    # Each console must see all six before the first rescue.
    wait_text '6 partitions offline'
    console_select 0
    wait_text -E 'Offline +6 '
    # The history keeps no count that lasts less than 2 s.
    local kept_at=$(($(now_ms) + 2500))

    ok 'the last leader comes first' says "^To lose the least, start broker 2 with its data. Don't start broker 3 yet" rescue
    diag <said.log
    ok '... also for a topic that the other broker would not cut' says "Don't start broker 3 yet" rescue --topic older
    ok '... and in status' says "1. Start broker 2, .*Don't start broker 3 yet" status
    must sandbox kafka configs --alter --topic erased --add-config min.insync.replicas=1
    ok 'the recreation announces a stray folder' says 'to a -stray folder' rescue --topic solo
    poll has_passed "$kept_at"
    ok '... and succeeds' rescue_as_printed solo
    ok '... and the partition is called emptied' wait_text 'emptied'
}

the_last_leader_returns()
{
    must sandbox start-broker 2
    ok 'the old copy of the recreated partition is a stray' poll eval 'sandbox disk 2 solo | grep -q -- -stray'
    ok 'status does not say to start the eligible replica' poll says 'Run kafops rescue before you start broker 3' status
    diag <said.log
    ok 'the start has its price' poll says 'start broker 3. That keeps .* cuts up to 100 newer records' rescue --topic cut
    ok '... which includes other topics' said 'can remove records from other partitions'
    console_select 1
    keys : rescue Enter
    ok '... also in the console' wait_text 'cuts up to 200 newer'
    keys Enter
    ok "... and on the partition's page" wait_text 'rescue before you start broker 3'
    keys Escape /
    answer re-elect
    ok '... and the filter leaves what needs the rescue first' eval 'screen_has -E "cut +1 " && screen_lacks -E "erased +1 "'
    ok 'the rescue comes first' says 'rescue before you start broker 3.*--partition 0 ' rescue --topic kept.a
    diag <said.log
    ok '... and works as printed' run_printed rescue
    diag <said.log
    ok '... and names the stopped clients' said '1 partition is under min ISR'
    ok 'the printed reset works under min ISR' run_printed reset-offsets
    diag <said.log
    write 1 201 300 kept.a
}

all_brokers_run()
{
    must sandbox start-broker 3
    poll prints 23 isr_of 'kept.a|cut|older'
    ok 'the rescued partition has all records' poll prints 300 records kept.a
    is 'the group gets all records that were written after the rescue' "$(records kept.a -o stored -X group.id=billing)" 100
    is 'the start has cut as much as was announced' "$(records cut)" 100

    ok 'status names the change of min ISR' poll says 'when min.insync.replicas changes.*run kafops rescue' status
    diag <said.log
    ok '... and the rescue announces no loss' says 'min.insync.replicas changes.*knows of no loss' rescue
    diag <said.log
    ok '... and works as printed' rescue_as_printed erased
    ok '... and loses nothing' poll prints 200 records erased
    for console in 0 1; do
        console_select "$console"
        keys 1
        ok "console $console recalls Kafka's number of offline partitions" wait_text -E 'Offline +0 .*was up to 6 '
    done
    terminals_stop
}

only_an_older_copy_is_left()
{
    must sandbox stop-broker 3
    poll prints 2 isr_of older
    write all 101 101 older
    # Broker 3 is then no eligible replica of any topic.
    must sandbox kafka topics --delete --topic 'kept.a|cut'
    must sandbox kill-broker 2
    ok 'the stopped copy is listed' poll prints '[[2],[3]]' items '[.waiting_for, .stopped_copies] | tojson' rescue --topic older
    ok '... and comes before a recreation' says 'Before any rescue, start broker 3 and compare again' rescue --topic older
    diag <said.log
    must sandbox start-broker 3
    poll prints 3 items .leader rescue --topic older
    ok '... and is elected' rescue_as_printed older
    ok '... with its 100 of 101 records' poll prints 100 records older
}

run_chapters both_brokers_stop the_last_leader_returns all_brokers_run only_an_older_copy_is_left
done_testing
