package readis.testing;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Gate;
import readis.protocol.command.Session;
import readis.server.EmbeddedServer;

/// A Redis server for a test, in the process of the test, on a port of its own:
///
/// ```java
/// try (TestRedis redis = TestRedis.start()) {
///     Jedis jedis = new Jedis(redis.host(), redis.port());
///     jedis.set("session", "ann", SetParams.setParams().ex(3600));
///     redis.advance(Duration.ofHours(2));
///     assertThat(jedis.exists("session")).isFalse();
/// }
/// ```
///
/// Its clock follows the system clock, and [#advance] moves it forward, so tests need not sleep. Its files are in a
/// temporary folder, and it changes no process-wide state.
///
/// All methods may be called from any thread.
public final class TestRedis implements AutoCloseable {

    static final String HOST = "127.0.0.1";

    /// A client's last request. A postponed request is retried as the same instance.
    private static final Session.Attachment<LastRequest> LAST = new Session.Attachment<>(LastRequest::new);

    private static final class LastRequest {
        private Optional<Request> request = Optional.empty();

        /// Whether `next` is new rather than a retry. Compares by identity.
        @SuppressWarnings("ReferenceEquality")
        private boolean isFollowedBy(Request next) {
            boolean isNew = request.filter(last -> last == next).isEmpty();
            request = Optional.of(next);
            return isNew;
        }
    }

    private final ServerGroup group;
    private final Optional<String> password;
    private final CommandLog commands = new CommandLog();
    private final Faults faults = new Faults(() -> replicas().stream().map(replica -> replica.server).toList());
    private final TestFolder folder;
    private final EmbeddedServer server;
    private final int port;
    private final List<TestRedis> replicas = new CopyOnWriteArrayList<>();

    TestRedis(TestSettings settings, ServerGroup group) throws IOException {
        this.group = group;
        password = settings.value("requirepass");
        folder = TestFolder.create();
        try {
            server = EmbeddedServer.start(group.clock(), settings.lines(folder.path()), this::check);
        } catch (IOException | RuntimeException failed) {
            folder.delete();
            throw failed;
        }
        port = server.port();
        faults.of(server);
        group.add(server);
    }

    /// Starts a replica of this server and waits until it has the data.
    void addReplica(TestSettings settings) throws IOException {
        TestRedis replica = new TestRedis(settings.with("replicaof", List.of(HOST, String.valueOf(port))), group);
        replicas.add(replica);
        ServerGroup.await("a replica has no link to its master",
                () -> "up".equals(replica.replication().get("master_link_status")));
    }

    Map<String, String> replication() {
        return ServerGroup.replication(server);
    }

    /// Waits until this replica has caught up with its master.
    void awaitMaster() {
        group.awaitMaster(server);
    }

    void ask(String... words) {
        if (server.ask(words) instanceof Reply.Error error) {
            throw new IllegalStateException(String.join(" ", words) + ": " + error.text());
        }
    }

    /// Starts a server with Redis's defaults, except that automatic saving is off.
    public static TestRedis start() {
        return builder().start();
    }

    /// For a server with other settings.
    public static TestRedisBuilder builder() {
        return new TestRedisBuilder();
    }

    /// The loopback address on which it listens.
    public String host() {
        return HOST;
    }

    /// The port on which it listens.
    public int port() {
        return port;
    }

    /// The password that clients need, if `requirepass` names one.
    public Optional<String> password() {
        return password;
    }

    /// `redis://127.0.0.1:port`, with the password if there is one: every client and every framework takes it.
    public String uri() {
        String user = password.map(secret -> URLEncoder.encode(secret, StandardCharsets.UTF_8).replace("+", "%20"))
                .map(secret -> ":" + secret + "@").orElse("");
        return "redis://" + user + HOST + ":" + port();
    }

    /// Advances the clock. On return, expired keys and fields are deleted, their events are sent, and blocked clients that
    /// timed out have their replies.
    ///
    /// The replicas of a server and the nodes of a cluster share a clock; the same then holds for all of them.
    ///
    /// @throws IllegalArgumentException when `duration` is negative
    public void advance(Duration duration) {
        group.advance(duration);
    }

    /// The servers that began as replicas of this one: see [TestRedisBuilder#replicas].
    public List<TestRedis> replicas() {
        return List.copyOf(replicas);
    }

    /// The last 10,000 client commands at most, in redis-cli syntax: `SET session ann EX 3600`. Connection setup commands
    /// such as HELLO and CLIENT are omitted.
    public List<String> commands() {
        return commands.lines();
    }

    /// Fault injection for this server.
    public Faults faults() {
        return faults;
    }

    /// Prepares for the next test: clears keys, functions, faults and [#commands], and returns to the system time.
    /// Connections and settings are kept.
    public void reset() {
        replicas.forEach(replica -> replica.faults.end());
        faults.end();
        group.clock().reset();
        server.ask("FLUSHALL", "SYNC");
        server.ask("FUNCTION", "FLUSH", "SYNC");
        replicas.forEach(TestRedis::awaitMaster);
        replicas.forEach(replica -> replica.commands.clear());
        commands.clear();
    }

    private Gate.Verdict check(Session session, Command command, Request request) {
        boolean isNew = session.attached(LAST).isFollowedBy(request);
        if (isNew) {
            commands.add(command, request);
        }
        return faults.check(session, command, isNew);
    }

    /// Stops the server and its replicas, closes their connections and deletes their files.
    @Override
    public void close() {
        replicas.forEach(TestRedis::close);
        group.remove(server);
        server.close();
        folder.delete();
    }
}
