package readis.expiration;

import java.util.List;
import readis.protocol.command.Directive;
import readis.seed.Seed;
import readis.storage.Database;
import readis.storage.scenarios.ScenarioServer;

/// Adds active expiry and eviction to a [ScenarioServer], as events of its scenarios.
final class ExpirationEvents {

    static final String SLOW_CYCLE = "-- active expiry runs a slow cycle --";
    static final String FAST_CYCLE = "-- active expiry may run a fast cycle --";
    static final String FULL_EXPIRY = "-- deleteAllExpired runs --";
    static final String EVICTION = "-- a random key is evicted --";
    /// Until this event, the stopwatch stands still. Then 10 ms pass between two readings.
    static final String SLOW_CPU = "-- the CPU slows down, so time budgets run out --";

    private static final long SLOW_STEP_NANOS = 10_000_000;

    final ScenarioServer server = new ScenarioServer(Mortality.EXPIRATION, ClockDeadlines::new);
    final Eviction eviction;
    /// The memory outside the keyspace that counts against `maxmemory`, in bytes per key.
    long externalBytesPerKey;

    private long nanos;
    private long stepNanos;

    ExpirationEvents() {
        Directive<Long> hz = Directive.integer("hz", 10, 1, 500);
        Expiration expiration = new Expiration(server.keyspace(), server.conversation().clock(), this::stopwatch, hz::value);
        eviction = new Eviction(server.keyspace(), this::externalBytes, this::stopwatch, Seed.random());
        server.addSettings(List.of(hz));
        server.addSettings(expiration.directives());
        server.addSettings(eviction.directives());
        server.addEvent(SLOW_CYCLE, expiration::tick);
        server.addEvent(FAST_CYCLE, expiration::beforeSleep);
        server.addEvent(FULL_EXPIRY, () -> {
            expiration.suspend();
            expiration.deleteAllExpired();
        });
        server.addEvent(EVICTION, this::evictOneKey);
        server.addEvent(SLOW_CPU, () -> stepNanos = SLOW_STEP_NANOS);
    }

    static ScenarioServer newServer() {
        return new ExpirationEvents().server;
    }

    long externalBytes() {
        return externalBytesPerKey * storedKeys(server);
    }

    /// Includes expired keys that are not deleted yet.
    static int storedKeys(ScenarioServer server) {
        return server.keyspace().databases().stream().mapToInt(Database::size).sum();
    }

    private long stopwatch() {
        nanos += stepNanos;
        return nanos;
    }

    private void evictOneKey() {
        server.run("CONFIG SET maxmemory-policy allkeys-random");
        server.run("CONFIG SET maxmemory " + (eviction.usedMemory() - 1));
        eviction.check(false);
        server.run("CONFIG SET maxmemory 0");
    }
}
