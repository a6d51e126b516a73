# Alert rules for Prometheus 2.42 or later. They treat each job as one cluster. See docs/production/monitoring.md.
groups:
  # The cluster finds these problems itself, so the two rules also cover the codes of later versions.
  # keep_firing_for bridges the seconds in which a new leader has not raised an alert again.
  - name: penstock-reported
    rules:
      - alert: PenstockCritical
        expr: max by (job, code, subject) (penstock_alert{severity="critical"})
        keep_firing_for: 1m
        labels: { severity: critical }
        annotations:
          summary: 'Penstock reports {{ $labels.code }} for {{ $labels.subject }}. Run penstock status for the cause and the fix.'
          runbook_url: 'docs/production/runbook.md#{{ $labels.code }}'

      - alert: PenstockWarning
        expr: max by (job, code, subject) (penstock_alert{severity="warning"})
        # The restart of a node takes less than this.
        for: 1m
        keep_firing_for: 1m
        labels: { severity: warning }
        annotations:
          summary: 'Penstock reports {{ $labels.code }} for {{ $labels.subject }}. Run penstock status for the cause and the fix.'
          runbook_url: 'docs/production/runbook.md#{{ $labels.code }}'

  # A cluster cannot report these problems, because it is down or does not remember its past.
  - name: penstock-observed
    rules:
      - alert: PenstockClusterDown
        expr: max by (job) (up{job=~".*penstock.*"}) == 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: 'Prometheus can scrape no node of {{ $labels.job }}.'
          runbook_url: 'docs/production/runbook.md#no-node-can-be-scraped'

      - alert: PenstockNodeDown
        expr: up{job=~".*penstock.*"} == 0 and on (job) up{job=~".*penstock.*"} == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: 'Prometheus cannot scrape the node at {{ $labels.instance }}.'
          runbook_url: 'docs/production/runbook.md#one-node-cannot-be-scraped'

      - alert: PenstockTargetsMissing
        # The first part names a cluster that has disappeared. The second finds a Prometheus that knows of none.
        expr: >-
          (group by (job) (last_over_time(up{job=~".*penstock.*"}[1d])) unless on (job) up{job=~".*penstock.*"})
          or absent_over_time(up{job=~".*penstock.*"}[1d])
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: 'Prometheus has no targets for {{ or $labels.job "Penstock" }}.'
          runbook_url: 'docs/production/runbook.md#prometheus-has-no-targets'

      - alert: PenstockNodeRestarting
        expr: changes(process_start_time_seconds{job=~".*penstock.*"}[15m]) >= 3
        labels: { severity: warning }
        annotations:
          summary: 'The node at {{ $labels.instance }} has started {{ $value }} times in 15 minutes.'
          runbook_url: 'docs/production/runbook.md#a-node-restarts-again-and-again'

      - alert: PenstockFrequentElections
        # A rolling restart of five nodes takes up to five elections.
        expr: changes((max by (job) (penstock_raft_term))[15m:30s]) > 5
        labels: { severity: warning }
        annotations:
          summary: 'The cluster {{ $labels.job }} has had {{ $value }} or more elections in 15 minutes.'
          runbook_url: 'docs/production/runbook.md#elections-are-frequent'
