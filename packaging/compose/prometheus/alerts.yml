groups:
  - name: readis
    rules:
      # A server exports its own metrics, so redis_up disappears with it. Prometheus's own "up" becomes 0.
      - alert: ReadisDown
        expr: up{job="readis"} == 0
        for: 10s
        annotations: {summary: "{{ $labels.instance }} does not respond."}
      - alert: ReadisNoSingleMaster
        expr: (count(redis_instance_info{role="master"}) or vector(0)) != 1
        for: 30s
        annotations: {summary: "There are {{ $value }} masters. Read the sentinels' logs."}
      - alert: ReadisReplicaDisconnected
        expr: redis_master_link_up == 0
        for: 30s
        annotations: {summary: "{{ $labels.instance }} has no link to its master."}
      - alert: ReadisCannotSave
        expr: redis_rdb_last_bgsave_status == 0 or redis_aof_last_write_status == 0
        annotations: {summary: "{{ $labels.instance }} cannot write its files. Check the disk."}
      - alert: ReadisMemoryNearlyFull
        expr: redis_memory_used_bytes / (redis_memory_max_bytes > 0) > 0.9
        for: 1m
        annotations: {summary: "{{ $labels.instance }} uses over 90% of maxmemory."}
