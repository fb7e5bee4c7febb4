#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The alarm comes before a real disk is full, and its advice works as printed. $1 is the version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=groups-lib.sh
. "$(dirname "$0")/groups-lib.sh"

command -v kcat >/dev/null || skip_all 'kcat is not installed'
cd "$scratch" || exit
mkdir probe
mount -t tmpfs kafops-test probe 2>/dev/null || skip_all "can't mount a tmpfs"
umount probe

# status ARG...: prints the exit status.
status() { batch status "$@" >answer.log; echo $?; head -n 8 answer.log | diag >&2; }
says() { grep -qE -- "$1" answer.log; }
is_ok() { batch status >answer.log; }
dir_of() { items .log_dir dirs --replicas --topic "$1"; }
is_in() { [ "$(dir_of "$1")" = "$2" ]; }
place() { is_in "$1" "$2" || must sandbox move-dir "$1" 1 "$2"; poll is_in "$1" "$2"; }
write() { yes "$(printf %999s x)" | head -n "$2" | kcat -P -b "$KAFOPS_BOOTSTRAP" -t "$1" -X message.timeout.ms="${3:-60000}" 2>>kcat.log; }
has_records() { [ "$(kcat -C -q -e -b "$KAFOPS_BOOTSTRAP" -t "$1" | wc -l)" -ge "$2" ]; }
has_uploaded() { find "$KAFOPS_SANDBOX_DIR/tiered" -name '*.log' | grep -q .; }
is_held() { [ "$(items .size_bytes dirs --replicas --topic tier)" -lt 3500000 ]; }

run_line() { isolated bash -c "kafops() { '$KAFOPS' \"\$@\"; }; $1" </dev/null >followed.log 2>&1; }

# follow_advice: runs the printed commands. The last one names the options that execute it.
follow_advice()
{
    local run
    run=$(grep -o 'kafops reassign .*' answer.log) &&
        run_line "$(grep -o 'kafops plan .*' answer.log)" && run_line "$run" &&
        run_line "$run $(grep -oE -- '--operate --execute --expect-partitions [0-9]+' followed.log)" &&
        is_in clicks "$large"
}

groups_cluster "${1:-4.4.0}" 1 --small-dir 1:1=32m --tiered --set '*:log.segment.delete.delay.ms=1000'
small=$BROKER1_DIR/d1 large=$BROKER1_DIR/d2
must sandbox make <<'END'
clicks 1 1 retention.ms=240000 segment.bytes=1048576
ledger 1 1
tier 1 1 remote.storage.enable=true local.retention.bytes=2000000 segment.bytes=1048576
END
place clicks "$small"
place ledger "$small"
place tier "$large"
must write ledger 1000
must write tier 3000
is "the host's disk doesn't show" "$(items .total_bytes dirs | xargs)" "$((32 << 20)) $((4 << 40))"
poll has_uploaded
place __remote_log_metadata "$large"
must sandbox fail-remote

load tier 200
# At this rate, retention would hold clicks at 16 MB. But the backfill expires too late.
must write clicks 22000
load clicks 60
console_start 160x50 KAFOPS_NO_PANES= "${connect[@]}" --view overview
is 'a disk that is full before its records expire is critical' "$(status --sample 10s)" 2
ok '... and the cause names the topic' says "Broker 1, $small is full in [1-9]m. clicks fills it"
ok 'the console is at risk too' wait_text 'clicks fills it'
ok '... and marks the tab' screen_has '6 dirs!'
ok 'the advice moves the topic away' follow_advice || bail_out "$(cat followed.log)"
must write clicks 33000
is 'the log dir outlasts more writes than it could hold' "$(status)" 0
kill "$loader"

batch dirs --sample 5s --json >dirs.json
ok 'without remote storage, a log grows as measured' \
    jq -e '.items[1].growth_bytes_per_s | . > 100000 and . < 300000' dirs.json
batch dirs --sample 5s >/dev/null
ok '... and dirs says why' grep 'working for tier. Check the remote storage' batch.log
ok '... and the console says why' wait_text "retention isn't working for tier"
must sandbox heal-remote
ok 'with remote storage, retention holds it again' poll is_held

must sandbox fill-disk 1 1 99
is 'one look finds a disk that other files fill' "$(status)" 2
ok "... and says how little is Kafka's" says "Kafka's logs are only [0-9.]+ [KM]iB of 3[12]"
is '... unless it is turned off' "$(status --warning log-dir-full=off --output nagios)" 0
ok '... and wait ignores it' batch wait --until healthy --for 60s
wait_text '99 % full. Other files fill it'

write ledger 3000 2000
ok 'the console knows why the log dir has failed' wait_text -E 'last seen (99|100) % full'
ok '... and advises a restart' wait_text 'Then restart broker 1, which ends this outage'
batch safe-to-stop 1 >answer.log
ok '... as does safe-to-stop' says 'Only a restart brings back'
batch rescue >answer.log
ok '... and rescue' says 'free space and restart its broker'
must sandbox free-disk 1 1
must sandbox stop-broker 1
must sandbox start-broker 1
PAUSE=1 ok 'free space and a restart end the outage' poll is_ok
ok '... and the records are still there' has_records ledger 1000
ok '... and producers work' write ledger 1000
done_testing
