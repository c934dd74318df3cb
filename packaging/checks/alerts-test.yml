# promtool test rules: no alert fires for a healthy server, and each fires after its fault begins in the third minute.
rule_files: [../compose/prometheus/alerts.yml]
evaluation_interval: 5s
tests:
  - interval: 1m
    input_series:
      - {series: 'up{job="readis", instance="a"}', values: 1 1 1 0}
      - {series: 'redis_instance_info{role="master", instance="a"}', values: 1 1 1 stale}
      - {series: 'redis_master_link_up{instance="b"}', values: 1 1 1 0}
      - {series: 'redis_rdb_last_bgsave_status{instance="b"}', values: 1 1 1 0}
      - {series: 'redis_aof_last_write_status{instance="c"}', values: 1 1 1 0}
      - {series: 'redis_memory_used_bytes{instance="b"}', values: 90 90 90 91}
      - {series: 'redis_memory_max_bytes{instance="b"}', values: 100 100 100 100}
      - {series: 'redis_memory_used_bytes{instance="c"}', values: 90 90 90 90}
      - {series: 'redis_memory_max_bytes{instance="c"}', values: 0 0 0 0}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 2m, exp_samples: []}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="ReadisDown"}', value: 1}
          - {labels: '{alertname="ReadisNoSingleMaster"}', value: 1}
          - {labels: '{alertname="ReadisReplicaDisconnected"}', value: 1}
          - {labels: '{alertname="ReadisCannotSave"}', value: 2}
          - {labels: '{alertname="ReadisMemoryNearlyFull"}', value: 1}
