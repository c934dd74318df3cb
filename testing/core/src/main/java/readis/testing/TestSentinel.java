package readis.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import readis.protocol.command.Gate;
import readis.server.EmbeddedServer;

/// A sentinel that monitors a [TestRedis]; see [TestRedisBuilder#sentinels]. It needs no password.
///
/// It runs on the system clock and does not time the master out: a failover happens only through [Faults#failOver].
public final class TestSentinel implements AutoCloseable {

    private static final String ONE_DAY = String.valueOf(Duration.ofDays(1).toMillis());

    private final String masterName;
    private final TestFolder folder;
    private final EmbeddedServer server;
    private final int port;
    private final AtomicBoolean isOpen = new AtomicBoolean(true);

    TestSentinel(String masterName, int masterPort, int quorum, TestSettings ofMaster) throws IOException {
        this.masterName = masterName;
        folder = TestFolder.create();
        try {
            server = EmbeddedServer.startSentinel(InstantSource.system(),
                    settings(masterPort, quorum, ofMaster).lines(folder.path()), (_, _, _) -> Gate.Verdict.PASS,
                    Files.createFile(folder.path().resolve("sentinel.conf")));
        } catch (IOException | RuntimeException failed) {
            Cleanup.after(failed, folder::delete);
            throw failed;
        }
        port = server.port();
        // Short periods in ms make discovery and failovers fast. A breakpoint in the test must not cause TILT mode.
        call("SENTINEL", "DEBUG", "info-period", 100, "ping-period", 100, "publish-period", 50, "tilt-trigger", ONE_DAY);
    }

    private TestSettings settings(int masterPort, int quorum, TestSettings ofMaster) {
        TestSettings settings = new TestSettings(List.of(), ofMaster.usesTls())
                .with("sentinel", List.of("monitor", masterName, host(), String.valueOf(masterPort), String.valueOf(quorum)))
                .with("sentinel", List.of("down-after-milliseconds", masterName, ONE_DAY))
                .with("sentinel", List.of("failover-timeout", masterName, "5000"));
        return ofMaster.value("requirepass")
                .map(password -> settings.with("sentinel", List.of("auth-pass", masterName, password))).orElse(settings);
    }

    /// Restores the default period of hello messages. With a short one, a sentinel could undo a promotion before it has
    /// received the new configuration.
    void endDiscovery() {
        call("SENTINEL", "DEBUG", "publish-period", 2000);
    }

    /// The loopback address on which it listens.
    public String host() {
        return TestRedis.HOST;
    }

    /// The port on which it listens.
    public int port() {
        return port;
    }

    /// The name under which clients ask for the master.
    public String masterName() {
        return masterName;
    }

    /// See [TestRedis#call].
    public Object call(Object... words) {
        return new DirectClient(server).call(words);
    }

    boolean knows(int replicas, int peers) {
        return Integer.parseInt(field("num-slaves")) == replicas && Integer.parseInt(field("num-other-sentinels")) == peers;
    }

    int masterPort() {
        return Integer.parseInt(field("port"));
    }

    boolean isFailingOver() {
        return field("flags").contains("failover_in_progress");
    }

    private String field(String name) {
        return ((Map<?, ?>) call("SENTINEL", "MASTER", masterName)).get(name).toString();
    }

    /// The sentinel may refuse for now, so the caller asks until the master has changed.
    void requestFailover() {
        new ServerControl(server).tolerate("(NOGOODSLAVE|INPROG) .*", "SENTINEL", "FAILOVER", masterName);
    }

    boolean isOpen() {
        return isOpen.get();
    }

    /// Stops this sentinel. Does nothing if it is closed already.
    @Override
    public void close() {
        if (isOpen.getAndSet(false)) {
            Cleanup.all(Stream.of(server::close, folder::delete));
        }
    }
}
