#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
# shellcheck source=../lib/monitoring.sh
. "$top_srcdir/tests/lib/monitoring.sh"

# status ARG...: prints the exit status, the status, and the findings that aren't info.
status() { answer_of '.items[] | [.status, (.findings[] | select(.severity != "info") | .kind)]' status "$@"; }
plugin() { alone status --output nagios "$@" 2>/dev/null; }
gauges() { alone status --output prometheus "$@" 2>/dev/null | prometheus_values; }

brokers_up 3
is 'a healthy cluster is ok' "$(status)" '0 ["ok"]'
is '... in the line of a plugin' "$(plugin | cut -d' ' -f1-10)" \
    'KAFOPS OK - 2 brokers, 3 partitions | under_replicated=0 offline=0'
is '... in gauges' "$(gauges | value_of kafops_brokers/up)" 2
is '... that leave out what brokers do not know' "$(gauges | value_of kafops_findings/deletion-waiting)" none
ok '... and as the overview' grep -qE '^ +Brokers +2/2 +all up' <(alone status)
is '... and in TSV' "$(alone status --output tsv | cut -f1 | xargs)" 'status ok'
ok 'a size for a log dir that does not exist is named' grep -q 'no such log dir' <(alone status --log-dir-size 1:/nope=1MB 2>&1)

# disk_at PERCENT WARNING CRITICAL: prints the exit status for a disk that is so full.
used=$(alone dirs --json | jq '[.items[].size_bytes] | max')
disk_at() { status --log-dir-size $((used * 100 / $1)) --warning "log-dir-full=$2" --critical "log-dir-full=$3" | cut -c1; }
is 'percentages set the levels of a disk' "$(for share in 79 80 90; do disk_at $share 80% 90%; done | xargs)" '0 1 2'
is '... also above the default' "$(disk_at 96 97% 98%)" 0
is '... and next to off' "$(disk_at 96 off 90%) $(disk_at 99 80% off)" '2 1'
is '... but not above 100' "$(disk_at 50 80% 101%)" 3
is 'a number is still a count' "$(disk_at 99 80 90)" 0
ok '... and gets a warning if it is too high' warns "log-dir-full=80 can't be reached.* add %"
is '... but not otherwise' "$(disk_at 50 1 2) $(grep -c 'be reached' "$scratch/answer.log")" '0 0'
is 'a percentage of an unknown size changes no status' "$(status --critical log-dir-full=1%)" '0 ["ok"]'
ok '... but gets a warning' warns '2 log dirs of unknown size'
is '... until the size is given' "$(disk_at 50 80% 90%) $(grep -c 'unknown size' "$scratch/answer.log")" '0 0'

state shrunk heals
forget_requests
is 'a fault counts although it has ended in the second reading' "$(status --timeout 60 | grep -c under-replicated)" 1
state shrunk
is 'a partition under min ISR is critical' "$(status)" '2 ["critical","under-min-isr","under-replicated"]'
state shrunk forbid-t1
is 'an under-replicated partition is a warning' "$(status)" '1 ["warning","under-replicated"]'
ok '... whose line names what is unchecked' grep -q '^KAFOPS WARNING - 1 under-replicated, min ISR unknown, ' <(plugin)
is '... with its count in the performance data' "$(plugin | plugin_values | value_of under_replicated)" 1
is '... that a threshold raises' "$(status --critical under-replicated=1)" '2 ["critical","under-replicated"]'
is '... or ignores' "$(status --warning under-replicated=0)" '0 ["ok"]'
ok '... which the line says' grep -qF '(under-replicated ignored) |' <(plugin --critical under-replicated=0)
ok '... also for one level' grep -qF '(offline never critical) |' <(plugin --warning offline=1 --critical offline=off)
state down-2
is 'a broker that is down is critical' "$(status)" '2 ["critical","broker-down"]'
state dead-2
is 'so is a broker that refuses connections' "$(status --timeout 2)" '2 ["critical","broker-silent"]'
state no-controller
is 'so is a missing controller, although the data is stale' "$(status --timeout 1)" '2 ["critical","stale","no-controller"]'
state kraft voter-lost
is 'a lost minority of the controllers is a warning' "$(status)" '1 ["warning","controller-down"]'
state kraft minority
is 'a lost majority is critical' "$(status | cut -c1-13)" '2 ["critical"'

state forbid-metadata
is 'a login that sees no topic gets no ok' "$(status)" '3 ["unknown","incomplete"]'
state dead
is 'without a connection, the status is unknown' "$(status)" '3 ["unknown","stale"]'
is '... and no gauge claims 0 offline partitions' "$(gauges | cut -d' ' -f1 | xargs)" \
    'kafops_status kafops_findings/stale kafops_taken_at_seconds'
ok '... and the plugin says why' grep -qE '^KAFOPS UNKNOWN - .*127.0.0.1' <(plugin)

state healthy
for usage in --no-such-option '--warning nothing=1' '--warning stale=0' '--command-config /nonexistent'; do
    # shellcheck disable=SC2086  # an option and its value
    line=$(isolated "$KAFOPS" $usage status --output nagios --bootstrap-server "$address" 2>/dev/null)
    is "$usage is unknown, not critical" "$? ${line%% - *}" '3 KAFOPS UNKNOWN'
done
alone status >/dev/full 2>/dev/null
is 'so is an answer that is lost' $? 3
is 'a bar or a newline in a message stays text' "$(plugin --warning $'a|b=1\nc' | plugin_values | xargs)" 'stale 1'

printf '[profile prod]\ncluster-id = other\n' >"$scratch/config"
is 'the wrong cluster is unknown' "$(gauges --config "$scratch/config" --cluster prod | sed -n 1p)" 'kafops_status 3 prod'
state odd-id
is 'a cluster id stays text in a label' "$(gauges | sed -n 1p)" 'kafops_status 0 a"b|c\d^Je'
state zookeeper-down
is 'a short --timeout does not hide that ZooKeeper is down' "$(status --timeout 1 | cut -c1-12)" '3 ["unknown"'
done_testing
