package readis.observability.metrics;

import static readis.observability.metrics.Series.Kind.COUNTER;
import static readis.observability.metrics.Series.Kind.GAUGE;
import static readis.observability.metrics.Series.Kind.STATUS;
import static readis.observability.metrics.Series.Kind.UNTYPED;

import java.util.List;

/// A series that maps to one INFO field. The `slowlog` fields come from SLOWLOG instead.
///
/// @param field as INFO calls it
/// @param name as redis_exporter calls it, without `redis_`
record Series(String field, String name, Kind kind, String help) {

    enum Kind {
        GAUGE,
        /// Increases until the server restarts. Its name ends with `_total`.
        COUNTER,
        /// A counter whose name lacks that suffix.
        UNTYPED,
        /// `ok` is 1, anything else 0.
        STATUS
    }

    double value(String reported) {
        return kind == STATUS ? (reported.equals("ok") ? 1 : 0) : Double.parseDouble(reported);
    }

    /// All series, in INFO's order.
    static final List<Series> ALL = List.of(
            new Series("uptime_in_seconds", "uptime_in_seconds", GAUGE, "How long the server has run"),

            new Series("connected_clients", "connected_clients", GAUGE, "Connected clients, without replicas"),
            new Series("maxclients", "max_clients", GAUGE, "How many clients may connect"),
            new Series("blocked_clients", "blocked_clients", GAUGE, "Clients that wait for a key or for replicas"),
            new Series("tracking_clients", "tracking_clients", GAUGE, "Clients with client-side caching enabled"),
            new Series("watching_clients", "watching_clients", GAUGE, "Clients that watch keys for a transaction"),
            new Series("total_watched_keys", "total_watched_keys", GAUGE, "Keys that are watched"),
            new Series("total_blocking_keys", "total_blocking_keys", GAUGE, "Keys for which clients wait"),
            new Series("client_recent_max_input_buffer", "client_recent_max_input_buffer_bytes", GAUGE,
                    "Largest recent client input buffer"),
            new Series("client_recent_max_output_buffer", "client_recent_max_output_buffer_bytes", GAUGE,
                    "Largest recent client output buffer"),

            new Series("used_memory", "memory_used_bytes", GAUGE, "Memory counted against maxmemory"),
            new Series("used_memory_rss", "memory_used_rss_bytes", GAUGE, "Resident set size"),
            new Series("used_memory_peak", "memory_used_peak_bytes", GAUGE, "Peak used memory"),
            new Series("used_memory_overhead", "memory_used_overhead_bytes", GAUGE, "Memory other than keys and values"),
            new Series("used_memory_dataset", "memory_used_dataset_bytes", GAUGE, "Memory of keys and values"),
            new Series("used_memory_lua", "memory_used_lua_bytes", GAUGE, "Memory of the Lua engine"),
            new Series("used_memory_scripts", "memory_used_scripts_bytes", GAUGE, "Memory of script and function sources"),
            new Series("number_of_cached_scripts", "number_of_cached_scripts", GAUGE, "Scripts that EVALSHA finds"),
            new Series("number_of_functions", "number_of_functions", GAUGE, "Functions that FCALL finds"),
            new Series("number_of_libraries", "number_of_libraries", GAUGE, "Libraries of functions"),
            new Series("maxmemory", "memory_max_bytes", GAUGE, "The limit for used memory; 0 for none"),
            new Series("mem_fragmentation_ratio", "mem_fragmentation_ratio", GAUGE, "Resident size divided by used memory"),
            new Series("mem_clients_normal", "mem_clients_normal", GAUGE, "Client buffers, in bytes"),
            new Series("mem_clients_slaves", "mem_clients_slaves", GAUGE, "Replica buffers, in bytes"),
            new Series("allocator_allocated", "allocator_allocated_bytes", GAUGE, "Used Java heap"),

            new Series("rdb_changes_since_last_save", "rdb_changes_since_last_save", GAUGE, "Changes since the last save"),
            new Series("rdb_last_save_time", "rdb_last_save_timestamp_seconds", GAUGE, "When the last snapshot was saved"),
            new Series("rdb_last_bgsave_status", "rdb_last_bgsave_status", STATUS, "Whether the last snapshot was saved"),
            new Series("rdb_last_bgsave_time_sec", "rdb_last_bgsave_duration_sec", GAUGE, "How long the last snapshot took"),
            new Series("rdb_saves", "rdb_saves_total", COUNTER, "Snapshots saved"),
            new Series("aof_enabled", "aof_enabled", GAUGE, "Whether changes are written to an AOF"),
            new Series("aof_last_bgrewrite_status", "aof_last_bgrewrite_status", STATUS, "Whether the AOF was rewritten"),
            new Series("aof_last_write_status", "aof_last_write_status", STATUS, "Whether the AOF can be written"),
            new Series("aof_current_size", "aof_current_size_bytes", GAUGE, "The size of the AOF"),
            new Series("aof_base_size", "aof_base_size_bytes", GAUGE, "AOF size after the last rewrite"),

            new Series("total_connections_received", "connections_received_total", COUNTER, "Clients that have connected"),
            new Series("total_commands_processed", "commands_processed_total", COUNTER, "Commands that have run"),
            new Series("rejected_connections", "rejected_connections_total", COUNTER, "Clients rejected by maxclients"),
            new Series("total_net_input_bytes", "net_input_bytes_total", COUNTER, "Bytes read from clients"),
            new Series("total_net_output_bytes", "net_output_bytes_total", COUNTER, "Bytes sent to clients"),
            new Series("total_net_repl_input_bytes", "net_repl_input_bytes_total", COUNTER, "Bytes read from masters"),
            new Series("total_net_repl_output_bytes", "net_repl_output_bytes_total", COUNTER, "Bytes sent to replicas"),
            new Series("total_error_replies", "total_error_replies", UNTYPED, "Error replies"),
            new Series("total_reads_processed", "total_reads_processed", UNTYPED, "Reads from sockets"),
            new Series("total_writes_processed", "total_writes_processed", UNTYPED, "Writes to sockets"),
            new Series("eventloop_cycles", "eventloop_cycles_total", COUNTER, "Rounds of the event loop"),
            new Series("eventloop_duration_sum", "eventloop_duration_sum_usec_total", COUNTER, "Time in the event loop"),
            new Series("eventloop_duration_cmd_sum", "eventloop_duration_cmd_sum_usec_total", COUNTER,
                    "Time in commands"),
            new Series("keyspace_hits", "keyspace_hits_total", COUNTER, "Reads that found their key"),
            new Series("keyspace_misses", "keyspace_misses_total", COUNTER, "Reads that found no key"),
            new Series("expired_keys", "expired_keys_total", COUNTER, "Expired keys"),
            new Series("evicted_keys", "evicted_keys_total", COUNTER, "Keys evicted by maxmemory"),
            new Series("evicted_clients", "evicted_clients_total", COUNTER, "Clients evicted by maxmemory-clients"),
            new Series("pubsub_channels", "pubsub_channels", GAUGE, "Channels with subscribers"),
            new Series("pubsub_patterns", "pubsub_patterns", GAUGE, "Patterns with subscribers"),
            new Series("pubsubshard_channels", "pubsubshard_channels", GAUGE, "Shard channels with subscribers"),
            new Series("tracking_total_keys", "tracking_total_keys", GAUGE, "Keys that clients cache"),
            new Series("acl_access_denied_auth", "acl_access_denied_auth_total", COUNTER, "Wrong passwords"),
            new Series("acl_access_denied_cmd", "acl_access_denied_cmd_total", COUNTER, "Commands that a user may not run"),
            new Series("acl_access_denied_key", "acl_access_denied_key_total", COUNTER, "Keys that a user may not use"),
            new Series("acl_access_denied_channel", "acl_access_denied_channel_total", COUNTER,
                    "Channels that a user may not use"),

            new Series("connected_slaves", "connected_slaves", GAUGE, "Connected replicas"),
            new Series("master_repl_offset", "master_repl_offset", GAUGE, "Replication offset"),
            new Series("repl_backlog_active", "repl_backlog_is_active", GAUGE, "Whether there is a replication backlog"),
            new Series("repl_backlog_size", "replication_backlog_bytes", GAUGE, "How much the backlog may hold"),
            new Series("repl_backlog_histlen", "repl_backlog_history_bytes", GAUGE, "How much the backlog holds"),
            new Series("sync_full", "replica_resyncs_full", UNTYPED, "Full resyncs"),
            new Series("sync_partial_ok", "replica_partial_resync_accepted", UNTYPED, "Accepted partial resyncs"),
            new Series("sync_partial_err", "replica_partial_resync_denied", UNTYPED, "Denied partial resyncs"),

            new Series("used_cpu_sys", "cpu_sys_seconds_total", COUNTER, "System CPU time"),
            new Series("used_cpu_user", "cpu_user_seconds_total", COUNTER, "User CPU time"),

            new Series("slowlog_length", "slowlog_length", GAUGE, "Slow log entries"),
            new Series("slowlog_last_id", "slowlog_last_id", GAUGE, "ID of the latest slow log entry"),
            new Series("slowlog_last_seconds", "last_slow_execution_duration_seconds", GAUGE, "Latest slow duration"));
}
