package readis.server.cluster;

import java.io.IOException;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import readis.cluster.Courier;
import readis.server.network.PeerNetwork;

/// Caches MIGRATE's connections for a few seconds (Redis: `migrateGetSocket`). Owned by the command thread.
final class MigrationLines implements Courier {

    private static final int MOST = 64;
    private static final long KEPT_MS = 10_000;

    private record Kept(MigrationLine line, long lastUse) {
    }

    private final PeerNetwork network;
    private final InstantSource clock;
    private final SequencedMap<String, Kept> lines = new LinkedHashMap<>();

    MigrationLines(PeerNetwork network, InstantSource clock) {
        this.network = network;
        this.clock = clock;
    }

    @Override
    public Line line(String host, int port, int timeout) throws IOException {
        String name = host + ":" + port;
        Kept kept = lines.remove(name);
        if (kept == null && lines.size() == MOST) {
            lines.pollFirstEntry().getValue().line().close();
        }
        MigrationLine line = kept == null || kept.line().isClosed()
                ? new MigrationLine(network.connectBlocking(host, port), timeout) : kept.line().within(timeout);
        lines.put(name, new Kept(line, clock.millis()));
        return line;
    }

    @Override
    public void closeIdle() {
        lines.values().removeIf(kept -> {
            boolean isIdle = kept.line().isClosed() || clock.millis() - kept.lastUse() > KEPT_MS;
            if (isIdle) {
                kept.line().close();
            }
            return isIdle;
        });
    }

    void closeAll() {
        lines.values().forEach(kept -> kept.line().close());
        lines.clear();
    }

    @Override
    public int count() {
        return lines.size();
    }
}
