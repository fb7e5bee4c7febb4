#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# One screen shows the topics, a topic's replicas, a blocked deletion and a log-dir move, all live.
# Other tools start the work. $1 is a version with ZooKeeper. RECORD names a trace to write.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=groups-lib.sh
. "$(dirname "$0")/groups-lib.sh"

dir_throttle()
{
    sandbox kafka configs --alter --entity-type brokers --entity-name 1 \
        --add-config "replica.alter.log.dirs.io.max.bytes.per.second=$1" >>"$scratch/tool.log" 2>&1
}
copied() { screen | sed -nE 's/.*log dir .* ([0-9.]+ [KM]iB) of .*/\1/p'; }
copy_has_grown() { [ -n "$(copied)" ] && [ "$(copied)" != "$1" ]; }

groups_cluster "${1:-2.8.2}" 3
sandbox make <<'END'
audit.log 1 @1
orders 3 @1,2,3
old.clicks 4 @1,2,3
END
sandbox fill audit.log 60000000 >/dev/null
from=$(items .log_dir dirs --replicas --topic audit.log)
dir_throttle 200000
wait_config 1 brokers/1 log.dirs.io.max

console_start 160x50 KAFOPS_NO_PANES= "${connect[@]}" --view topics ${RECORD:+--record "$RECORD"}
wait_text old.clicks
keys End
ok 'the cursor is on a topic' cursor_is orders
ok 'without work, there is no progress pane' screen_lacks 'In progress'
pressed=$(keys_pressed)

sandbox stop-broker 3
sandbox kafka topics --delete --topic old.clicks >>"$scratch/tool.log" 2>&1
ok 'a blocked deletion appears' wait_text -E 'delete +old.clicks .*8 of 12 replicas +4 ineligible, try 1: broker 3 down'
sandbox move-dir audit.log 1 "${from%?}$((3 - ${from: -1}))"
sandbox stop-broker 2
sandbox start-broker 2
retry='delete +old.clicks .* ineligible\??, try [2-9]: broker 3 down'
move='log dir +broker 1, d[12] to d[12] +━.*─ .* of [0-9]+ MiB .* left'
ok "a broker's start retries it" wait_text -E "$retry"
ok 'the log-dir move has a bar and a time' wait_text -E "$move"
ok '... and advances' poll copy_has_grown "$(copied)"

screen | tee "$scratch/screen" | diag
ok 'one screen has the topics' grep -qE '^  audit.log ' "$scratch/screen"
is '... the replicas of the topic under the cursor' "$(grep -cE ' 1\*? 2~? 3!' "$scratch/screen")" 3
ok '... the deletion with its retry' grep -qE "$retry" "$scratch/screen"
ok '... and the move' grep -qE "$move" "$scratch/screen"

dir_throttle 100000000
sandbox start-broker 3
ok 'the pane leaves when the work is done' wait_gone 'In progress'
ok '... and the replicas are back' wait_gone ' 3!'
is 'all of that needed no key' "$(keys_pressed)" "$pressed"
done_testing
