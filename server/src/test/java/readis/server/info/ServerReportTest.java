package readis.server.info;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import readis.server.SteppedServer;
import readis.server.client.ClientBuffers;
import readis.server.client.ClientType;
import readis.server.process.Version;

/// The fields of INFO that describe the process and its clients.
class ServerReportTest {

    private final SteppedServer server = new SteppedServer();

    @Test
    void theClocksFollowTheTime() {
        server.advance(Duration.ofDays(2).toMillis() - 1);
        long now = server.time.millis();

        assertThat(section("server")).contains("uptime_in_seconds:172799", "uptime_in_days:1",
                "server_time_usec:" + now + "000", "lru_clock:" + now / 1000 % (1 << 24));
    }

    @Test
    void theProcessAndItsSettingsAreNamed() {
        server.configure("hz 20", "port 7000");

        assertThat(section("server")).contains("redis_version:" + Version.REDIS, "readis_version:" + Version.READIS,
                "redis_mode:standalone", "os:simulated", "arch_bits:64", "java_version:25", "multiplexing_api:simulated",
                "process_id:1", "process_supervised:no", "tcp_port:7000", "hz:20", "configured_hz:20", "executable:readis",
                "config_file:", "io_threads_active:0");
        assertThat(server.info("run_id")).matches("[0-9a-f]{40}").isEqualTo(server.info("run_id"));
    }

    @Test
    void eachListenerThatIsConfiguredHasALine() {
        server.configure("bind 127.0.0.1 -::1");
        assertThat(section("server")).filteredOn(line -> line.startsWith("listener"))
                .containsExactly("listener0:name=tcp,bind=127.0.0.1,bind=-::1,port=6379");

        server.configure("bind *", "port 0", "tls-port 7000", "unixsocket readis.sock");
        assertThat(section("server")).filteredOn(line -> line.startsWith("listener"))
                .containsExactly("listener1:name=unix,bind=readis.sock", "listener2:name=tls,bind=*,port=7000");
    }

    @Test
    void replicasAreNotCountedAndPeaksFade() {
        server.set("maxclients", "7");
        server.connect().client().state().servesAs(ClientType.REPLICA);
        server.tick();
        server.clients.weigh(server.connect().client(), new ClientBuffers(100, 0, 0, 0, 0, 0, 200, 0));

        assertThat(section("clients")).contains("connected_clients:2", "maxclients:7",
                "client_recent_max_input_buffer:100", "client_recent_max_output_buffer:200");

        server.advance(8000);
        server.tick();
        assertThat(server.info("client_recent_max_input_buffer")).isEqualTo("0");
    }

    @Test
    void mechanismsThatAJvmLacksReportZero() {
        assertThat(section("memory")).contains("active_defrag_running:0", "lazyfree_pending_objects:0");
        assertThat(section("persistence")).contains("rdb_last_cow_size:0", "module_fork_in_progress:0");
        assertThat(section("stats")).contains("latest_fork_usec:0", "total_forks:0", "active_defrag_hits:0");
    }

    private List<String> section(String name) {
        return server.connect().ask("INFO " + name).lines().toList();
    }
}
