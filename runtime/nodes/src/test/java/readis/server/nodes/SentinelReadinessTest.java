package readis.server.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.Reply;

/// What [WatchedServers] asks its sentinels.
@Timeout(30)
class SentinelReadinessTest {

    private static final String HEALTHY = "status=ok,slaves=2,sentinels=3";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            status=sdown,slaves=2,sentinels=3 | ok
            status=ok,slaves=2,sentinels=2    | ok
            status=ok,slaves=2,sentinels=3    | s_down
            status=ok,slaves=2,sentinels=3    | err
            """)
    void aSentinelIsAskedAgainUntilAllIsHealthy(String master, String replicas) throws IOException, InterruptedException {
        Iterator<String> replies = List.of(master, replicas, HEALTHY, "ok").iterator();
        try (ScriptedServer sentinel = new ScriptedServer(_ -> Reply.bulk(replies.next()))) {
            watchedBy(sentinel).awaitReadiness();

            assertThat(sentinel.requests)
                    .containsExactly("INFO sentinel", "SENTINEL replicas demo", "INFO sentinel", "SENTINEL replicas demo");
        }
    }

    @Test
    void theMasterIsTheOneThatASentinelNames() throws IOException {
        try (ScriptedServer sentinel = new ScriptedServer(_ -> Reply.array(Reply.bulk("127.0.0.1"), Reply.bulk("7001")))) {
            assertThat(watchedBy(sentinel).master()).isEqualTo(7001);
        }
    }

    private static WatchedServers watchedBy(ScriptedServer sentinel) {
        List<Integer> ports = new ArrayList<>(FreePorts.next(WatchedServers.SERVERS));
        ports.add(sentinel.port());
        return new WatchedServers(Path.of("unused"), ports, List.of(), List.of());
    }
}
