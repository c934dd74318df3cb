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

/// What the server does although no client asks for it: a little `hz` times a second, and a little before it waits for
/// requests (Redis: `serverCron`, `beforeSleep`).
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

    /// The housekeeping of all subsystems; to be called `hz` times a second.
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
        if (subsystem == expiration) {
            latency.measure("expire-cycle", clock::nanoTime, subsystem::tick);
        } else {
            subsystem.tick();
        }
    }

    /// The clock has been put forward: does at once what has become due, instead of a little a tick.
    void catchUp() {
        clock.refresh();
        expiration.deleteAllExpired();
        tick();
        resumeClients();
    }

    /// Whether there is work that should go on at once, and not when the next request comes.
    boolean hasWork() {
        return eviction.isUnfinished() || files.hasWork();
    }

    /// How long until the next blocked client has waited long enough, in ms; at most `limit`.
    long untilNextTimeout(long limit) {
        return unblocker.untilNextTimeout(clock.millis(), limit);
    }

    /// Lets clients go on whose time has come: those blocked for long enough, and those that a pause has stopped.
    void resumeClients() {
        pause.release().forEach(id -> clients.find(id).ifPresent(client -> client.connection().resume()));
        if (unblocker.isNeeded()) {
            clock.refresh();
            unblocker.timeOut(clock.millis());
        }
    }

    /// What the subsystems have to do before replies are sent. In the end the AOF is written: no reply promises more than
    /// it keeps.
    void beforeSleep() {
        if (!files.isIncomplete()) {
            subsystems.forEach(Subsystem::beforeSleep);
        }
        unblocker.serve();
        latency.measure(files.syncsAlways() ? "aof-fsync-always" : "aof-write", clock::nanoTime, files::flush);
    }
}
