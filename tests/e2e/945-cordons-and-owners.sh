#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Cordons, a second account, and an operator that reverts a topic. $1 is a version with cordons.
#
# shellcheck disable=SC2317  # run_chapters calls the functions

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=production-lib.sh
. "$(dirname "$0")/production-lib.sh"

version=${1:-4.4.0}
cordoned() { items 'select(.cordoned).log_dir' dirs | xargs; }
dir_of() { items .log_dir dirs --replicas --topic "$1" | sort | xargs; }
dir_rates() { items 'select(.setting | test("log.dirs")).value' throttles | xargs; }
place() { must sandbox move-dir "$1" 1 "$BROKER1_DIR/d1" && poll prints "$BROKER1_DIR/d1" dir_of "$1"; }

# run_printed NAME N: runs the Nth command of kafka-configs in NAME.log.
run_printed() { eval "sandbox kafka configs $(grep -- '--alter --broker' "$1.log" | sed -n "$2p")" >tool.log 2>&1; }

try_record() { client managed -P -X acks=all -X retries=0 -X message.timeout.ms=3000 <<<"$1" && echo "$1" >>acknowledged; }

start_cluster()
{
    production_up "$version" 4 --set 1:log.retention.hours=24 --set '*:offsets.topic.num.partitions=1' \
        --set '*:share.coordinator.state.topic.num.partitions=1'
    printf '%s\n' 'managed 1 @1 min.insync.replicas=1' {first,second,__consumer_offsets,__share_group_state}' 1 @1' \
        'shrunk 6 @1,2,3' | must sandbox make
    for topic in managed first second; do write $topic 10000; done
}

queue_offset() { items '.committed // 0' groups --group queue --partitions; }
queue_reads() { write jobs 10 && [[ $(queue_offset) =~ ^[1-9] ]]; }

a_share_group()
{
    must sandbox make jobs 1 @2
    must sandbox consume queue jobs share
    poll queue_reads
    must sandbox consume queue stop
    console_start 160x50 --bootstrap-server "$KAFOPS_BOOTSTRAP" --operate --view groups
    wait_text -E 'queue +(stopped|idle)'
    ok 'the check of a deletion names a share group' says queue delete --topic jobs
    ok '... and does not call it invisible' eval "! said 'see which topics'"
}

a_hidden_setting()
{
    must sandbox kafka configs --alter --broker-defaults --add-config log.retention.ms=99000000
    must sandbox sync
    is "a dynamic setting doesn't hide the broker's file" \
        "$(items 'select(.name == "log.retention.hours") | "\(.value) \(.differs)"' configs --broker 1)" '24 true'
}

# The operator keeps the throttle list, as Strimzi does with Cruise Control.
a_reverted_min_isr()
{
    local run begun n=0
    plan managed 2
    ok 'the check announces the cancel' says 'then cancels that move' plan --reassignment-json-file managed.json
    run_plan managed --throttle 1000 &
    run=$!
    poll prints 1,2 replicas_of managed
    must sandbox manage 600 managed 1 1 min.insync.replicas=2 follower.replication.throttled.replicas=0:2
    begun=$SECONDS
    while kill -0 $run 2>/dev/null; do try_record "record-$((n++))"; done
    wait $run
    is 'the run cancels the move' "$? $(replicas_of managed)" '5 1'
    ok '... and says why' grep -q 'min.insync.replicas rose to 2' managed.log
    ok '... and a producer with acks=all works' try_record last
    diag "the run ended $((SECONDS - begun)) s after the operator's start"
    is '... and no acknowledged record is missing' "$(grep -cvxFf <(client managed -C -e -o 10000) acknowledged)" 0
    must sandbox manage stop
}

a_revert_without_a_driver()
{
    local id
    must batch configs --topic managed --add-config min.insync.replicas=1 --operate --execute --expect-count 1
    must run_plan managed --throttle 1000 --no-wait
    id=$(sed -n 's/^kafops: Run \(.*\) is saved.*/\1/p' managed.log)
    must batch configs --topic managed --add-config min.insync.replicas=2 --operate --execute --expect-count 1 \
        --accept managed
    ok 'without a driver, the revert stops a producer' poll eval '! try_record early'
    ok '... and the preview of the resume announces the cancel' says 'resumed run cancels it' reassign --resume "$id"
    ok '... and the resumed run exits with 5' exits_with 5 reassign --resume "$id" --operate --execute
    ok '... which ends the outage' try_record late
}

# Without its list, the copy can end before kafops reads the config again. So the target pauses meanwhile.
a_reverted_throttle_list()
{
    local run
    must sandbox make listed 1 @1
    write listed 60000
    plan listed 3
    run_plan listed --throttle 2MB &
    run=$!
    poll prints 1,3 replicas_of listed
    must sandbox pause-broker 3
    must sandbox manage 600 listed 1 1
    ok 'a run sets a removed throttle list again' poll grep -q 'kafops sets it again' listed.log
    must sandbox resume-broker 3
    wait $run
    is '... and ends its move' "$? $(replicas_of listed) $(records listed)" '0 3 60000'
    is '... and leaves no throttle' "$(items .setting throttles)" ''
    must sandbox manage stop
}

two_accounts()
{
    local first second other=(--runs-dir "$scratch/other")
    for topic in first second; do place $topic && plan $topic 1 "\"$BROKER1_DIR/d2\""; done
    run_plan first --replica-alter-log-dirs-throttle 100000 &
    first=$!
    poll prints "$BROKER1_DIR/d1 $BROKER1_DIR/d2" dir_of first
    run_plan second --replica-alter-log-dirs-throttle 700000 --additional "${other[@]}" &
    second=$!
    ok 'the log-dir moves of two accounts end' eval "wait $first && wait $second"
    is '... and leave no rate' "$(dir_rates)" ''
}

an_emptied_dir()
{
    must batch plan --drain-dir "1:$BROKER1_DIR/d2" --output-file dir.json
    must run_plan dir
    must run_printed dir 1
    ok 'the printed command cordons the emptied log dir' poll prints "$BROKER1_DIR/d2" cordoned
    must sandbox make fresh 4 @1
    is '... so a new topic avoids it' "$(sandbox disk 1 fresh | grep -c d2/)" 0
    ok '... and a balance names the cordon' says 'd2 of broker 1 is cordoned' plan --balance-dirs 1
    must run_printed dir 2
    ok 'the second command lifts the cordon' poll prints '' cordoned
}

a_smaller_cluster()
{
    write shrunk 100
    must batch plan --drain 2 --replication-factor 2 --output-file shrunk.json
    ok 'a drain with a lower factor runs' run_plan shrunk
    is '... and only drops replicas' "$(replicas_of shrunk | sort -u) $(records shrunk)" '1,3 100'
}

a_cordoned_broker_dies()
{
    must sandbox make ranked 1 @2,3,4
    must run_printed shrunk 1
    ok 'the printed command cordons the broker' poll prints "$BROKER2_DIR/d1 $BROKER2_DIR/d2" cordoned
    write ranked 100
    must sandbox stop-broker 3
    write ranked 100
    lose_leader ranked
    poll prints 4,3 candidates ranked
    ok 'the preview announces a shorter list' says 'removes the stopped brokers' rescue --topic ranked
    ok 'the rescue succeeds' rescue ranked
    diag <said.log
    ok '... and advises the old factor' said '--replication-factor 3'
    is '... and keeps the records of the best replica' "$(records ranked)" 200
    ok '... on the running brokers' poll prints 3,4 replicas_of ranked
}

# Kafka reports no offset of a share group for an offline partition. Only the console remembers it.
a_share_group_beyond_the_end()
{
    local reset
    ok 'a command says that it may miss a group' says "Groups that kafops can't see" rescue --topic jobs
    keys : rescue Enter
    wait_text -E 'jobs .*recreate'
    keys X
    wait_text 'type the number of partitions'
    ok "the check doesn't name a consumer's setting" eval 'screen_has "beyond the new end" && screen_lacks auto.offset.reset'
    answer 1
    ok 'the rescue in the console leaves a duty' poll says kafka-share-groups status
    reset=$(sed -n 's/.* kafka-share-groups //p' said.log)
    write jobs 1
    ok 'peek says where the share group stands' says 'beyond the end' peek --group queue --topic jobs --partition 0
    ok "... without a consumer's setting" eval '! said auto.offset.reset'
    eval "sandbox kafka share-groups $reset" 2>&1 | head | diag
    is 'the printed reset works' "$(queue_offset)" 0
}

run_chapters start_cluster a_hidden_setting a_reverted_min_isr a_revert_without_a_driver a_reverted_throttle_list \
    two_accounts an_emptied_dir a_smaller_cluster a_share_group a_cordoned_broker_dies a_share_group_beyond_the_end
done_testing
