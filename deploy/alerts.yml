# Prometheus alerting rules for nara-tab (docs/reference/metrics.md).
# Start the server with --metrics, name the scrape job "nara-tab", and list this file in rule_files.
groups:
  - name: nara-tab
    rules:
      - alert: NaraTabDown
        expr: up{job="nara-tab"} == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} is down."

      - alert: NaraTabNotReady
        expr: nara_relay_ready == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} is not ready: its MQTT broker, message bus or storage is unavailable."
          description: "GET /readyz lists the unavailable components."

      - alert: NaraTabMeshWithdrawn
        expr: nara_relay_mesh_state{state="withdrawn"} == 1
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} is cut off from outside naras, and has withdrawn its mesh addresses."
          description: "The log and `nara-tab doctor` name the failing direction and its likely causes."

      - alert: NaraTabTableNearlyFull
        expr: max by (job, table) (nara_relay_store_usage_ratio) > 0.8
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The table {{ $labels.table }} is {{ $value | humanizePercentage }} full."
          description: "A full table rejects new entries. Run `nara-tab status`, check the log for abuse, and consider raising `--max-users`."

      - alert: NaraTabPushFailing
        expr: |
          sum by (job) (increase(nara_relay_push_attempts_total{result=~"rejected|transient"}[1h])) > 10
          and
          sum by (job) (increase(nara_relay_push_attempts_total{result=~"rejected|transient"}[1h]))
            / sum by (job) (increase(nara_relay_push_attempts_total[1h])) > 0.5
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "Most push notifications are failing."
          description: "The log names the push service and the error."

      - alert: NaraTabCpuSaturated
        expr: rate(process_cpu_seconds_total{job="nara-tab"}[5m]) > 0.85
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} is using almost a whole core."
          description: "A server runs on one core. Add another server, or look for a flood in nara_relay_rejections_total."

      - alert: NaraTabVersionsDiffer
        expr: count by (job) (count by (job, version) (nara_relay_build_info)) > 1
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "The servers of the cluster have run different versions for an hour."
          description: "Finish the rolling upgrade."
