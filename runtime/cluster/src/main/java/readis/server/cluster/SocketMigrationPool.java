package readis.server.cluster;

import java.io.IOException;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import readis.cluster.MigrationPool;
import readis.server.network.PeerNetwork;

/// Caches MIGRATE's connections for a few seconds (Redis: `migrateGetSocket`). Owned by the command thread.
final class SocketMigrationPool implements MigrationPool {

    private static final int MAX_CONNECTIONS = 64;
    private static final long KEPT_MS = 10_000;

    private record Kept(MigrationConnection connection, long lastUse) {
    }

    private final PeerNetwork network;
    private final InstantSource clock;
    private final SequencedMap<String, Kept> connections = new LinkedHashMap<>();

    SocketMigrationPool(PeerNetwork network, InstantSource clock) {
        this.network = network;
        this.clock = clock;
    }

    @Override
    public Connection connection(String host, int port, int timeout) throws IOException {
        String name = host + ":" + port;
        Kept kept = connections.remove(name);
        if (kept == null && connections.size() == MAX_CONNECTIONS) {
            connections.pollFirstEntry().getValue().connection().close();
        }
        MigrationConnection connection = kept == null || kept.connection().isClosed()
                ? new MigrationConnection(network.connectBlocking(host, port), timeout) : kept.connection().within(timeout);
        connections.put(name, new Kept(connection, clock.millis()));
        return connection;
    }

    @Override
    public void closeIdle() {
        connections.values().removeIf(kept -> {
            boolean isIdle = kept.connection().isClosed() || clock.millis() - kept.lastUse() > KEPT_MS;
            if (isIdle) {
                kept.connection().close();
            }
            return isIdle;
        });
    }

    void closeAll() {
        connections.values().forEach(kept -> kept.connection().close());
        connections.clear();
    }

    @Override
    public int count() {
        return connections.size();
    }
}
