package readis.docs;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import readis.protocol.Reply;
import readis.protocol.command.Command;
import readis.server.Oracle;
import readis.server.TestServer;
import readis.server.WireClient;

/// A test that says the same to redis-server and to Readis: both are started anew for each example, with a client each.
abstract class OnBothServers {

    final Differences differences = Differences.read(Repository.here());
    private final String[] settings;
    /// Where Readis writes; redis-server has a place of its own.
    @TempDir
    private Path folder;
    Oracle oracle;
    TestServer readis;
    WireClient toRedis;
    WireClient toReadis;

    /// @param settings with which both are started
    OnBothServers(String... settings) {
        this.settings = settings;
    }

    @BeforeEach
    void start() {
        oracle = Oracle.start(settings);
        readis = TestServer.startOnSystemClock(Stream.concat(Stream.of("--dir", folder.toString()), Stream.of(settings))
                .toArray(String[]::new));
        toRedis = oracle.connect();
        toReadis = readis.connect();
    }

    @AfterEach
    void stop() {
        if (oracle != null) {
            toRedis.close();
            toReadis.close();
            readis.close();
            oracle.close();
        }
    }

    boolean oracleLacks(Command command) {
        return toRedis.call("COMMAND INFO " + command.fullName()).equals(Reply.array(Reply.NULL));
    }

    /// What is answered to `bytes` until the connection ends. A server that ends it while bytes still come resets it.
    static String answered(WireClient client, String bytes) {
        try {
            client.send(bytes);
            return client.untilClosed();
        } catch (UncheckedIOException reset) {
            return "";
        }
    }
}
