# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# Compares the report of an incident with the controller's metric and log. A console must record
# the incident, and broker 1 must survive it. Needs tour-lib.sh.

incident_begin() { incident_began=$(date -u +%FT%T.%3NZ); }

# Call it while the most partitions are offline.
incident_peak() { incident_offline=$(sandbox jmx OfflinePartitionsCount); }

# Prints the controller's decisions, as broker 1 has received them.
incident_log()
{
    if [ -n "${KAFOPS_ZK:-}" ]; then
        cat "$KAFOPS_SANDBOX_DIR/broker-1/controller.log"
    else
        sandbox kafka dump-log --cluster-metadata-decoder --files "$KAFOPS_SANDBOX_DIR"/broker-1/meta/*/0*0.log
    fi
}

# reported SECTION KIND FILTER
reported() { jq -r ".items[] | select(.section == \"$1\" and (.kind | test(\"^($2)$\"))) | $3" "${scratch:?}/report.json"; }

# incident_check BROKER GROUP: the broker was lost, and the group was reset. REPORT_COPY keeps the report.
incident_check()
{
    local report=$scratch/report.md
    batch report >"$report"
    batch report --since "$incident_began" --json >"$scratch/report.json"
    incident_log >"$scratch/controller.txt" 2>&1
    diag <"$report"
    [ -z "${REPORT_COPY:-}" ] || cp "$report" "$REPORT_COPY"
    ok 'the report has at most 60 lines' test "$(wc -l <"$report")" -le 60
    ok '... and names the lost broker' grep -q "What broke.*Broker $1 went down" "$report"
    ok '... and the time offline' grep -q "How long.* $incident_offline partitions offline for [0-9]" "$report"
    ok '... and the loss' grep -q 'What was lost.*lost all records.*lost the newest records' "$report"
    ok '... and the group' grep -q "Who was hurt.*$2" "$report"
    ok '... and who reset it, with the offsets' grep -Eq "Change by [^ ]+: .*group $2.* from [0-9]+ to [0-9]+" "$report"
    is "its offline partitions are the controller's metric" "$(reported impact offline .partitions)" "$incident_offline"
    is '... and each of them is a loss' "$(reported impact 'emptied|unclean-election' .partitions | jq -s add)" "$incident_offline"
    is 'each of the two rescues is one line' "$(grep -c 'Change by [^ ]*: rescue ' "$report")" 2
    is '... without its steps' "$(reported timeline 'data-lost|kafops-change' '.name // "loss"' | grep -c 'loss\|emptied\|order\|unclean')" 0
    ok "its topics and times agree with the controller's log" \
        "${top_srcdir:?}/tests/e2e/compare-report.py" "$scratch/controller.txt" "$scratch/report.json"
    is 'nothing is open' "$(reported open '.*' .name)" HEALTHY
}
