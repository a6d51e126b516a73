# Run with: promtool test rules penstock-rules-test.yml
rule_files: [penstock-rules.yml]
evaluation_interval: 15s

tests:
  - name: a restart, an info and another program that is down fire nothing
    interval: 15s
    input_series:
      - { series: 'up{job="penstock", instance="a"}', values: 1x20 }
      - { series: 'up{job="penstock", instance="b"}', values: 1 0 0 0 1x16 }
      - { series: 'up{job="postgres", instance="db"}', values: 0x20 }
      - { series: 'process_start_time_seconds{job="penstock", instance="b"}', values: 1 _ _ _ 60x16 }
      - { series: 'penstock_raft_term{job="penstock", instance="a"}', values: 1 2x19 }
      - series: 'penstock_alert{job="penstock", instance="a", code="node_unreachable", severity="warning", subject="n2"}'
        values: _ 1 1 1 stale
      - series: 'penstock_alert{job="penstock", instance="a", code="source_paused", severity="info", subject="main"}'
        values: 1x20
    promql_expr_test:
      - { expr: 'count_over_time(ALERTS{alertstate="firing"}[6m])', eval_time: 5m, exp_samples: [] }

  - name: any critical code fires at once, once for each cluster, lasts through an election and ends
    interval: 15s
    input_series:
      - { series: 'penstock_alert{job="penstock", instance="a", code="disk_full", severity="critical", subject="n1"}', values: 1 stale }
      - { series: 'penstock_alert{job="penstock", instance="b", code="disk_full", severity="critical", subject="n1"}', values: 1 stale }
      - { series: 'penstock_alert{job="crm/penstock", instance="x", code="disk_full", severity="critical", subject="n1"}', values: 1 stale }
    alert_rule_test:
      - alertname: PenstockCritical
        eval_time: 45s
        exp_alerts:
          - exp_labels: { job: penstock, code: disk_full, subject: n1, severity: critical }
            exp_annotations: &disk_full
              summary: Penstock reports disk_full for n1. Run penstock status for the cause and the fix.
              runbook_url: docs/production/runbook.md#disk_full
          - exp_labels: { job: crm/penstock, code: disk_full, subject: n1, severity: critical }
            exp_annotations: *disk_full
      - { alertname: PenstockCritical, eval_time: 90s, exp_alerts: [] }

  - name: a warning fires after a minute, and ends
    interval: 15s
    input_series:
      - { series: 'penstock_alert{job="penstock", instance="a", code="messages_lost", severity="warning", subject="mail"}', values: 1x4 stale }
    alert_rule_test:
      - alertname: PenstockWarning
        eval_time: 1m
        exp_alerts:
          - exp_labels: { job: penstock, code: messages_lost, subject: mail, severity: warning }
            exp_annotations:
              summary: Penstock reports messages_lost for mail. Run penstock status for the cause and the fix.
              runbook_url: docs/production/runbook.md#messages_lost
      - { alertname: PenstockWarning, eval_time: 3m, exp_alerts: [] }

  - name: a dead cluster is one alert, and a dead node of another cluster is another
    interval: 15s
    input_series:
      - { series: 'up{job="penstock", instance="a"}', values: 0x4 }
      - { series: 'up{job="penstock", instance="b"}', values: 0x4 }
      - { series: 'up{job="crm/penstock", instance="x"}', values: 0x4 }
      - { series: 'up{job="crm/penstock", instance="z"}', values: 1x4 }
    alert_rule_test:
      - alertname: PenstockClusterDown
        eval_time: 1m
        exp_alerts:
          - exp_labels: { job: penstock, severity: critical }
            exp_annotations:
              summary: Prometheus can scrape no node of penstock.
              runbook_url: docs/production/runbook.md#no-node-can-be-scraped
      - alertname: PenstockNodeDown
        eval_time: 1m
        exp_alerts:
          - exp_labels: { job: crm/penstock, instance: x, severity: warning }
            exp_annotations:
              summary: Prometheus cannot scrape the node at x.
              runbook_url: docs/production/runbook.md#one-node-cannot-be-scraped

  - name: one of two clusters disappears from service discovery
    interval: 15s
    input_series:
      - { series: 'up{job="penstock", instance="a"}', values: 1x12 }
      - { series: 'up{job="crm/penstock", instance="x"}', values: 1 stale }
    alert_rule_test:
      - alertname: PenstockTargetsMissing
        eval_time: 3m
        exp_alerts:
          - exp_labels: { job: crm/penstock, severity: critical }
            exp_annotations:
              summary: Prometheus has no targets for crm/penstock.
              runbook_url: docs/production/runbook.md#prometheus-has-no-targets

  - name: the job has a name that the rules do not select
    interval: 15s
    input_series:
      - { series: 'up{job="broker", instance="a"}', values: 1x12 }
    alert_rule_test:
      - alertname: PenstockTargetsMissing
        eval_time: 3m
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: Prometheus has no targets for Penstock.
              runbook_url: docs/production/runbook.md#prometheus-has-no-targets

  - name: a node restarts between the scrapes, and each time there is an election
    interval: 1m
    input_series:
      - { series: 'process_start_time_seconds{job="penstock", instance="a"}', values: 0+60x6 }
      - { series: 'penstock_raft_term{job="penstock", instance="a"}', values: 1+1x6 }
      - { series: 'penstock_raft_term{job="penstock", instance="b"}', values: 1+1x6 }
    alert_rule_test:
      - { alertname: PenstockNodeRestarting, eval_time: 2m, exp_alerts: [] }
      - alertname: PenstockNodeRestarting
        eval_time: 3m
        exp_alerts:
          - exp_labels: { job: penstock, instance: a, severity: warning }
            exp_annotations:
              summary: The node at a has started 3 times in 15 minutes.
              runbook_url: docs/production/runbook.md#a-node-restarts-again-and-again
      - { alertname: PenstockFrequentElections, eval_time: 5m, exp_alerts: [] }
      - alertname: PenstockFrequentElections
        eval_time: 6m
        exp_alerts:
          - exp_labels: { job: penstock, severity: warning }
            exp_annotations:
              summary: The cluster penstock has had 6 or more elections in 15 minutes.
              runbook_url: docs/production/runbook.md#elections-are-frequent
