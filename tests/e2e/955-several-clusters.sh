#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# One list has a real cluster with ZooKeeper, and a real KRaft cluster with TLS.

# shellcheck source=../peer/clusters.sh
. "$(dirname "$0")/../peer/clusters.sh"

in_old() { KAFOPS_SANDBOX_DIR=$scratch/old "$@"; }

# agrees NAME: the row has the headline and the counts of that cluster's own status.
agrees()
{
    local headline counts
    headline=$(several --cluster "$1" | sed -n '2s/   .*//p;2q')
    counts=$(several --cluster "$1" --json |
        jq -r '[.items[0].findings | ("offline", "under-replicated") as $kind | map(select(.kind == $kind).count) | add // 0] | join(" +")')
    screen_has -E "^. $1 +${headline:-HEALTHY} +[0-9]+/[0-9]+ +$counts "
}

at_exit 'in_old cluster_down'
in_old kafka_up 2.8.2 2
profile old "zookeeper = $KAFOPS_ZK"
printf '%s\n' 'orders 2 2' 'scrap 1 2' | must in_old sandbox make
kraft_up 4.4.0 2 --separate-controllers --controllers 1 --tls
profile new "command-config = $KAFOPS_CLIENTS/mtls-pem.properties"
echo 'payments 3 2' | must sandbox make

list_start 160x30
ok 'the cluster with ZooKeeper is healthy, with its version' wait_row old 'HEALTHY +2/2 .* 2\.8 ZK'
ok '... and so is the KRaft cluster' wait_row new 'HEALTHY +2/2 .* 4\.4'

must sandbox kill-broker 2
ok 'a killed broker appears in its row' wait_row new 'UNHEALTHY +1/2 +0 +[1-9].* Broker 2 .* is down'
ok '... and not in the other' screen_has -E '^. old +HEALTHY'
ok '... and the rows agree with status' poll eval 'agrees new && agrees old'
must sandbox start-broker 2
ok 'the row is healthy after its return' wait_row new 'HEALTHY +2/2'

must in_old sandbox kill-broker 2
wait_row old 'UNHEALTHY +1/2 .* Broker 2 .* is down'
must in_old sandbox kafka topics --delete --topic scrap
ok 'a waiting deletion appears with its cluster' wait_text 'It blocks the deletion of scrap.'
ok '... whose row is the first' cursor_is old
is '... and the list saves nothing about it' "$(find "$XDG_STATE_HOME" -path '*/memory/*' | wc -l)" 0
ok '... and the rows agree with status' poll eval 'agrees new && agrees old'
is 'status has both' "$(several --all-clusters --json | jq -c '[.items[] | .cluster, .status]')" \
    '["old","critical","new","ok"]'
send Enter
wait_console old
keys 4
ok 'Enter leads to that deletion' wait_text -E 'scrap +waiting'
done_testing
