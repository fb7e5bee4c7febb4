# SPDX-License-Identifier: Apache-2.0
#
# Prometheus alert rules. List this file under rule_files in prometheus.yml.
# The times assume that this runs every minute, in the folder of node_exporter's textfile collector:
#
#   kafops status --cluster prod-eu --sample 30s --output prometheus >kafops.tmp
#   mv kafops.tmp kafops.prom
#
# For all your profiles, write --all-clusters instead of --cluster prod-eu. The rules stay the same.
# Without --sample, kafops can't tell when a disk will be full.
# In ZooKeeper mode without --zookeeper, keep the job's state folder (XDG_STATE_HOME) between the calls.
# If your scrape job sets a label `cluster` too, give it `honor_labels: true`. Otherwise Prometheus
# renames the label of kafops to `exported_cluster`.

groups:
  - name: kafops
    rules:
      # An unknown status doesn't end this alert, because the whole cluster may be down.
      # If the status is missing, the alert lasts until KafopsAbsent has fired.
      - alert: KafkaCritical
        expr: |
          kafops_status == 2
          or (
            last_over_time(kafops_status[10m]) >= 2
            and ignoring (alertname, alertstate, severity) ALERTS{alertname="KafkaCritical"}
          )
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }} has a critical problem. Run kafops status."

      # This covers every level, so that a status that keeps changing also raises an alert.
      - alert: KafkaNotOk
        expr: kafops_status > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }} has not been OK for 10 minutes. Run kafops status."

      # The job must read the folder of the runs: give it your team's --runs-dir.
      # --warning run-needs-attention=off doesn't change this gauge, so remove the rule too.
      - alert: KafopsRunNeedsAttention
        expr: kafops_findings{kind="run-needs-attention"} > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "A run on {{ $labels.cluster }} needs a person. Run kafops status."

      # The whole cluster may be down.
      - alert: KafkaUnknown
        expr: kafops_status == 3
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The health of {{ $labels.cluster }} is unknown. Run kafops status."

      # A new state folder counts as lasting after 5 minutes.
      - alert: KafopsZooKeeperNotWatched
        expr: kafops_zookeeper_watched == 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "kafops can't see an outage of the ZooKeeper of {{ $labels.cluster }}. Give the job a lasting state folder."

      - alert: KafopsStale
        expr: time() - kafops_taken_at_seconds > 300
        labels: {severity: warning}
        annotations:
          summary: "The status of {{ $labels.cluster }} is stale. Check the job that runs kafops."

      # With several clusters, copy this rule for each one: absent(kafops_status{cluster="prod-eu"}).
      - alert: KafopsAbsent
        expr: absent(kafops_status)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "No status is reported. Check node_exporter and the job that runs kafops."
