#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The examples in contrib/, checked with the tools of systemd and Prometheus.

# shellcheck source=../peer/lib.sh
. "$(dirname "$0")/../peer/lib.sh"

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
alone status --output prometheus >"$scratch/metrics"
while read -r metric; do
    ok "kafops prints $metric" grep -q "^$metric{cluster=" "$scratch/metrics"
done < <(grep -o 'kafops_\w*' "$rules" | sort -u)
done_testing
