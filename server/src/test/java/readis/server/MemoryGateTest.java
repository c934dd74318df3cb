package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.protocol.ReplyText;

/// `maxmemory` on a whole server.
class MemoryGateTest {

    private final InMemoryServers world = new InMemoryServers(1);

    @ParameterizedTest
    @ValueSource(ints = {0, 100})
    void maxmemoryAppliesWithAndWithoutTheLatencyMonitor(int threshold) {
        InMemoryServer server = world.start("192.0.2.1", "maxmemory 1", "latency-monitor-threshold " + threshold);

        assertThat(ReplyText.of(server.call("SET k v"))).startsWith("OOM ");
        assertThat(ReplyText.of(server.call("EXISTS k"))).isEqualTo("0");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    void evictionCountsTheTagsThatItFrees(int tagsPerKey) {
        InMemoryServer server = world.start("192.0.2.1", "maxmemory-policy allkeys-lru", "maxmemory-eviction-tenacity 100");
        long empty = usedMemory(server);
        for (int key = 0; key < 500; key++) {
            server.call("SET " + key + " value");
            for (int tag = 0; tag < tagsPerKey; tag++) {
                server.call("TAG " + key + " " + key + ":" + tag);
            }
        }
        long full = usedMemory(server);
        server.call("CONFIG SET maxmemory " + (full - (full - empty) / 10));
        assertThat(Integer.parseInt(ReplyText.of(server.call("DBSIZE")))).isBetween(425, 460);
    }

    private static long usedMemory(InMemoryServer server) {
        return Long.parseLong(server.text("INFO memory").replaceFirst("(?s).*used_memory:(\\d+).*", "$1"));
    }
}
