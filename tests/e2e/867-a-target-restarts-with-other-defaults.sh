#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# During a run, its target restarts with a shorter retention. $1 is the version.

# shellcheck source=../lib/harness.sh
. "$(dirname "$0")/../lib/harness.sh"
# shellcheck source=groups-lib.sh
. "$(dirname "$0")/groups-lib.sh"

command -v kcat >/dev/null || skip_all 'kcat is not installed'
cd "$scratch" || exit

write() { yes "$(printf %9999s x)" | head -n "$2" | kcat -P -b "$KAFOPS_BOOTSTRAP" -t "$1"; }
is_copying() { [ -n "$(find "$BROKER2_DIR" -name 'archive-0')" ]; }
places() { kcat -L -J -b "$KAFOPS_BOOTSTRAP" | jq -r '[.topics[] | "\(.topic)=\(.partitions[0].replicas[0].id)"] | sort | join(" ")'; }
has_places() { [ "$(places)" = "$1" ]; }

groups_cluster "${1:-2.8.2}" 2
must sandbox make <<'END'
archive 1 @1 retention.bytes=-1
clips 1 @1
notes 1 @1
END
must write archive 2000
must write clips 600
must write notes 10
must batch plan --drain 1 --output-file plan.json
# The largest partition starts first, and the throttle keeps it copying.
batch reassign --reassignment-json-file plan.json --throttle 20kB --parallel 1 \
    --operate --execute --expect-partitions 3 --json >run.json &
runner=$!
poll is_copying
must sandbox stop-broker 2
must sandbox start-broker 2 --set 2:log.retention.bytes=1000000 --set 2:log.retention.hours=1
must batch reassign --control drain-1 --throttle 100MB --operate --execute --timeout 60s
wait "$runner"
is 'the run ends with a failed partition' $? 5
ok '... which would have lost records' \
    grep -q 'Retention on broker 2 can delete about [0-9]* of 600 records' <(jq -r '.items[].error' run.json)
ok '... and the others have moved' poll has_places 'archive=2 clips=1 notes=2'
done_testing
