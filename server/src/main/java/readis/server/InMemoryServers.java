package readis.server;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import readis.persistence.LosingDisk;
import readis.server.network.InMemoryNetwork;
import readis.server.process.ServerMode;
import readis.server.process.TimeSource;

/// Complete servers that share the caller's thread, a virtual clock and a network in memory. The seed decides their IDs,
/// the order in which they run and when their background work completes.
///
/// A script with deeply nested tables needs the stack of a real server's command thread, so run the caller with `-Xss16m`.
public final class InMemoryServers implements TimeSource {

    private static final Instant START = Instant.parse("2025-01-01T00:00:00Z");
    private static final long STEP_NANOS = Duration.ofMillis(1).toNanos();
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final BiFunction<Environment, ServerMode, Server> kind;
    private final SplittableRandom random;
    private final InMemoryNetwork network = new InMemoryNetwork(this::step);
    private final List<InMemoryServer> servers = new ArrayList<>();
    private Runnable beforeStep = () -> { };
    private long nanos;
    private String running = "";

    public InMemoryServers(long seed) {
        this(seed, Server::new);
    }

    /// @param kind constructs each server
    InMemoryServers(long seed, BiFunction<Environment, ServerMode, Server> kind) {
        this.kind = kind;
        random = new SplittableRandom(seed);
    }

    /// Starts a server on port 6379 of `ip`, with these lines of a `redis.conf`.
    public InMemoryServer start(String ip, String... settings) {
        return start(ServerMode.STANDALONE, ip, settings);
    }

    public InMemoryServer start(ServerMode mode, String ip, String... settings) {
        return start(mode, ip, new LosingDisk(), List.of(settings));
    }

    /// Starts a server on a used disk. A configuration file on it takes the place of `settings`.
    public InMemoryServer start(ServerMode mode, String ip, LosingDisk disk, List<String> settings) {
        return start(mode, ip, disk, settings, Machine.RELIABLE);
    }

    public InMemoryServer start(ServerMode mode, String ip, LosingDisk disk, List<String> settings, Machine machine) {
        running = ip;
        servers.removeIf(InMemoryServer::isDown);
        InMemoryServer server = new InMemoryServer(this, random.split(), mode, ip, disk, settings, machine);
        servers.add(server);
        return server;
    }

    Server construct(Environment environment, ServerMode mode) {
        return kind.apply(environment, mode);
    }

    public InMemoryNetwork network() {
        return network;
    }

    /// Runs the servers until `condition` holds; fails after two virtual minutes.
    public void runUntil(BooleanSupplier condition) {
        long deadline = nanos + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            if (nanos > deadline) {
                throw new AssertionError("The condition did not hold within " + TIMEOUT);
            }
            runFor(Duration.ofMillis(50));
        }
    }

    public void runFor(Duration duration) {
        sleep(duration.toNanos());
    }

    /// Runs `action` before each millisecond, even while a server blocks.
    public void beforeStep(Runnable action) {
        beforeStep = action;
    }

    private void step() {
        beforeStep.run();
        nanos += STEP_NANOS;
        List<InMemoryServer> order = new ArrayList<>(servers);
        Collections.shuffle(order, random);
        network.tick();
        String blocked = running;
        for (InMemoryServer server : order) {
            running = server.ip();
            server.step();
        }
        running = blocked;
    }

    /// The address of the server whose code is running.
    public String running() {
        return running;
    }

    @Override
    public Instant instant() {
        return START.plusNanos(nanos);
    }

    @Override
    public long millis() {
        return START.toEpochMilli() + nanos / STEP_NANOS;
    }

    @Override
    public long nanoTime() {
        return nanos;
    }

    @Override
    public void sleep(long duration) {
        long end = nanos + duration;
        while (nanos < end) {
            step();
        }
    }
}
