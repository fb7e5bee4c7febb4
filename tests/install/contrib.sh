#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The examples in contrib/, checked with the tools of systemd and Prometheus.

# shellcheck source=../peer/clusters.sh
. "$(dirname "$0")/../peer/clusters.sh"

PATH+=:$top_srcdir/build/tools
for tool in promtool systemd-analyze; do
    command -v "$tool" >/dev/null || skip_all "$tool is missing: scripts/check packages"
done
rules=$top_srcdir/contrib/kafops-alerts.yml
unit=$top_srcdir/contrib/kafops-recorder.service
brokers_up 1

# systemd-analyze needs the program, and only warns of an unknown setting.
sed "s|^ExecStart=kafops |ExecStart=$(realpath "$KAFOPS") |" "$unit" >"$scratch/recorder.service"
is 'systemd accepts the unit without a warning' \
    "$(systemd-analyze verify --man=no --recursive-errors=no "$scratch/recorder.service" 2>&1; echo $?)" 0
read -ra arguments < <(sed -n 's/--cluster prod-eu//; s/^ExecStart=kafops //p' "$unit")
ok "the unit's command works" alone "${arguments[@]}" --for 2s

ok 'Prometheus accepts the rules' promtool check rules "$rules"
ok 'each alert fires when it should' promtool test rules "$top_srcdir/tests/install/alerts.yml"
cluster_with second '{kraft: false}'
cluster_with third '{kraft: false}'
profile broken 'command-config = /missing.properties' "bootstrap-server = $(address_of third)"
alone status --output prometheus >"$scratch/metrics"
several --all-clusters --output prometheus >"$scratch/page" 2>/dev/null
while read -r metric; do
    ok "kafops prints $metric" grep -q "^$metric{cluster=" "$scratch/metrics"
    is '... also for each of several clusters' \
        "$(grep -Eo "^$metric\{cluster=\"(second|third)\"" "$scratch/page" | sort -u | wc -l)" 2
done < <(grep -o 'kafops_\w*' "$rules" | sort -u)
ok 'a broken profile is unknown on that page' grep -qx 'kafops_status{cluster="broken"} 3' "$scratch/page"
is 'Prometheus reads that page as it reads the page of one cluster' \
    "$(promtool check metrics <"$scratch/page" 2>&1)" "$(promtool check metrics <"$scratch/metrics" 2>&1)"
done_testing
