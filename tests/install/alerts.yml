# SPDX-License-Identifier: Apache-2.0
# For `promtool test rules`. Each series has one value per minute.

rule_files: [../../contrib/kafops-alerts.yml]
tests:
  - name: a healthy cluster raises no alert
    interval: 1m
    input_series:
      - {series: kafops_status, values: 0+0x20}
      - {series: kafops_taken_at_seconds, values: 0+60x20 1200+0x10}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: []
  - name: a short fault raises no alert
    interval: 1m
    input_series:
      - {series: kafops_status, values: 0 2 2}
      - {series: kafops_taken_at_seconds, values: 0+60x20 1200+0x10}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples: []
  - name: a lasting fault is critical
    interval: 1m
    input_series:
      - {series: kafops_status, values: 2+0x3}
      - {series: kafops_taken_at_seconds, values: 0+60x20 1200+0x10}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples: [{labels: '{alertname="KafkaCritical"}', value: 1}]
  - name: a fault stays critical when all brokers die
    interval: 1m
    input_series:
      - {series: 'kafops_status{cluster="a"}', values: 2 2 2 3 3 3}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples: [{labels: '{alertname="KafkaCritical"}', value: 1}]
  - name: a fault stays critical when the status is missing
    interval: 1m
    input_series:
      - {series: 'kafops_status{cluster="a"}', values: 2 2 2 stale}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples: [{labels: '{alertname="KafkaCritical"}', value: 1}]
  - name: a better status ends it
    interval: 1m
    input_series:
      - {series: 'kafops_status{cluster="a"}', values: 2 2 2 3 1}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: []
  - name: a short unknown status raises no alert
    interval: 1m
    input_series:
      - {series: 'kafops_status{cluster="a"}', values: 0 3 3 3 3}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: []
  - name: a run that needs a person raises an alert
    interval: 1m
    input_series:
      - {series: 'kafops_status{cluster="a"}', values: 1+0x3}
      - {series: 'kafops_findings{cluster="a",kind="run-needs-attention"}', values: 1+0x3}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples: [{labels: '{alertname="KafopsRunNeedsAttention"}', value: 1}]
  - name: an interrupted run and a short alarm raise none
    interval: 1m
    input_series:
      - {series: 'kafops_status{cluster="a"}', values: 0 0 1 1}
      - {series: 'kafops_findings{cluster="a",kind="run-unfinished"}', values: 1+0x3}
      - {series: 'kafops_findings{cluster="a",kind="run-needs-attention"}', values: 0 0 1 1}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples: []
  - name: a changing status raises an alert
    interval: 1m
    input_series:
      - {series: kafops_status, values: 1 2 3 1 2 3 1 2 3 1 2}
      - {series: kafops_taken_at_seconds, values: 0+60x20 1200+0x10}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples: [{labels: '{alertname="KafkaNotOk"}', value: 1}]
  - name: unknown health raises an alert
    interval: 1m
    input_series:
      - {series: kafops_status, values: 3+0x5}
      - {series: kafops_taken_at_seconds, values: 0+60x20 1200+0x10}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples: [{labels: '{alertname="KafkaUnknown"}', value: 1}]
  - name: a monitor without a lasting state folder is reported
    interval: 1m
    input_series:
      - {series: kafops_status, values: 0+0x30}
      - {series: kafops_zookeeper_watched, values: 0+0x30}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 16m
        exp_samples: [{labels: '{alertname="KafopsZooKeeperNotWatched"}', value: 1}]
  - name: an old file is stale
    interval: 1m
    input_series:
      - {series: kafops_status, values: 0+0x30}
      - {series: kafops_taken_at_seconds, values: 0+60x20 1200+0x10}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 26m
        exp_samples: [{labels: '{alertname="KafopsStale"}', value: 1}]
  - name: an empty file raises an alert
    interval: 1m
    input_series:
      - {series: kafops_status, values: 0 stale}
      - {series: kafops_taken_at_seconds, values: 0+60x20 1200+0x10}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples: [{labels: '{alertname="KafopsAbsent"}', value: 1}]
