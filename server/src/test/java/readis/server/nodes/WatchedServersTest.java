package readis.server.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import readis.server.process.ServerCommandLine;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPoolConfig;
import redis.clients.jedis.JedisSentinelPool;

/// Sentinels as client libraries see them.
@Timeout(120)
@SuppressWarnings("deprecation") // people still use this pool
@Tag("ci")
@Tag("slow")
class WatchedServersTest {

    /// Jedis's default of two seconds is too short on a busy machine.
    private static final int TIMEOUT_MS = 20_000;

    @TempDir
    private Path folder;

    @Test
    void clientsFindTheMasterEvenWhenItIsAnotherOne() throws Exception {
        List<Integer> ports = new ArrayList<>();
        while (ports.size() < 2 * WatchedServers.SERVERS) {
            ports.add(FreePorts.next());
        }
        List<String> program = ServerCommandLine.readis();
        try (WatchedServers servers = new WatchedServers(folder, ports, program, program)) {
            servers.startAll();
            for (int port : servers.sentinels()) {
                shortenIntervals(port);
            }
            servers.awaitReadiness();
            Set<String> sentinels = servers.sentinels().stream().map(port -> "127.0.0.1:" + port)
                    .collect(Collectors.toSet());
            try (JedisSentinelPool pool = new JedisSentinelPool(WatchedServers.MASTER, sentinels, new JedisPoolConfig(),
                    TIMEOUT_MS)) {
                int first = portOf(pool);
                assertThat(first).isEqualTo(ports.getFirst());
                servers.kill(first);
                await(() -> pool.getCurrentHostMaster().getPort() != first);
                int second = pool.getCurrentHostMaster().getPort();
                assertThat(portOf(pool)).isEqualTo(second).isEqualTo(servers.master());
            }
        }
    }

    /// Shortens a sentinel's polling intervals.
    private static void shortenIntervals(int sentinel) throws IOException {
        try (BlockingClient client = new BlockingClient(sentinel)) {
            client.ask("SENTINEL", "DEBUG", "info-period", "200", "publish-period", "200", "default-down-after", "1000");
        }
    }

    /// Writes, and returns the port of the server that took the write.
    private static int portOf(JedisSentinelPool pool) {
        try (Jedis client = pool.getResource()) {
            assertThat(client.set("key", "value")).isEqualTo("OK");
            return Integer.parseInt(client.configGet("port").get("port"));
        }
    }
}
