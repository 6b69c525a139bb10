# Alarm rules for Prometheus. They take the nodes of one cluster for one job, and NervixNodeDown expects it to be called nervix.
groups:
  - name: nervix
    rules:
      - alert: NervixNodeDown
        expr: up{job="nervix"} == 0
        for: 2m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} does not answer"}
      - alert: NervixNoLeader
        expr: max by (job) (nervix_raft_leader) == 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "No node leads: commands fail, and nothing fails over"}
      - alert: NervixMemberUnavailable
        expr: max by (job) (nervix_cluster_unavailable_members) > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The cluster has lost a member"}
      - alert: NervixStoreInTrouble
        expr: nervix_store_healthy == 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "The store of {{ $labels.instance }} takes no changes"}
      - alert: NervixRowsLost
        expr: nervix_rows_lost_total > (nervix_rows_lost_total offset 10m or nervix_rows_lost_total * 0)
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} has given up rows ({{ $labels.loss }})"}
      - alert: NervixCopiesMissing
        expr: sum by (job, domain) (nervix_state_copies_missing) > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "A state of domain {{ $labels.domain }} has too few copies"}
      - alert: NervixStrandedRows
        expr: nervix_stranded_rows > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "Rows of domain {{ $labels.domain }} lie on their former owner {{ $labels.instance }}"}
      - alert: NervixConnectionDown
        expr: nervix_connection_ready == 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.target }} of domain {{ $labels.domain }} cannot reach its system"}
      - alert: NervixMemoryPressure
        expr: nervix_memory_pressure == 1
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "Memory pressure pauses all ingestors of {{ $labels.instance }}"}
      - alert: NervixRowsWaitForState
        expr: nervix_rows_waiting_for_state > 0
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.target }} of domain {{ $labels.domain }} waits for a row of {{ $labels.relay }}"}
      - alert: NervixForwardingStalls
        expr: nervix_forward_wait_seconds > 10
        for: 2m
        labels: {severity: warning}
        annotations: {summary: "Node {{ $labels.node }} does not take the rows of relay {{ $labels.relay }}"}
      - alert: NervixCertificateEnds
        expr: nervix_interconnect_credentials_expiry_seconds > 0 and nervix_interconnect_credentials_expiry_seconds - time() < 14 * 86400
        labels: {severity: warning}
        annotations: {summary: "The certificate of {{ $labels.instance }} ends within two weeks"}
      - alert: NervixBackupFailed
        expr: increase(nervix_backups_total{outcome="failure"}[1h]) > 0
        labels: {severity: warning}
        annotations: {summary: "A backup has failed on {{ $labels.instance }}"}
      - alert: NervixBackupOverdue
        expr: time() - max by (job) (max_over_time(nervix_backup_last_success_timestamp_seconds[26h])) > 26 * 3600
        for: 30m
        labels: {severity: warning}
        annotations: {summary: "No client has taken an archive for 26 hours"}
