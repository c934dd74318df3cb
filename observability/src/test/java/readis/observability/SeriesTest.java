package readis.observability;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.observability.metrics.Metrics;

/// INFO fields become series with redis_exporter's names, labels and units.
class SeriesTest {

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            used_memory:12; redis_memory_used_bytes 12.0
            keyspace_hits:3; redis_keyspace_hits_total 3.0
            keyspace_hits:3; '# TYPE redis_keyspace_hits_total counter'
            sync_full:2; redis_replica_resyncs_full 2.0
            aof_last_write_status:ok; redis_aof_last_write_status 1.0
            aof_last_write_status:err; redis_aof_last_write_status 0.0
            latency_histogram_get:1=3,4=5; redis_commands_latencies_usec_bucket{cmd="get",le="4.0"} 5
            latency_histogram_get:1=3,4=5; redis_commands_latencies_usec_count{cmd="get"} 5
            latency_spike_command:time=9,millis=250; redis_latency_spike_duration_seconds{event_name="command"} 0.25
            config_databases:2; redis_db_keys{db="db1"} 0.0
            db12:keys=5,expires=0,avg_ttl=0; redis_db_keys{db="db12"} 5.0
            cluster_state:fail; redis_cluster_state 0.0
            cluster_stats_messages_auth-req_sent:2; redis_cluster_stats_messages_auth_req_sent 2.0
            migrate_cached_sockets:2; redis_migrate_cached_sockets_total 2.0
            errorstat_ERR:count=4; redis_errors_total{err="ERR"} 4.0
            latency_percentiles_usec_get:p50=1.5,p99.9=8; redis_latency_percentiles_usec{cmd="get",quantile="99.9"} 8.0
            """)
    void usage(String field, String line) throws IOException {
        assertThat(exposed(field)).contains(line);
    }

    @Test
    void aFieldThatInfoLacksHasNoSeries() throws IOException {
        assertThat(exposed("role:master").stream().filter(line -> !line.startsWith("#"))).hasSize(2).contains("redis_up 1.0")
                .anyMatch(line -> line.startsWith("redis_instance_info{") && line.contains("role=\"master\""));
    }

    @Test
    void durationsAreInSeconds() throws IOException {
        assertThat(exposed("db3:keys=5,expires=2,avg_ttl=1500")).contains("redis_db_keys{db=\"db3\"} 5.0",
                "redis_db_keys_expiring{db=\"db3\"} 2.0", "redis_db_avg_ttl_seconds{db=\"db3\"} 1.5");
        assertThat(exposed("cmdstat_get:calls=9,usec=250000,rejected_calls=1,failed_calls=2")).contains(
                "redis_commands_total{cmd=\"get\"} 9.0", "redis_commands_duration_seconds_total{cmd=\"get\"} 0.25",
                "redis_commands_rejected_calls_total{cmd=\"get\"} 1.0",
                "redis_commands_failed_calls_total{cmd=\"get\"} 2.0");
    }

    @ParameterizedTest
    @CsvSource({"up, 1.0", "down, 0.0"})
    void eachReplicationLinkIsLabelledWithItsPeer(String status, String isUp) throws IOException {
        String master = "{master_host=\"m\",master_port=\"1\"} ";
        String replica = "{slave_ip=\"r\",slave_port=\"2\",slave_state=\"online\"} ";
        assertThat(exposed("master_host:m", "master_port:1", "master_link_status:" + status, "master_last_io_seconds_ago:3",
                "master_sync_in_progress:0", "slave_repl_offset:70", "slave_read_only:1",
                "slave0:ip=r,port=2,state=online,offset=60,lag=4")).contains(
                "redis_master_link_up" + master + isUp, "redis_master_last_io_seconds_ago" + master + "3.0",
                "redis_master_sync_in_progress" + master + "0.0", "redis_slave_repl_offset" + master + "70.0",
                "redis_connected_slave_offset_bytes" + replica + "60.0",
                "redis_connected_slave_lag_seconds" + replica + "4.0");
    }

    @Test
    void aSentinelReportsEachMaster() throws IOException {
        assertThat(exposed("master0:name=m,status=odown,address=a:1,slaves=2,sentinels=3")).contains(
                "redis_sentinel_master_status{master_address=\"a:1\",master_name=\"m\",master_status=\"odown\"} 0.0",
                "redis_sentinel_master_slaves{master_address=\"a:1\",master_name=\"m\"} 2.0",
                "redis_sentinel_master_sentinels{master_address=\"a:1\",master_name=\"m\"} 3.0");
    }

    private static List<String> exposed(String... fields) throws IOException {
        Map<String, String> section = Stream.of(fields).map(field -> field.split(":", 2))
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrometheusTextFormatWriter.create().write(text, Metrics.of(Map.of("Section", section)));
        return text.toString().lines().toList();
    }
}
