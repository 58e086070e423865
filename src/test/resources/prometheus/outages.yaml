# Cases for `promtool test rules`: an alert fires for as long as its outage lasts, and no longer.
rule_files: [../../../../conf/prometheus-alerts.yaml]
tests:
  - name: the only node is down for three hours
    interval: 1m
    input_series:
      - {series: 'up{job="shop",instance="a"}', values: 1x9 0x179 1x10}
      - {series: 'gofka_connections{job="shop",instance="a"}', values: 5x9 stale _x179 5x10}
      - {series: 'gofka_controller_active{job="shop",instance="a"}', values: 1x9 stale _x179 1x10}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 9m, exp_samples: []}
      - expr: sum by (alertname, job) (count_over_time(ALERTS{alertstate="firing"}[170m30s]))
        eval_time: 189m
        exp_samples:
          - {labels: '{alertname="GofkaNodeUnreachable",job="shop"}', value: 171}
          - {labels: '{alertname="GofkaNoActiveController",job="shop"}', value: 171}
      - {expr: ALERTS, eval_time: 191m, exp_samples: []}

  - name: one node of a running cluster never comes up
    interval: 1m
    input_series:
      - {series: 'up{job="shop",instance="a"}', values: 1x200}
      - {series: 'gofka_connections{job="shop",instance="a"}', values: 5x200}
      - {series: 'gofka_controller_active{job="shop",instance="a"}', values: 1x200}
      - {series: 'up{job="shop",instance="b"}', values: 0x200}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 200m
        exp_samples:
          - {labels: '{alertname="GofkaNodeUnreachable",instance="b"}', value: 1}

  - name: no node ever comes up, and the targets of other jobs are no nodes
    interval: 1m
    input_series:
      - {series: 'up{job="gofka",instance="a"}', values: 0x200}
      - {series: 'up{job="gofka-hosts",instance="b"}', values: 0x200}
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 200m
        exp_samples:
          - {labels: '{alertname="GofkaNodeUnreachable",job="gofka"}', value: 1}
          - {labels: '{alertname="GofkaNoActiveController",job="gofka"}', value: 1}

  - name: a broker is down, and then the controllers lose their majority
    interval: 1m
    input_series:
      - {series: 'up{job="shop",instance="a"}', values: 1x200}
      - {series: 'gofka_connections{job="shop",instance="a"}', values: 5x200}
      - {series: 'gofka_controller_active{job="shop",instance="a"}', values: 1x9 0x179 1x10}
      - {series: 'gofka_broker_fenced{job="shop",instance="a",node_id="b"}', values: 1x9 stale _x179 0x10}
      - {series: 'gofka_broker_fenced{job="shop",instance="a",node_id="unregistered"}', values: 1x9 stale}
      - {series: 'gofka_partitions_offline{job="shop",instance="a"}', values: 7x9 stale _x179 0x10}
    alert_rule_test:
      - alertname: GofkaPartitionsOffline
        eval_time: 189m
        exp_alerts:
          - exp_labels: {job: shop, severity: critical}
            exp_annotations:
              summary: 7 partitions have no leader.
              description: They can't be read or written. 'gofka doctor' names the brokers that they wait for, and the remedy.
    promql_expr_test:
      - expr: count by (node_id) (ALERTS{alertstate="firing",alertname="GofkaBrokerDown"})
        eval_time: 189m
        exp_samples:
          - {labels: '{node_id="b"}', value: 1}
          - {labels: '{node_id="unregistered"}', value: 1}
      - {expr: ALERTS, eval_time: 191m, exp_samples: []}

  - name: a cluster is taken out of Prometheus
    interval: 1m
    input_series:
      - {series: 'up{job="shop",instance="a"}', values: 1x9 stale}
      - {series: 'gofka_connections{job="shop",instance="a"}', values: 5x9 stale}
      - {series: 'gofka_controller_active{job="shop",instance="a"}', values: 1x9 stale}
      - {series: 'gofka_broker_fenced{job="shop",instance="a",node_id="b"}', values: 1x9 stale}
      - {series: 'gofka_partitions_offline{job="shop",instance="a"}', values: 7x9 stale}
    promql_expr_test:
      - expr: count(ALERTS{alertstate="firing",alertname="GofkaNoActiveController"})
        eval_time: 60m
        exp_samples: [{labels: '{}', value: 1}]
      - {expr: ALERTS, eval_time: 75m, exp_samples: []}

  - name: the rounds of one backup stop
    interval: 1m
    input_series:
      - {series: 'gofka_backup_complete_timestamp_seconds{cluster_id="stopped"}', values: 0x130}
      - {series: 'gofka_backup_complete_timestamp_seconds{cluster_id="running"}', values: 0+60x130}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 119m, exp_samples: []}
      - expr: count by (alertname, cluster_id) (ALERTS{alertstate="firing"})
        eval_time: 125m
        exp_samples: [{labels: '{alertname="GofkaBackupOld",cluster_id="stopped"}', value: 1}]

  - name: a bucket archives the packs of one backup
    interval: 1m
    input_series:
      - {series: 'gofka_backup_archived{location="cold"}', values: 0x4 1x5}
      - {series: 'gofka_backup_archived{location="warm"}', values: 0x10}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 3m, exp_samples: []}
      - expr: count by (alertname, location) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples: [{labels: '{alertname="GofkaBackupArchived",location="cold"}', value: 1}]

  - name: a backup never completes a round, another needs long for its first, and a clock is ahead
    interval: 1m
    input_series:
      - {series: 'gofka_backup_info{location="never"}', values: 1x130}
      - {series: 'gofka_backup_info{location="slow"}', values: 1x130}
      - {series: 'gofka_backup_complete_timestamp_seconds{cluster_id="a",location="slow"}', values: _x100 6000+60x30}
      - {series: 'gofka_backup_info{location="ahead"}', values: 1x130}
      - {series: 'gofka_backup_complete_timestamp_seconds{cluster_id="a",location="ahead"}', values: 0+60x120 2592000x9}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 119m, exp_samples: []}
      - expr: count by (alertname, location) (ALERTS{alertstate="firing"})
        eval_time: 125m
        exp_samples:
          - {labels: '{alertname="GofkaBackupOld",location="never"}', value: 1}
          - {labels: '{alertname="GofkaBackupOld",location="ahead"}', value: 1}
