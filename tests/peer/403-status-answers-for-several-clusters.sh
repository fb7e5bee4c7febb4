#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
# shellcheck source=clusters.sh
. "$(dirname "$0")/clusters.sh"
# shellcheck source=../lib/monitoring.sh
. "$top_srcdir/tests/lib/monitoring.sh"

cluster_with fine '{}'
cluster_with lagging '{topics: {"lagging-orders": {partitions: {"0": {isr: [1, 2]}}}}}'
cluster_with broken '{brokers: {"2": {up: false}}}'
cluster_with ignored '{}' 'watch = no'
profile no-file "bootstrap-server = $(address_of fine)" 'command-config = missing.properties'
exit_of() { several --timeout 60s "$@" >"$scratch/answer.log" 2>&1; echo $?; }

is 'the exit status is the worst of all' "$(exit_of --all-clusters)" 2
is '... and each cluster has a line, worst first' "$(grep -oE '^[a-z-]+ +[a-z]+  ' "$scratch/answer.log" | xargs)" \
    'broken critical no-file unknown lagging warning fine ok'
ok '... with its causes' warns '^  Broker 2 .* is down'
ok '... or with what has failed' warns '^no-file .*missing.properties'
ok '... and a profile with watch = no is named' warns 'watch = no: ignored'
is '... but gets no request' "$(wc -l <"$scratch/ignored/requests")" 0
is 'unknown is worse than a warning' "$(exit_of --cluster lagging,no-file,fine)" 3
is '... and a warning than ok' "$(exit_of --cluster 'lagging, fine')" 1
is 'a profile with watch = no is checked if it is named' "$(exit_of --cluster ignored,fine)" 0
is 'thresholds hold for each cluster' "$(exit_of --cluster lagging,fine --critical under-replicated=1)" 2

several --all-clusters --json >"$scratch/all.json"
is 'JSON has an item for each profile' "$(jq -c '[.status, .complete, (.items[] | .cluster, .cluster_id)]' "$scratch/all.json")" \
    '["critical",false,"fine","id-fine","lagging","id-lagging","broken","id-broken","no-file",null]'
is "... with that cluster's own answer" "$(jq -c '.items[2] | {status, findings}' "$scratch/all.json")" \
    "$(several --cluster broken --json | jq -c '.items[0]')"
is 'TSV has the name in a new column' "$(several --cluster broken,fine --output tsv | cut -f 1,3 | xargs)" \
    'status cluster critical broken ok fine'

several --all-clusters --output nagios >"$scratch/answer.log" 2>/dev/null
is 'Nagios gets one line with the totals' "$(plugin_values <"$scratch/answer.log" | xargs)" \
    'clusters 4 critical 1 unknown 1 warning 1 ok 1'
ok '... and the clusters that need a person' warns '^KAFOPS CRITICAL - .*\[broken critical: 1 broker down'

several --all-clusters --output prometheus >"$scratch/metrics" 2>/dev/null
is 'Prometheus gets a status for each cluster' "$(prometheus_values <"$scratch/metrics" | sed -n 's/^kafops_status //p' | xargs)" \
    '0 fine 1 lagging 2 broken 3 no-file'
is '... and each gauge once' "$(grep '^# TYPE' "$scratch/metrics" | sort | uniq -d | wc -l)" 0
is "... with the samples of each cluster's own page" "$(grep 'cluster="broken"' "$scratch/metrics" | grep -v taken_at)" \
    "$(several --cluster broken --output prometheus | grep -v '^#\|taken_at')"

given_in lagging '{faults: {all: {hold: true}}}'
is 'a cluster that never answers is unknown' "$(exit_of --cluster lagging,fine --timeout 8s)" 3
ok '... and the others have their answer' warns '^fine +ok'

# The child for the silent cluster runs until its timeout.
suspend_child()
{
    local parent
    parent=$(pgrep -o -f -- "^$KAFOPS status --config $profiles") && pkill -STOP -P "$parent" -x kafops-status
}
several --config "$profiles" --cluster lagging, --timeout 8s >"$scratch/answer.log" 2>&1 &
poll suspend_child
wait $!
ok 'a suspended child withholds no answer' warns "^lagging +unknown .*doesn't respond"

is 'an unknown name is wrong usage' "$(exit_of --cluster fine,brokn)" 3
ok '... and gets a suggestion' warns 'Did you mean broken\?'
is 'an address is for one cluster' "$(exit_of --all-clusters --bootstrap-server "$(address_of fine)")" 3
ok '... and the message says so' warns '--bootstrap-server is for one cluster'
ok 'another command takes one cluster' grep -q 'kafops topics takes one cluster' \
    <(isolated "$KAFOPS" topics --cluster fine,broken 2>&1)
profile empty 'tint = red'
is 'a profile without servers is unknown' "$(exit_of --cluster empty,fine)" 3
ok '... and says what it lacks' warns 'the profile empty has no servers'
: >"$profiles"
for n in $(seq 30); do profile "p$n" "bootstrap-server = $(address_of fine)"; done
is 'with few descriptors, the clusters take turns' "$(ulimit -n 40 && exit_of --all-clusters)" 0
: >"$profiles"
is 'without profiles, the status is unknown' "$(exit_of --all-clusters)" 3
ok '... and says why' warns 'has no profile'
done_testing
