# Cases for `promtool test rules`: warnings come before a resource of a node runs out.
rule_files: [../../../../conf/prometheus-alerts.yaml]
tests:
  - name: disks
    interval: 1m
    input_series:
      - {series: 'gofka_directory_capacity_bytes{directory="/steady"}', values: 10000x120}
      - {series: 'gofka_directory_free_bytes{directory="/steady"}', values: 2000x120}
      - {series: 'gofka_directory_capacity_bytes{directory="/new"}', values: 10000x120}
      - {series: 'gofka_directory_free_bytes{directory="/new"}', values: 10000-30x120}
      - {series: 'gofka_directory_capacity_bytes{directory="/filling"}', values: 10000x120}
      - {series: 'gofka_directory_free_bytes{directory="/filling"}', values: 4000-15x120}
      - {series: 'gofka_directory_capacity_bytes{directory="/low"}', values: 10000x120}
      - {series: 'gofka_directory_free_bytes{directory="/low"}', values: 1400x120}
      - {series: 'gofka_directory_capacity_bytes{directory="/full"}', values: 10000x120}
      - {series: 'gofka_directory_free_bytes{directory="/full"}', values: 400x120}
    promql_expr_test:
      - expr: count by (alertname, directory) (ALERTS{alertstate="firing"})
        eval_time: 120m
        exp_samples:
          - {labels: '{alertname="GofkaDiskFilling",directory="/filling"}', value: 1}
          - {labels: '{alertname="GofkaDiskSpaceLow",directory="/low"}', value: 1}
          - {labels: '{alertname="GofkaDiskSpaceLow",directory="/full"}', value: 1}
          - {labels: '{alertname="GofkaDiskAlmostFull",directory="/full"}', value: 1}

  - name: stalled disks
    interval: 1m
    input_series:
      - {series: 'gofka_directory_stalled{directory="/quick"}', values: 0x5}
      - {series: 'gofka_directory_stalled{directory="/hung"}', values: 0x3 1x1}
    promql_expr_test:
      - expr: count by (alertname, directory) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="GofkaDiskStalled",directory="/hung"}', value: 1}

  - name: set-aside folders
    interval: 1m
    input_series:
      - {series: 'gofka_set_aside_folders{directory="/failover",kind="expiring"}', values: 9x30}
      - {series: 'gofka_set_aside_folders{directory="/failover",kind="kept"}', values: 0x30}
      - {series: 'gofka_set_aside_folders{directory="/unclean",kind="kept"}', values: 1x30}
      - {series: 'gofka_set_aside_folders{directory="/deleted",kind="kept"}', values: 1x27 0x2}
    promql_expr_test:
      - expr: count by (alertname, directory) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="GofkaRecordsSetAside",directory="/unclean"}', value: 1}

  - name: defaults for retention
    interval: 1m
    input_series:
      - {series: 'gofka_retention_default_info{job="a",instance="1",setting="retention.ms",value="-1"}', values: 1x30}
      - {series: 'gofka_retention_default_info{job="a",instance="2",setting="retention.ms",value="604800000"}', values: 1x30}
      - {series: 'gofka_retention_default_info{job="a",instance="1",setting="retention.bytes",value="-1"}', values: 1x30}
      - {series: 'gofka_retention_default_info{job="a",instance="2",setting="retention.bytes",value="-1"}', values: 1x30}
      - {series: 'gofka_retention_default_info{job="b",instance="3",setting="retention.bytes",value="5"}', values: 1x30}
    promql_expr_test:
      - expr: count by (alertname, job, setting) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="GofkaRetentionDiffers",job="a",setting="retention.ms"}', value: 1}

  - name: damaged records
    interval: 1m
    input_series:
      - {series: 'gofka_log_damaged_partitions{instance="repaired"}', values: 0x27 1x2}
      - {series: 'gofka_log_damaged_partitions{instance="alone"}', values: 1x30}
      - {series: 'gofka_log_damage_found_total{instance="once"}', values: 0x10 1x19}
      - {series: 'gofka_log_damage_found_total{instance="long ago"}', values: 9x30}
      - {series: 'gofka_log_damage_found_total{instance="failing"}', values: 0x4 1x4 2x4 3x15}
      - {series: 'gofka_log_journal_damaged{instance="whole"}', values: 0x30}
      - {series: 'gofka_log_journal_damaged{instance="started"}', values: 0x28 1x1}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="GofkaRecordsDamaged",instance="alone"}', value: 1}
          - {labels: '{alertname="GofkaDamageRepeats",instance="failing"}', value: 1}
          - {labels: '{alertname="GofkaJournalDamaged",instance="started"}', value: 1}

  # The clock begins at 0, and a day has 86400 seconds.
  - name: certificates
    interval: 1m
    input_series:
      - {series: 'gofka_certificate_expiry_timestamp_seconds{used_by="month"}', values: 2592000x30}
      - {series: 'gofka_certificate_expiry_timestamp_seconds{used_by="week"}', values: 604800x30}
      - {series: 'gofka_certificate_expiry_timestamp_seconds{used_by="expired"}', values: 60x30}
      - {series: 'gofka_certificate_expiry_timestamp_seconds{used_by="renewed"}', values: 86400x27 2592000x2}
    promql_expr_test:
      - expr: count by (alertname, used_by) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="GofkaCertificateExpiring",used_by="week"}', value: 1}
          - {labels: '{alertname="GofkaCertificateExpiring",used_by="expired"}', value: 1}
          - {labels: '{alertname="GofkaCertificateAlmostExpired",used_by="expired"}', value: 1}

  - name: logins and open files
    interval: 1m
    input_series:
      - {series: 'gofka_failed_logins_total{job="typo",instance="a"}', values: 500x20 503x9}
      - {series: 'gofka_failed_logins_total{job="spread",instance="a"}', values: 0+0.75x30}
      - {series: 'gofka_failed_logins_total{job="spread",instance="b"}', values: 0+0.75x30}
      - {series: 'gofka_build_info{job="busy",instance="a",version="1"}', values: 1x30}
      - {series: 'process_open_fds{job="busy",instance="a"}', values: 3500x30}
      - {series: 'process_max_fds{job="busy",instance="a"}', values: 4096x30}
      - {series: 'gofka_build_info{job="calm",instance="a",version="1"}', values: 1x30}
      - {series: 'process_open_fds{job="calm",instance="a"}', values: 3000x30}
      - {series: 'process_max_fds{job="calm",instance="a"}', values: 4096x30}
      - {series: 'process_open_fds{job="other-program",instance="a"}', values: 4000x30}
      - {series: 'process_max_fds{job="other-program",instance="a"}', values: 4096x30}
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="GofkaLoginsFailing",job="spread"}', value: 1}
          - {labels: '{alertname="GofkaManyOpenFiles",job="busy"}', value: 1}
