package readis.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import readis.observability.LatencyMonitor;
import readis.persistence.LosingDisk;
import readis.protocol.Bytes;
import readis.protocol.Decoded;
import readis.protocol.InlineWords;
import readis.protocol.Reply;
import readis.protocol.ReplyDecoder;
import readis.protocol.command.Subsystem;
import readis.server.config.ConfigurationLine;
import readis.server.heap.HeapGuard.Expendable;
import readis.server.info.ProcessMetrics;
import readis.server.network.InMemoryNetwork;
import readis.server.network.InMemorySocket;
import readis.server.network.Transport;
import readis.server.network.TransportSocket;
import readis.server.network.TransportSocket.Interest;
import readis.server.process.ServerMode;
import readis.server.process.TimeSource;

/// One of the [InMemoryServers]: the production [Server] and [ServerLoop] on ports that touch nothing outside the heap.
public final class InMemoryServer {

    /// The file that CONFIG REWRITE and a sentinel write.
    public static final Path CONFIGURATION = LosingDisk.root().resolve("redis.conf");

    private static final long REPLY_TIMEOUT_MS = 60_000;

    private final InMemoryServers world;
    private final InMemoryNetwork.Host host;
    private final LosingDisk disk;
    private final String ip;
    private final Machine machine;
    private final Server server;
    private final ServerInspector inspector;
    private final SeededWorker worker;
    private final ServerLoop loop;
    private final Transport clientHost;
    private final InetSocketAddress address;
    private final FixedMetrics metrics = new FixedMetrics();
    private TransportSocket client;
    private long wakeAt;
    private boolean isInRound;
    private boolean isDown;
    private boolean isPaused;

    InMemoryServer(InMemoryServers world, RandomGenerator random, ServerMode mode, String ip, LosingDisk disk,
            List<String> settings, Machine machine) {
        this.machine = machine;
        this.ip = ip;
        this.disk = disk;
        this.world = world;
        host = world.network().host(ip);
        worker = new SeededWorker(random, world, machine);
        server = world.construct(
                new Environment(new SkewedClock(world, machine), random, host, machine.mount(disk), worker, metrics), mode);
        inspector = new ServerInspector(server);
        machine.starting(this);
        Stream<String> defaults = Stream.of("dir " + LosingDisk.root(), "bind *", "protected-mode no",
                "enable-debug-command yes", "repl-diskless-sync-delay 0");
        Stream<String> lines = !disk.exists(CONFIGURATION) ? settings.stream() : disk.contents().get(CONFIGURATION)
                .toLatin1().lines().filter(line -> !line.isBlank() && !line.startsWith("#"));
        server.configuration().load(Stream.concat(defaults, lines).map(InMemoryServer::line).toList());
        server.configuration().readFrom(server.environment().disk(), CONFIGURATION);
        server.security().start();
        try {
            loop = new ServerLoop(server);
            loop.start();
            clientHost = world.network().host("192.0.2.200");
            address = new InetSocketAddress(clientHost.resolve(ip), loop.port());
            client = clientHost.connect(address, Optional.empty());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static ConfigurationLine line(String text) {
        List<String> words = InlineWords.split(Bytes.of(text)).orElseThrow().stream().map(Bytes::toLatin1).toList();
        return new ConfigurationLine("the simulation", text, words.getFirst(), words.subList(1, words.size()));
    }

    /// Runs a round if a real server would wake up now. A server that blocks in MIGRATE is skipped while the others run.
    void step() {
        if (!isDown && !isPaused && !isInRound && (world.millis() >= wakeAt || worker.isDue() || host.hasEvents())) {
            machine.schedule(this::round);
        }
    }

    private void round() {
        isInRound = true;
        try {
            loop.round(0);
            wakeAt = world.millis() + loop.idleMillis();
            if (!loop.isRunning()) {
                isDown = true;
                loop.end();
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        isInRound = false;
    }

    /// Sends a short inline command on this server's one client connection, reconnecting if the server has closed it.
    public void send(String line) {
        try {
            if (client.read(ByteBuffer.allocate(0)) < 0) {
                client = clientHost.connect(address, Optional.empty());
            }
            ByteBuffer bytes = StandardCharsets.UTF_8.encode(line + "\r\n");
            client.write(bytes);
            if (bytes.hasRemaining()) {
                throw new AssertionError("The command does not fit into the socket's buffer");
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /// Sends a command and runs all servers until its reply has arrived.
    public Reply call(String line) {
        send(line);
        ReplyDecoder decoder = new ReplyDecoder();
        ByteBuffer input = ByteBuffer.allocate(1024);
        try {
            while (client.await(Interest.READ, REPLY_TIMEOUT_MS) && client.read(input.clear()) > 0) {
                if (decoder.decode(input.flip()) instanceof Decoded.Complete<Reply>(Reply reply)) {
                    return reply;
                }
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        throw new AssertionError("No reply to " + line
                + ". If the command threw, -Dorg.slf4j.simpleLogger.defaultLogLevel=warn shows the exception.");
    }

    /// Calls a command that returns a bulk string.
    public String text(String line) {
        return ((Reply.Bulk) call(line)).value().toLatin1();
    }

    /// Like `kill -9`.
    public void kill() {
        isDown = true;
        host.close();
    }

    /// Like SIGSTOP and SIGCONT.
    public void pause(boolean paused) {
        isPaused = paused;
    }

    /// What the server would give up now if its heap were full.
    List<Expendable> heldExpendables() {
        return metrics.expendables.stream().filter(expendable -> expendable.isHeld().getAsBoolean()).toList();
    }

    public boolean isDown() {
        return isDown;
    }

    /// Whether the running code would be on the background thread in production.
    public boolean isInBackground() {
        return worker.isWorking();
    }

    public ServerInspector inspector() {
        return inspector;
    }

    Server server() {
        return server;
    }

    ServerLoop loop() {
        return loop;
    }

    String ip() {
        return ip;
    }

    public LosingDisk disk() {
        return disk;
    }

    public List<InMemorySocket> openSockets() {
        return host.openSockets();
    }

    private record SkewedClock(TimeSource world, Machine machine) implements TimeSource {

        @Override
        public Instant instant() {
            return Instant.ofEpochMilli(world.millis() + machine.clockSkew());
        }

        @Override
        public long nanoTime() {
            return world.nanoTime() + machine.extraNanos();
        }

        @Override
        public void sleep(long nanos) {
            world.sleep(nanos);
        }
    }

    static class FixedMetrics implements ProcessMetrics {

        private List<Expendable> expendables = List.of();

        @Override
        public long pid() {
            return 1;
        }

        @Override
        public Platform platform() {
            return new Platform("simulated", "25", "simulated", "readis");
        }

        @Override
        public long heapLimit() {
            return 1L << 30;
        }

        @Override
        public OptionalLong systemMemory() {
            return OptionalLong.empty();
        }

        @Override
        public Memory memory() {
            return new Memory(0, 0, 0, 0);
        }

        @Override
        public String pools() {
            return "";
        }

        @Override
        public void collect() {
            // The heap belongs to the simulation.
        }

        @Override
        public List<Subsystem> monitors(LatencyMonitor latency, LongSupplier usedMemory, List<Expendable> expendables) {
            this.expendables = expendables;
            return List.of();
        }
    }
}
