package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import readis.persistence.Background;
import readis.persistence.CrashPointDisk;
import readis.persistence.LosingDisk;
import readis.persistence.QueuedBackground;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Session;
import readis.replication.Replication;
import readis.seed.Seed;
import readis.server.admin.AdminServices;
import readis.server.client.Clients;
import readis.server.client.TestClient;
import readis.server.client.TestClock;
import readis.server.execution.CommandExecutor;
import readis.server.execution.CommandGate;
import readis.server.execution.CommandOrigin;
import readis.server.execution.FaultInjector;
import readis.server.network.ClientConnections;
import readis.server.network.ClientServices;
import readis.server.network.InMemoryNetwork;
import readis.server.network.SocketClient;
import readis.server.persistence.ServerPersistence;
import readis.server.process.BackgroundWorker;
import readis.server.process.ServerMode;
import readis.server.shutdown.Shutdown;
import readis.server.statistics.Statistics;
import readis.storage.Database;
import readis.storage.Keyspace;
import readis.storage.strings.StringValue;

/// The real [Server] and [ServerLoop] on in-memory ports. Time passes and rounds run only when the test says so.
///
///     SteppedServer server = SteppedServer.on(new LosingDisk(), "appendonly yes");
///     TestClient client = server.connect();      // or dial(), for a client with a socket
///     client.ask("SET k v PX 100");
///     server.runFor(200);
public final class SteppedServer {

    public static final String IP = "127.0.0.1";
    public static final Path RDB = LosingDisk.root().resolve("dump.rdb");
    /// Runs long enough for the server to serve its sockets meanwhile; needs [#addStall].
    public static final String SLOW_SCRIPT = "EVAL redis.call('STALL');for\ti=1,200000\tdo\tend 0";
    /// Like [#SLOW_SCRIPT], with a write before the slow part and one after it.
    public static final String SLOW_WRITES = SLOW_SCRIPT.replace("EVAL ", "EVAL redis.call('APPEND','a','s');")
            .replace(" 0", ";redis.call('APPEND','b','s') 0");
    private static final int MAX_ROUNDS = 20_000;

    public final TestClock time = new TestClock();
    public final InMemoryNetwork network;
    public final InMemoryNetwork.Host host;
    /// The files, and the view of them in which a test injects faults.
    public final LosingDisk machine;
    public final CrashPointDisk disk;
    public final QueuedBackground background = new QueuedBackground();
    /// While it is set, [#round] leaves background work pending.
    public boolean isDiskSlow;

    public final Keyspace keyspace;
    public final ClientServices services;
    public final Clients clients;
    public final Statistics statistics;
    public final ClientConnections connections;
    public final ServerPersistence files;
    public final Replication replication;
    public final Shutdown shutdown;

    final Server server;
    private final List<SocketClient> dialed = new ArrayList<>();
    private Optional<ServerLoop> loop = Optional.empty();

    /// A server that has not started yet, with an empty disk. It already serves the clients of [#connect].
    public SteppedServer() {
        this(new LosingDisk());
    }

    public SteppedServer(LosingDisk machine) {
        this(Optional.empty(), IP, machine);
    }

    /// @param shared the network of several servers; without one, waiting for a socket advances this server's clock
    public SteppedServer(Optional<InMemoryNetwork> shared, String ip, LosingDisk machine) {
        this(shared, ip, machine, Embedding.NONE);
    }

    /// A server whose gates a test has rewritten.
    public SteppedServer(UnaryOperator<List<CommandGate>> editGates) {
        this(Optional.empty(), IP, new LosingDisk(), new Embedding(Optional.empty(), false, editGates));
    }

    private SteppedServer(Optional<InMemoryNetwork> shared, String ip, LosingDisk machine, Embedding embedding) {
        this.machine = machine;
        disk = new CrashPointDisk(machine);
        network = shared.orElseGet(() -> new InMemoryNetwork(this::passMillisecond));
        host = network.host(ip);
        server = new Server(new Environment(time, new SplittableRandom(Seed.random().nextLong() + ip.hashCode()), host, disk,
                new Worker(), new InMemoryServer.FixedMetrics()), ServerMode.STANDALONE, embedding);
        keyspace = server.keyspace();
        services = server.clientServices();
        clients = services.clients();
        statistics = services.statistics();
        connections = server.connections();
        files = server.files();
        replication = server.replication().module();
        shutdown = server.shutdown();
        configure("dir " + LosingDisk.root(), "repl-diskless-sync-delay 0");
    }

    /// A server that has started with an empty disk.
    public static SteppedServer started() {
        return on(new LosingDisk());
    }

    /// A server that has started from the files of `machine`.
    public static SteppedServer on(LosingDisk machine, String... settings) {
        SteppedServer server = new SteppedServer(machine);
        server.configure(settings);
        server.start();
        return server;
    }

    /// Listens, and runs the first round, which loads small files completely.
    public void start() {
        loop().start();
        round();
    }

    /// The first call opens the listening sockets.
    public ServerLoop loop() {
        if (loop.isEmpty()) {
            unchecked(() -> loop = Optional.of(new ServerLoop(server)));
        }
        return loop.orElseThrow();
    }

    /// Adds a command that is made for the test.
    public void add(Command command) {
        server.table().add("test", List.of(command), UnaryOperator.identity());
        server.security().commandsChanged();
    }

    /// Adds the command STALL, which takes six seconds: more than `busy-reply-threshold`.
    public void addStall() {
        addStall(() -> { });
    }

    public void addStall(Runnable meanwhile) {
        add(Command.named("stall").runs((_, _) -> {
            meanwhile.run();
            time.advance(Duration.ofSeconds(6));
            return Reply.OK;
        }));
    }

    public CommandTable table() {
        return server.table();
    }

    public CommandExecutor executor() {
        return server.executor();
    }

    public FaultInjector faults() {
        return server.faults();
    }

    public AdminServices adminServices() {
        return new AdminServices(services, server.security(), server.table(), keyspace, server.adminQueue());
    }

    /// Changes a setting, even one that CONFIG SET may not change.
    public void set(String name, String value) {
        server.directives().stream().filter(setting -> setting.name().equals(name)).findFirst().orElseThrow().set(value);
        server.executor().chooseGates();
    }

    /// Applies settings such as `appendfsync always`.
    public void configure(String... lines) {
        for (String line : lines) {
            String[] parts = line.split(" ", 2);
            set(parts[0], parts.length == 1 ? "" : parts[1]);
        }
    }

    /// The value of an INFO field. Asking does not count as a command or a client.
    public String info(String field) {
        Reply.Verbatim page = (Reply.Verbatim) new ServerInspector(server).report("INFO", "everything");
        return page.text().toString().lines().filter(line -> line.startsWith(field + ":")).findFirst().orElseThrow()
                .substring(field.length() + 1);
    }

    /// All keys as `database:key`, including expired ones. A value that is not a string is shown as its type.
    public Map<String, String> data() {
        Map<String, String> data = new TreeMap<>();
        for (Database database : keyspace.databases()) {
            long cursor = 0;
            do {
                cursor = database.contents().scan(cursor, (key, value) -> data.put(database.index() + ":" + key,
                        value instanceof StringValue string ? string.bytes().toString() : value.type()));
            } while (cursor != 0);
        }
        return data;
    }

    /// Connects a local client that has no socket.
    public TestClient connect() {
        return new TestClient(services, "127.0.0.1:" + (50_000 + clients.count()), "127.0.0.1:6379");
    }

    /// Connects through a socket, from a loopback address that no other client has, so that it has links of its own.
    public SocketClient dial() {
        return dial("127.0.1." + dialed.size());
    }

    public SocketClient dial(String from) {
        SocketClient client = new SocketClient(this, from);
        dialed.add(client);
        settle();
        return client;
    }

    /// Sends the requests of a new client, each in a round of its own, and returns the last reply.
    public String run(String... lines) {
        TestClient client = connect();
        String reply = "";
        for (String line : lines) {
            reply = client.ask(line);
            round();
        }
        client.close();
        return reply;
    }

    /// Runs a command through the gates of `origin`.
    public Reply run(CommandOrigin origin, Session session, Request request) {
        return server.executor().execute(origin, session, server.table().find(request).orElseThrow(), request);
    }

    /// Loads a library with one function, both called `name`.
    public void loadFunction(String name) {
        String source = "#!lua name=%s\nredis.register_function('%s', function() return 1 end)".formatted(name, name);
        assertThat(connect().send(Request.of("FUNCTION", "LOAD", source))).isEqualTo(Reply.bulk(name));
    }

    /// Makes every disk call fail from now on.
    public void fillDisk() {
        disk.inject(new CrashPointDisk.Fault(0, Integer.MAX_VALUE));
    }

    /// Lets `millis` ms pass, and resumes the clients whose pause or timeout has ended, without a round.
    public void advance(long millis) {
        time.advance(Duration.ofMillis(millis));
        services.clock().refresh();
        server.housekeeping().resumeClients();
    }

    /// Runs the periodic work once, without a round.
    public void tick() {
        server.tick();
    }

    /// One round of the event loop, including the periodic work if it is due.
    public void round() {
        unchecked(() -> loop().round(0));
    }

    /// Runs a round every 100 ms, for `millis` ms.
    public void runFor(long millis) {
        for (long passed = 0; passed < millis; passed += 100) {
            advance(100);
            round();
        }
    }

    /// Runs rounds, and lets the socket clients read and write, until nothing is left to do without time passing.
    public void settle() {
        for (int rounds = 0; rounds < MAX_ROUNDS; rounds++) {
            round();
            if (!transfer() && !connections.hasWork() && !host.hasEvents()) {
                return;
            }
        }
        throw new AssertionError("the event loop spins");
    }

    /// Lets `millis` ms pass, then settles.
    public void settleAfter(long millis) {
        advance(millis);
        settle();
    }

    /// Serves the sockets from inside a running command, as a slow script does.
    public void serveNested() {
        server.eventLoop().serveNested();
    }

    /// How long the loop may sleep before a blocked client times out, at most `limit` ms.
    public long untilNextTimeout(long limit) {
        return server.housekeeping().untilNextTimeout(limit);
    }

    /// Ends a client's wait, as a subsystem does that has its reply.
    public void unblock(Session session, Reply reply) {
        server.cluster().unblock(session, reply);
    }

    private boolean transfer() {
        return dialed.stream().mapToLong(SocketClient::transfer).sum() > 0;
    }

    private void passMillisecond() {
        time.advance(Duration.ofMillis(1));
        transfer();
    }

    private static void unchecked(Background.Work work) {
        Background.failureOf(work).ifPresent(failure -> {
            throw new UncheckedIOException(failure);
        });
    }

    private final class Worker implements BackgroundWorker {

        @Override
        public void start(Runnable wakeLoop) {
            // The test runs the rounds.
        }

        @Override
        public void run(Work work, Consumer<Optional<IOException>> done) {
            background.run(work, done);
        }

        @Override
        public void deliver() {
            if (!isDiskSlow) {
                background.runAll();
            }
        }

        @Override
        public void close() {
            background.runAll();
        }
    }
}
