package readis.testing;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import readis.server.EmbeddedServer;
import readis.server.client.Client;
import readis.server.client.ClientType;

/// Servers that share a clock: a master and its replicas, the nodes of a cluster, or a single server.
final class ServerGroup {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final long PAUSE_NS = 1_000_000;

    private final TestClock clock = new TestClock(Instant::now);
    private final Map<Integer, EmbeddedServer> byPort = new ConcurrentHashMap<>();
    /// In the order of their start, so a master precedes its replicas.
    private final List<EmbeddedServer> servers = new CopyOnWriteArrayList<>();

    TestClock clock() {
        return clock;
    }

    void add(int port, EmbeddedServer server) {
        byPort.put(port, server);
        servers.add(server);
    }

    void remove(int port) {
        servers.remove(byPort.remove(port));
    }

    /// Advances the clock, and waits until all servers have done the work that is due.
    synchronized void advance(Duration duration) {
        clock.checkAdvance(duration);
        jump(() -> clock.advance(duration));
    }

    synchronized void setTime(Instant time) {
        TestClock.checkRange(time);
        jump(() -> clock.set(time));
    }

    /// Returns to the system time.
    synchronized void resetClock() {
        if (!clock.isSystemTime()) {
            moveClock(servers.stream().filter(EmbeddedServer::isRunning).toList(), clock::reset);
        }
    }

    private void jump(Supplier<Duration> move) {
        List<EmbeddedServer> expecting = new ArrayList<>();
        try {
            for (EmbeddedServer server : servers) {
                server.expectJump();
                expecting.add(server);
            }
            moveClock(expecting, move);
            clock.overshoot();
        } finally {
            Cleanup.all(expecting.stream().map(server -> server::catchUp));
        }
        awaitReplicas();
    }

    /// Runs `move` between two commands of the first server. The others adjust their timeouts just afterwards: stopping
    /// them all at once would deadlock with MIGRATE, in which one server waits for another.
    private static void moveClock(List<EmbeddedServer> running, Supplier<Duration> move) {
        Duration distance = running.isEmpty() ? move.get() : running.getFirst().moveClock(move);
        Cleanup.all(running.stream().skip(1).map(server -> () -> server.moveClock(() -> distance)));
    }

    /// Runs `work`, and kills the busy scripts that delay it on any server.
    void abortingScripts(Runnable work) {
        Runnable nested = work;
        for (EmbeddedServer server : servers) {
            Runnable inner = nested;
            nested = () -> server.abortingScripts(inner);
        }
        nested.run();
    }

    /// Waits until every connected replica has the writes that its master had before this call.
    void awaitReplicas() {
        if (servers.size() > 1) {
            servers.forEach(this::awaitMaster);
        }
    }

    /// A replica deletes expired keys only on its master's DEL. A disconnected replica has nothing to wait for.
    void awaitMaster(EmbeddedServer server) {
        // A fixed target, because a replica may never catch up with a master whose clients keep writing.
        long target = offsetOfMaster(new ServerControl(server).replication());
        await(() -> whyBehind(server), () -> hasCaughtUp(server, target), Boolean::booleanValue);
    }

    private boolean hasCaughtUp(EmbeddedServer server, long target) {
        Map<String, String> state = new ServerControl(server).replication();
        // After a failover or a lost link, the target may be out of reach.
        if (offset(state) >= target || offset(state) >= offsetOfMaster(state)) {
            return true;
        }
        if (server.remainingPause().compareTo(TIMEOUT) > 0 && postponesMaster(server)) {
            throw new IllegalStateException(whyBehind(server));
        }
        return false;
    }

    private static String whyBehind(EmbeddedServer replica) {
        return postponesMaster(replica)
                ? "CLIENT PAUSE keeps the replica on port %s from catching up with its master".formatted(replica.port())
                : "a replica has not caught up with its master";
    }

    private static boolean postponesMaster(EmbeddedServer replica) {
        return replica.inspect(server -> server.clientServices().clients().all().stream().map(Client::state)
                .anyMatch(client -> client.role() == ClientType.MASTER && client.isPostponed()));
    }

    /// Returns when `condition` holds.
    ///
    /// @throws IllegalStateException with `failure` on timeout
    static void await(String failure, BooleanSupplier condition) {
        await(() -> failure, condition::getAsBoolean, Boolean::booleanValue);
    }

    /// Repeats `attempt` until its result `isWanted`, and returns that result.
    static <T> T await(Supplier<String> failure, Supplier<T> attempt, Predicate<T> isWanted) {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        T result = attempt.get();
        while (!isWanted.test(result)) {
            if (System.nanoTime() - end > 0) {
                throw new IllegalStateException(failure.get() + " after " + TIMEOUT.toSeconds() + " s");
            }
            LockSupport.parkNanos(PAUSE_NS);
            result = attempt.get();
        }
        return result;
    }

    /// Returns 0 unless `replica` is connected to a master in this group.
    private long offsetOfMaster(Map<String, String> replica) {
        if (!"up".equals(replica.get("master_link_status"))) {
            return 0;
        }
        return Optional.ofNullable(byPort.get(Integer.valueOf(replica.get("master_port"))))
                .map(master -> offset(new ServerControl(master).replication())).orElse(0L);
    }

    private static long offset(Map<String, String> state) {
        return Long.parseLong(state.get("master_repl_offset"));
    }
}
