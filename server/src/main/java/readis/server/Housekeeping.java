package readis.server;

import java.util.List;
import readis.expiration.Eviction;
import readis.expiration.Expiration;
import readis.observability.LatencyMonitor;
import readis.protocol.command.Subsystem;
import readis.server.client.ClientPause;
import readis.server.client.ClientUnblocker;
import readis.server.client.Clients;
import readis.server.config.ServerSettings;
import readis.server.debug.DebugCommand;
import readis.server.persistence.ServerPersistence;
import readis.server.process.LoopClock;

/// The work that no request triggers: a *tick* `hz` times per second, and a step at the end of each round (Redis:
/// `serverCron`, `beforeSleep`).
///
/// Owned by the command thread.
final class Housekeeping {

    private static final long MS_A_SECOND = 1000;

    private final LoopClock clock;
    private final List<Subsystem> subsystems;
    private final Clients clients;
    private final ServerSettings settings;
    private final ClientUnblocker unblocker;
    private final ClientPause pause;
    private final ServerPersistence files;
    private final Eviction eviction;
    private final DebugCommand debug;
    private final LatencyMonitor latency;
    private final Expiration expiration;
    private boolean isJumpExpected;

    Housekeeping(LoopClock clock, List<Subsystem> subsystems, Clients clients, ServerSettings settings,
            ClientUnblocker unblocker, ClientPause pause, ServerPersistence files, Eviction eviction, DebugCommand debug,
            LatencyMonitor latency, Expiration expiration) {
        this.clock = clock;
        this.subsystems = subsystems;
        this.clients = clients;
        this.settings = settings;
        this.unblocker = unblocker;
        this.pause = pause;
        this.files = files;
        this.eviction = eviction;
        this.debug = debug;
        this.latency = latency;
        this.expiration = expiration;
    }

    /// Runs the periodic work of all subsystems.
    void tick() {
        clock.refresh();
        if (debug.ticksArePaused()) {
            return;
        }
        subsystems.forEach(this::tick);
        clients.closeIdle(clock.millis(), settings.timeout().value() * MS_A_SECOND);
        clients.closeOverLimit();
    }

    private void tick(Subsystem subsystem) {
        if (subsystem != expiration) {
            subsystem.tick();
        } else if (!isJumpExpected) {
            latency.measure("expire-cycle", clock::nanoTime, subsystem::tick);
        }
    }

    /// Suspends active expiry until [#catchUp]. It samples, so it would delete keys out of the order of their deadlines.
    void expectJump() {
        isJumpExpected = true;
    }

    /// After a jump of the clock, does all overdue work at once instead of a little per tick.
    void catchUp() {
        clock.refresh();
        isJumpExpected = false;
        expiration.deleteAllExpired();
        tick();
        resumeClients();
    }

    /// Whether the next round must start without waiting for a socket.
    boolean hasWork() {
        return eviction.isUnfinished() || files.hasWork();
    }

    /// Milliseconds until the next blocked client times out; at most `limit`.
    long untilNextTimeout(long limit) {
        return unblocker.untilNextTimeout(clock.millis(), limit);
    }

    /// Resumes clients whose pause has ended or whose blocking command has timed out.
    void resumeClients() {
        pause.release().forEach(id -> clients.find(id).ifPresent(client -> client.connection().resume()));
        if (unblocker.isNeeded()) {
            clock.refresh();
            unblocker.timeOut(clock.millis());
        }
    }

    /// Runs before replies are sent. The AOF is written last, so that it holds every write that a reply acknowledges.
    void beforeSleep() {
        if (!files.isIncomplete()) {
            subsystems.forEach(this::beforeSleep);
        }
        unblocker.serve();
        latency.measure(files.syncsAlways() ? "aof-fsync-always" : "aof-write", clock::nanoTime, files::flush);
    }

    private void beforeSleep(Subsystem subsystem) {
        if (subsystem != expiration || !isJumpExpected) {
            subsystem.beforeSleep();
        }
    }
}
