# For promtool test rules.
rule_files: [alarms.yaml]
tests:
  - name: a restart of the node that made the backup raises no alarm, and a missed night does
    interval: 5m
    input_series:
      - {series: 'nervix_backup_last_success_timestamp_seconds{job="nervix",instance="a"}', values: 100000x340 0x400}
      - {series: 'nervix_backup_last_success_timestamp_seconds{job="nervix",instance="b"}', values: 0x740}
    alert_rule_test:
      - {alertname: NervixBackupOverdue, eval_time: 40h}
      - alertname: NervixBackupOverdue
        eval_time: 55h
        exp_alerts: [{exp_labels: {job: nervix, severity: warning}, exp_annotations: {summary: No client has taken an archive for 26 hours}}]
  - name: rows that were lost in the last shutdown are counted from the first scrape on
    interval: 1m
    input_series:
      - {series: 'nervix_rows_lost_total{instance="a",loss="stopped"}', values: _x20 5x30}
    alert_rule_test:
      - alertname: NervixRowsLost
        eval_time: 22m
        exp_alerts: [{exp_labels: {instance: a, loss: stopped, severity: critical}, exp_annotations: {summary: a has given up rows (stopped)}}]
      - {alertname: NervixRowsLost, eval_time: 40m}
  - name: one leader is enough, and a single server has no certificate
    interval: 1m
    input_series:
      - {series: 'nervix_raft_leader{job="nervix",instance="a"}', values: 1x5 0x5}
      - {series: 'nervix_raft_leader{job="nervix",instance="b"}', values: 0x11}
      - {series: 'nervix_interconnect_credentials_expiry_seconds{instance="a"}', values: 0x11}
    alert_rule_test:
      - {alertname: NervixNoLeader, eval_time: 5m}
      - {alertname: NervixCertificateEnds, eval_time: 5m}
      - alertname: NervixNoLeader
        eval_time: 10m
        exp_alerts: [{exp_labels: {job: nervix, severity: critical}, exp_annotations: {summary: "No node leads: commands fail, and nothing fails over"}}]
