#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The jobs of kafops on topics whose records are only in remote storage. $1 is the version.
#
# shellcheck disable=SC2317  # run_chapters calls the functions

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=production-lib.sh
. "$(dirname "$0")/production-lib.sh"

version=${1:-4.4.0}
remote_segments() { find "$KAFOPS_SANDBOX_DIR/tiered" -path "*/$1-0-*" -name '*.log' | wc -l; }
local_bytes() { cat "$KAFOPS_SANDBOX_DIR/broker-$2"/d?/"$1"-0/*.log | wc -c; }
has_shrunk() { [ "$(local_bytes "$@")" -lt 7100000 ]; }

reset_to()
{
    items '"\(.target) \(.action)"' reset-offsets --group billing --topic moved "$@" --operate --execute --expect-partitions 1
}

start_cluster()
{
    # Before Kafka 4.0, two searches that hang would block both of the sandbox's request threads.
    production_up "$version" 4 --tiered --set '*:num.io.threads=8'
    printf '%s remote.storage.enable=true local.retention.ms=1000 segment.bytes=1048576\n' \
        'solo 1 @2' 'ranked 1 @2,3,4' 'moved 1 @1' | must sandbox make
    must sandbox make mixed 1 @1 remote.storage.enable=true local.retention.bytes=6000000 segment.bytes=1048576
    for topic in solo ranked moved; do write $topic 3000; done
    write mixed 12000
    poll prints 0 local_bytes moved 1
    plan __remote_log_metadata 1
    must run_plan __remote_log_metadata --accept __remote_log_metadata
}

a_remote_record()
{
    is 'peek reads a remote record' "$(items .offset peek --topic moved --partition 0 --offset 7)" 7
    poll env PYTHONPATH="$top_srcdir/tests/lib" python3 -B "$top_srcdir/tests/e2e/raw_client.py" \
        "$KAFOPS_BOOTSTRAP" commit billing moved 7
    is 'a reset skips a remote record' "$(reset_to --partition 0 --skip-record)" '8 reset'
    is '... and finds one by its time' "$(reset_to --by-duration 1h)" '0 reset'
}

slow_storage()
{
    must sandbox pause-remote
    ok 'while remote storage hangs, a reset by time names it' \
        says 'perhaps in remote storage' reset-offsets --group billing --topic moved --by-duration 1h
    ok '... and a shorter retention is still offered' \
        says 'To make this change' configs --topic moved --add-config retention.ms=5s
    ok '... with a warning' said 'delete.* ALL'
    must sandbox resume-remote
}

sizes()
{
    poll has_shrunk mixed 1
    ok 'a size is marked as local' says 'MiB local' topics --topic mixed
    is 'dirs has the bytes on the disk' "$(items .size_bytes dirs --replicas --topic mixed)" "$(local_bytes mixed 1)"
    ok 'safe-to-stop names the index of the remote data' says 'Tiered storage would stall' safe-to-stop 1
}

moves_of_local_data()
{
    local forecast dir=$BROKER4_DIR/d1
    plan mixed 4
    must run_plan mixed --throttle 1000 --no-wait
    ok 'a move is cancelled' exits_with 0 reassign --cancel --operate --execute --expect-partitions 1
    is '... and keeps its records' "$(replicas_of mixed) $(records mixed)" '1 12000'
    forecast=$(items .bytes_to_copy plan --reassignment-json-file mixed.json)
    must run_plan mixed
    diag "forecast $forecast bytes, copied $(local_bytes mixed 4)"
    ok 'a move copies at most its forecast' test "$(local_bytes mixed 4)" -le "$forecast"
    [ "$version" != 3.7.2 ] || return 0 # which has one log dir
    [ ! -d "$dir/mixed-0" ] || dir=$BROKER4_DIR/d2
    plan mixed 4 "\"$dir\""
    must sandbox fail-remote
    run_plan mixed &
    ok 'without remote storage, a log-dir move names it' poll grep -q 'Check remote storage' mixed.log
    ok '... and so does peek' says 'remote storage' peek --topic mixed --partition 0 --offset 7
    ok '... and a reset by time' says 'remote storage' reset-offsets --group billing --topic moved --by-duration 1h
    ok '... and the age of a lag' says 'remote storage' groups --group billing
    must sandbox heal-remote
    ok 'the move ends after the repair' wait $!
    is '... with all records' "$(records mixed)" 12000
}

removals()
{
    local execute=(--topic mixed --operate --execute --expect-count 1 --expect-cluster "$(kraft_cluster_name)")
    is 'a shorter local retention removes no records' \
        "$(items .records_removed configs --add-config local.retention.bytes=1,local.retention.ms=1s "${execute[@]}" | sort -u)" 0
    poll prints 0 local_bytes mixed 4
    is '... as a consumer confirms' "$(records mixed)" 12000
    is 'a shorter retention counts the remote records' \
        "$(items .records_removed configs --add-config retention.ms=1s "${execute[@]}")" 12000
    ok '... which Kafka removes' poll prints 0 remote_segments mixed
    ok 'a deletion names the remote data' says 'remote data is deleted too' delete --topic moved "${execute[@]:2}"
    ok '... which Kafka deletes' poll prints 0 remote_segments moved
}

a_move()
{
    local run
    plan moved 4
    ok 'the forecast is an upper limit' says 'copies at most the local bytes' plan --reassignment-json-file moved.json
    must sandbox fail-remote
    run_plan moved &
    run=$!
    poll prints 1,4 replicas_of moved
    ok 'without remote storage, the move names it' says 'remote storage' moves --sample 40s
    must sandbox heal-remote
    ok '... and ends after the repair' wait $run
    is '... with all records' "$(records moved)" 3000
}

rescues()
{
    must sandbox stop-broker 3
    write ranked 2000
    poll prints 0 local_bytes ranked 4
    lose_leader ranked
    ok 'replicas without local records are ranked' poll prints 4,3 candidates ranked
    ok '... and the best one is elected' rescue ranked
    is '... with all records' "$(records ranked)" 5000
    ok 'a recreation warns of the remote segments' says 'warning: Kafka will ERASE all remote' rescue --topic solo
    ok '... which are still there' test "$(remote_segments solo)" -gt 0
    must rescue solo --recreate-empty
    ok '... until Kafka erases them' poll prints 0 remote_segments solo
}

run_chapters start_cluster a_remote_record slow_storage sizes a_move moves_of_local_data removals rescues
done_testing
