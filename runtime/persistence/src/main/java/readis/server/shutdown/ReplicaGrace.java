package readis.server.shutdown;

import java.time.InstantSource;
import java.util.OptionalLong;
import readis.protocol.command.Directive;
import readis.replication.ReplicaProgress;
import readis.server.client.ClientPause;
import readis.server.process.Log;

/// The time that replicas get before the server ends: they may lack its last writes, which would then be lost (Redis:
/// `isReadyToShutdown`). Writes are paused meanwhile.
///
/// Owned by the command thread.
final class ReplicaGrace {

    private static final Log LOG = Log.of(ReplicaGrace.class);
    private static final long MS_PER_SECOND = 1000;

    private final ReplicaProgress replicas;
    private final ClientPause pause;
    private final InstantSource clock;
    private final Directive<Long> seconds = Directive.integer("shutdown-timeout", 10, 0, Integer.MAX_VALUE);
    private OptionalLong end = OptionalLong.empty();

    ReplicaGrace(ReplicaProgress replicas, ClientPause pause, InstantSource clock) {
        this.replicas = replicas;
        this.pause = pause;
        this.clock = clock;
    }

    Directive<Long> seconds() {
        return seconds;
    }

    /// Whether the server waits.
    boolean isOn() {
        return end.isPresent();
    }

    /// Whether replicas need it now.
    boolean isNeeded() {
        return seconds.value() > 0 && !replicas.isInSync();
    }

    void begin() {
        LOG.notice("Waiting for replicas before shutting down.");
        end = OptionalLong.of(clock.millis() + seconds.value() * MS_PER_SECOND);
        replicas.requestAcks();
        pause.holdWrites(ClientPause.Holder.SHUTDOWN, true);
    }

    /// Whether there is nothing more to wait for.
    boolean isOver() {
        return replicas.isInSync() || left() <= 0;
    }

    /// How long it may still take, in ms.
    long left() {
        return end.orElse(0) - clock.millis();
    }

    void shiftEnd(long millis) {
        if (end.isPresent()) {
            end = OptionalLong.of(end.getAsLong() + millis);
        }
    }

    void end() {
        end = OptionalLong.empty();
        pause.holdWrites(ClientPause.Holder.SHUTDOWN, false);
    }

    /// Says which replicas do not have everything.
    void report() {
        replicas.reportLag();
    }
}
