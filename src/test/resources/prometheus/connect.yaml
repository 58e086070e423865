# Cases for `promtool test rules`: the alerts about Kafka Connect fire once for all nodes.
rule_files: [../../../../conf/prometheus-alerts.yaml]
tests:
  - name: a task stays failed, and a worker stays down, while others recover
    interval: 1m
    input_series:
      - {series: 'gofka_connect_failed_tasks{connector="a",instance="1"}', values: 0 1x20}
      - {series: 'gofka_connect_failed_tasks{connector="a",instance="2"}', values: 0 1x20}
      - {series: 'gofka_connect_failed_tasks{connector="b",instance="1"}', values: 0x9 1 0x10}
      - {series: 'gofka_connect_worker_up{worker="down",instance="1"}', values: 1 0x20}
      - {series: 'gofka_connect_worker_up{worker="rebalancing",instance="1"}', values: 1x8 0 0 1x10}
      - {series: 'gofka_connect_up{instance="1"}', values: 1 0x20}
    promql_expr_test:
      - expr: count by (alertname, connector, worker) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="GofkaConnectorFailed",connector="a"}', value: 1}
          - {labels: '{alertname="GofkaConnectWorkerDown",worker="down"}', value: 1}
          - {labels: '{alertname="GofkaConnectorsUnknown"}', value: 1}
