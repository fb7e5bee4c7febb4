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

start_cluster()
{
    production_up "$version" 4 --tiered
    printf '%s remote.storage.enable=true local.retention.ms=1000 segment.bytes=1048576\n' \
        'solo 1 @2' 'ranked 1 @2,3,4' 'moved 1 @1' | must sandbox make
    for topic in solo ranked moved; do write $topic 3000; done
    poll prints 0 local_bytes moved 1
    plan __remote_log_metadata 1
    must run_plan __remote_log_metadata
}

a_remote_record()
{
    is 'peek reads a remote record' "$(items .offset peek --topic moved --partition 0 --offset 7)" 7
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

run_chapters start_cluster a_remote_record a_move rescues
done_testing
