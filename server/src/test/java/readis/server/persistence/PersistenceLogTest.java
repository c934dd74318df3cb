package readis.server.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.persistence.LosingDisk;
import readis.server.CapturedLog;
import readis.server.InMemoryServer;
import readis.server.InMemoryServers;
import readis.server.Machine;
import readis.server.process.ServerMode;

/// Saving, rewriting and loading log how they ended.
class PersistenceLogTest {

    private static final String IP = "192.0.2.1";

    private final InMemoryServers servers = new InMemoryServers(1);

    @ParameterizedTest
    @CsvSource({
        "BGSAVE, FLUSHALL, Background saving canceled: all keys have been flushed",
        "BGSAVE, SHUTDOWN NOSAVE, Background saving canceled: the server is shutting down",
        "BGSAVE, SHUTDOWN SAVE, Background saving canceled: a save in the foreground replaces it",
        "BGREWRITEAOF, CONFIG SET appendonly yes, Background AOF rewrite canceled: it began before the AOF was enabled",
        "CONFIG SET appendonly yes, CONFIG SET appendonly no, Background AOF rewrite canceled: the AOF is being closed"})
    void canceledWorkIsLoggedWithItsReason(String start, String interruption, String line) {
        InMemoryServer server = servers.start(IP, "rdb-key-save-delay 100000");
        server.call("DEBUG POPULATE 10");
        server.call(start);
        assertThat(CapturedLog.of(servers, IP, () -> server.send(interruption))).contains(line).containsOnlyOnce("canceled");
    }

    /// The clock that commands see stands still during a command, and would give 0 seconds.
    @ParameterizedTest
    @CsvSource({"DEBUG RELOAD", "DEBUG LOADAOF"})
    void aLoadIsTimedWithTheUncachedClock(String command) {
        Machine ticksAtEveryRead = new Machine() {
            private long reads;

            @Override
            public long clockSkew() {
                return reads++;
            }
        };
        InMemoryServer server =
                servers.start(ServerMode.STANDALONE, IP, new LosingDisk(), List.of("appendonly yes"), ticksAtEveryRead);
        assertThat(CapturedLog.of(servers, IP, () -> server.call(command)))
                .contains("DB loaded from").doesNotContain("0.000 seconds");
    }
}
