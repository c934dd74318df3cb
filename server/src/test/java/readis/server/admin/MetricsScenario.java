package readis.server.admin;

import java.util.List;

/// A scenario that changes some series of `/metrics`.
///
/// @param actions commands, in order; `2>` is another client, which does not wait for its replies, and
///     `-- 9 s pass --` advances the clock
/// @param moves the series that are different afterwards, without `redis_`
record MetricsScenario(List<String> actions, List<String> moves) {

    private static MetricsScenario of(String actions, String moves) {
        return new MetricsScenario(List.of(actions.split("; ")), List.of(moves.split(" ")));
    }

    static final List<MetricsScenario> ALL = List.of(
            of("DEBUG SLEEP 0.002", "commands_processed_total commands_total{cmd=\"debug\"} net_input_bytes_total "
                    + "commands_duration_seconds_total{cmd=\"debug\"} "
                    + "latency_percentiles_usec{cmd=\"debug\",quantile=\"50\"} "
                    + "net_output_bytes_total total_reads_processed total_writes_processed eventloop_cycles_total "
                    + "eventloop_duration_sum_usec_total eventloop_duration_cmd_sum_usec_total"),
            of("GET missing", "keyspace_misses_total"),
            of("SET k v; GET k", "keyspace_hits_total db_keys{db=\"db0\"} memory_used_bytes memory_used_dataset_bytes "
                    + "memory_used_overhead_bytes rdb_changes_since_last_save"),
            of("SET e v EX 100", "db_keys_expiring{db=\"db0\"} db_avg_ttl_seconds{db=\"db0\"}"),
            of("-- 200 s pass --; GET e", "expired_keys_total uptime_in_seconds"),
            of("INCR; LPUSH k 1", "total_error_replies errors_total{err=\"ERR\"} commands_failed_calls_total{cmd=\"lpush\"} "
                    + "commands_rejected_calls_total{cmd=\"incr\"}"),
            of("2> PING", "connected_clients connections_received_total"),
            of("2> WATCH k", "watching_clients total_watched_keys"),
            of("2> CLIENT TRACKING ON; 2> GET k", "tracking_clients tracking_total_keys"),
            of("2> BLPOP queue 0", "blocked_clients total_blocking_keys"),
            of("RPUSH queue job; 2> SUBSCRIBE c; 2> PSUBSCRIBE p*; 2> SSUBSCRIBE s",
                    "pubsub_channels pubsub_patterns pubsubshard_channels"),
            of("CONFIG SET maxclients 1; 3> PING", "max_clients config_maxclients rejected_connections_total"),
            of("CONFIG SET maxclients 1000; SET large LARGE; GET large", "memory_used_peak_bytes "
                    + "client_recent_max_input_buffer_bytes "
                    + "allocator_allocated_bytes memory_used_rss_bytes mem_fragmentation_ratio "
                    + "cpu_user_seconds_total cpu_sys_seconds_total"),
            of("9> MULTI; 9> SET queued value", "mem_clients_normal"),
            of("EVAL 'x = nil return 1' 0; FUNCTION LOAD \"#!lua name=l\\nredis.register_function('f', "
                    + "function() return 1 end)\"", "number_of_cached_scripts number_of_functions number_of_libraries "
                            + "memory_used_scripts_bytes memory_used_lua_bytes"),
            of("CONFIG SET maxmemory-clients 1mb; 4> MGET" + " large".repeat(16),
                    "evicted_clients_total client_recent_max_output_buffer_bytes"),
            of("CONFIG SET maxmemory-clients 0 maxmemory-policy allkeys-random maxmemory 1mb; SET k w",
                    "memory_max_bytes config_maxmemory evicted_keys_total"),
            of("CONFIG SET maxmemory 0 slowlog-log-slower-than 0; PING", "slowlog_length slowlog_last_id "
                    + "last_slow_execution_duration_seconds"),
            of("-- 9 s pass --; BGSAVE", "rdb_saves_total rdb_last_save_timestamp_seconds rdb_last_bgsave_duration_sec"),
            of("CONFIG SET appendonly yes; SET k v", "aof_enabled aof_current_size_bytes aof_base_size_bytes"),
            of("-- the disk is full --; SET k v; BGSAVE; BGREWRITEAOF", "aof_last_write_status rdb_last_bgsave_status "
                    + "aof_last_bgrewrite_status"),
            of("-- the disk has room --; ACL SETUSER u on nopass +auth +get +publish ~u* resetchannels; 5> AUTH u wrong; "
                    + "5> AUTH u; 5> SET k v; 5> GET k; 5> PUBLISH c m; AUTH nobody x",
                    "acl_access_denied_auth_total acl_access_denied_cmd_total acl_access_denied_key_total "
                            + "acl_access_denied_channel_total"),
            of("CONFIG SET repl-backlog-size 2mb", "replication_backlog_bytes config_repl_backlog_size"),
            of("CONFIG SET client-output-buffer-limit 'pubsub 9mb 5mb 7'",
                    "config_client_output_buffer_limit_bytes config_client_output_buffer_limit_overcome_seconds"),
            of("CONFIG SET latency-monitor-threshold 1; DEBUG SLEEP 0.002",
                    "latency_spike_last latency_spike_duration_seconds latency_percentiles_usec_count "
                            + "latency_percentiles_usec_sum commands_latencies_usec_bucket commands_latencies_usec_count "
                            + "commands_latencies_usec_sum"),
            of("-- a replica comes --", "connected_slaves repl_backlog_is_active replica_resyncs_full "
                    + "connected_slave_offset_bytes connected_slave_lag_seconds "
                    + "mem_clients_slaves net_repl_output_bytes_total"),
            of("SET k v", "master_repl_offset repl_backlog_history_bytes"),
            of("CLIENT KILL TYPE replica", "replica_partial_resync_accepted"),
            of("6> PSYNC 0123456789012345678901234567890123456789 7", "replica_partial_resync_denied"),
            of("CONFIG SET maxmemory-policy noeviction", "instance_info"));
}
