package readis.testing;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import readis.protocol.Reply;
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

    private final ServerGroup group;
    private final TestSettings settings;
    private final CommandLog commands = new CommandLog();
    private final RequestInterceptor interceptor = new RequestInterceptor(commands, session -> server().resume(session));
    private final Faults faults = new Faults(this, interceptor);
    private final TestFolder folder;
    private final EmbeddedServer server;
    private final ServerControl control;
    private final int port;
    private final DirectClient client;
    private final ReplicaSet replicaSet = new ReplicaSet(this);
    private final AtomicBoolean isOpen = new AtomicBoolean(true);

    TestRedis(TestSettings settings, ServerGroup group) throws IOException {
        this.group = group;
        this.settings = settings;
        folder = TestFolder.create();
        try {
            TestClock clock = group.clock();
            server = EmbeddedServer.start(clock.forServers, settings.lines(folder.path()), (session, command, request) -> {
                clock.noteUse();
                return interceptor.check(session, command, request);
            });
        } catch (IOException | RuntimeException failed) {
            Cleanup.after(failed, folder::delete);
            throw failed;
        }
        control = new ServerControl(server);
        client = new DirectClient(server);
        port = settings.usesTls() ? tlsPort() : server.port();
        group.add(port, server);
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
        return settings.value("requirepass");
    }

    /// `redis://127.0.0.1:port`, or `rediss://` with TLS, with the password if there is one.
    public String uri() {
        String user = password().map(secret -> URLEncoder.encode(secret, StandardCharsets.UTF_8).replace("+", "%20"))
                .map(secret -> ":" + secret + "@").orElse("");
        return (settings.usesTls() ? "rediss://" : "redis://") + user + HOST + ":" + port();
    }

    /// A context for clients that trusts this server, its replicas and its sentinels, and presents a client certificate.
    ///
    /// @throws IllegalStateException if the server was started without [TestRedisBuilder#tls]
    public SSLContext sslContext() {
        return certificates().orElseThrow(() -> new IllegalStateException("Start it with TestRedis.builder().tls()"))
                .context();
    }

    /// The same as PEM files; empty without TLS.
    public Optional<TestCertificates> certificates() {
        return settings.usesTls() ? Optional.of(TestCertificates.in(folder.path())) : Optional.empty();
    }

    /// Advances the clock. On return, expired keys and fields are deleted, their events are sent, and blocked clients that
    /// timed out have their replies.
    ///
    /// On a running clock, advancing by exactly a key's TTL expires it and takes [#clock] past its deadline, as a sleep
    /// does. On a [frozen][#freezeTime] one, the key lives through the millisecond of its deadline, as in Redis.
    ///
    /// The replicas of a server and the nodes of a cluster share a clock; the same then holds for all of them.
    ///
    /// @throws IllegalArgumentException when `duration` is negative
    public void advance(Duration duration) {
        group.advance(duration);
    }

    /// Sets the clock, forward or back, with the guarantees of [#advance]. It runs on from there unless it is frozen. When
    /// it goes back, blocked and paused clients keep the time that they had left.
    ///
    /// @throws IllegalArgumentException for a time before 1970
    public void setTime(Instant time) {
        group.setTime(time);
    }

    /// Stops the clock. Keys then expire and blocking commands time out only through [#advance] and [#setTime].
    public void freezeTime() {
        group.clock().freeze();
    }

    /// Lets a frozen clock run on from its current time.
    public void unfreezeTime() {
        group.clock().unfreeze();
    }

    /// The server's clock in UTC, to share with the application under test.
    public Clock clock() {
        return group.clock().forApplications.withZone(ZoneOffset.UTC);
    }

    /// Runs a command without a client, to seed or inspect data: `call("HSET", "user:1", "age", 36)`.
    ///
    /// The command needs no password, bypasses [#faults] and is not listed in [#commands]. A blocking command returns at
    /// once, as inside MULTI. SELECT lasts until [#reset]. On return, connected replicas have the change.
    ///
    /// Until the test chooses a database, the first read from an empty one logs a warning if another holds keys.
    ///
    /// @param words strings, numbers or byte arrays
    /// @return the RESP3 reply as a `String`, `Long`, `Double`, `Boolean`, `List`, `Set`, `Map` or `null`. In a string, a
    ///     byte that is not UTF-8 becomes `U+DC00` plus its value, and is accepted as an argument in that form
    /// @throws IllegalStateException with the text of an error reply, or if a pause or a client's script is in the way
    public Object call(Object... words) {
        return DirectClient.value(reply(words));
    }

    /// Chooses the database of [#call], here and on the replicas. Unlike SELECT, this outlasts [#reset].
    ///
    /// @throws IllegalStateException if the server has no such database
    public void useDatabase(int index) {
        client.useDatabase(index, true);
        replicaSet.openReplicas().forEach(replica -> replica.useDatabase(index));
    }

    /// For integrations with frameworks: like [#useDatabase], but not the test's choice, so [#call] may still warn.
    public void assumeDatabase(int index) {
        client.useDatabase(index, false);
        replicaSet.openReplicas().forEach(replica -> replica.assumeDatabase(index));
    }

    /// For integrations with frameworks: the last argument of [#useDatabase], unless [#assumeDatabase] came after it.
    public OptionalInt chosenDatabase() {
        return client.chosenDatabase();
    }

    /// The servers that began as replicas of this one: see [TestRedisBuilder#replicas].
    public List<TestRedis> replicas() {
        return replicaSet.replicas();
    }

    /// The sentinels that monitor this server: see [TestRedisBuilder#sentinels].
    public List<TestSentinel> sentinels() {
        return replicaSet.sentinels();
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
    /// Delayed and paused commands run first, and a busy script is killed. Connections, settings and users are kept, and a
    /// namespace if it has users.
    ///
    /// @throws IllegalStateException with the cause, if a step fails
    public void reset() {
        group.abortingScripts(new ServerReset(this)::run);
    }

    /// Stops the server with its replicas and sentinels, closes their connections and deletes their files. Does nothing if
    /// it is closed already.
    @Override
    public void close() {
        if (isOpen.getAndSet(false)) {
            Cleanup.all(Stream.of(replicaSet::close, () -> group.remove(port), server::close, folder::delete));
        }
    }

    private int tlsPort() {
        Map<?, ?> found = (Map<?, ?>) DirectClient.value(control.require("CONFIG", "GET", "tls-port"));
        return Integer.parseInt(found.get("tls-port").toString());
    }

    boolean isOpen() {
        return isOpen.get();
    }

    EmbeddedServer server() {
        return server;
    }

    ServerControl control() {
        return control;
    }

    DirectClient client() {
        return client;
    }

    CommandLog commandLog() {
        return commands;
    }

    ServerGroup group() {
        return group;
    }

    ReplicaSet replicaSet() {
        return replicaSet;
    }

    Map<String, String> replication() {
        return control.replication();
    }

    boolean isMaster() {
        return "master".equals(replication().get("role"));
    }

    /// Whether this is a connected replica of the server at `masterPort`.
    boolean follows(int masterPort) {
        Map<String, String> state = replication();
        return "up".equals(state.get("master_link_status")) && String.valueOf(masterPort).equals(state.get("master_port"));
    }

    /// Waits until this replica has caught up with its master.
    void awaitMaster() {
        group.awaitMaster(server);
    }

    /// @param newPort 0 to stop listening
    void listenOn(int newPort) {
        control.require("CONFIG", "SET", settings.portSetting(), String.valueOf(newPort));
    }

    /// The reply for [#call].
    Reply reply(Object... words) {
        Reply reply = client.ask(words);
        group.clock().noteUse();
        // While a script holds this server, it cannot say how far its replicas should be.
        if (!server.isBusy()) {
            group.awaitReplicas();
        }
        return reply;
    }
}
