package readis.testing;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import readis.protocol.Reply;
import readis.server.EmbeddedServer;

/// Servers that share a clock: a master and its replicas, the nodes of a cluster, or a single server.
final class ServerGroup {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final long PAUSE_NS = 1_000_000;

    private final TestClock clock = new TestClock();
    private final Map<Integer, EmbeddedServer> byPort = new ConcurrentHashMap<>();
    private final Collection<EmbeddedServer> servers = byPort.values();

    TestClock clock() {
        return clock;
    }

    void add(int port, EmbeddedServer server) {
        byPort.put(port, server);
    }

    void remove(int port) {
        byPort.remove(port);
    }

    /// Advances the clock, and waits until all servers have done the work that is due.
    void advance(Duration duration) {
        jump(() -> clock.advance(duration));
    }

    void setTime(Instant time) {
        jump(() -> clock.set(time));
    }

    private synchronized void jump(Runnable change) {
        try {
            servers.forEach(EmbeddedServer::expectJump);
            change.run();
            clock.overshoot();
        } finally {
            servers.forEach(EmbeddedServer::catchUp);
        }
        awaitReplicas();
    }

    /// Waits until every connected replica has caught up with its master.
    void awaitReplicas() {
        if (servers.size() > 1) {
            servers.forEach(this::awaitMaster);
        }
    }

    /// A replica deletes expired keys only on its master's DEL. A disconnected replica has nothing to wait for.
    void awaitMaster(EmbeddedServer server) {
        await("a replica has not got what its master has", () -> {
            Map<String, String> state = replication(server);
            return !"up".equals(state.get("master_link_status")) || offset(state) >= offsetOfMaster(state);
        });
    }

    /// Returns when `condition` holds.
    ///
    /// @throws IllegalStateException with `failure` on timeout
    static void await(String failure, BooleanSupplier condition) {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                throw new IllegalStateException(failure + " after " + TIMEOUT.toSeconds() + " s");
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    private long offsetOfMaster(Map<String, String> replica) {
        return Optional.ofNullable(byPort.get(Integer.valueOf(replica.get("master_port"))))
                .map(master -> offset(replication(master))).orElse(0L);
    }

    private static long offset(Map<String, String> state) {
        return Long.parseLong(state.get("master_repl_offset"));
    }

    /// The fields of INFO replication on `server`, by name.
    static Map<String, String> replication(EmbeddedServer server) {
        String page = ((Reply.Verbatim) server.ask("INFO", "replication")).text().toString();
        return page.lines().filter(line -> line.contains(":"))
                .map(line -> line.split(":", 2)).collect(Collectors.toMap(field -> field[0], field -> field[1]));
    }
}
