package readis.server.shutdown;

import java.time.InstantSource;
import java.util.OptionalLong;
import readis.protocol.command.Directive;
import readis.replication.Replication;
import readis.server.client.ClientPause;
import readis.server.process.Log;

/// The time that replicas get before the server ends: they may lack its last writes, which nobody else has then (Redis:
/// `isReadyToShutdown`). Meanwhile nobody writes.
///
/// Owned by the command thread.
final class ReplicaGrace {

    private static final Log LOG = Log.of(ReplicaGrace.class);
    private static final long MS_A_SECOND = 1000;

    private final Replication replication;
    private final ClientPause pause;
    private final InstantSource clock;
    private final Directive<Long> seconds = Directive.integer("shutdown-timeout", 10, 0, Integer.MAX_VALUE);
    private OptionalLong end = OptionalLong.empty();

    ReplicaGrace(Replication replication, ClientPause pause, InstantSource clock) {
        this.replication = replication;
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
        return seconds.value() > 0 && !replication.isInSync();
    }

    void begin() {
        LOG.notice("Waiting for replicas before shutting down.");
        end = OptionalLong.of(clock.millis() + seconds.value() * MS_A_SECOND);
        replication.askReplicas();
        pause.holdWrites(ClientPause.Holder.SHUTDOWN, true);
    }

    /// Whether there is nothing more to wait for.
    boolean isOver() {
        return replication.isInSync() || left() <= 0;
    }

    /// How long it may still take, in ms.
    long left() {
        return end.orElse(0) - clock.millis();
    }

    void end() {
        end = OptionalLong.empty();
        pause.holdWrites(ClientPause.Holder.SHUTDOWN, false);
    }

    /// Says which replicas do not have everything.
    void report() {
        replication.reportLag();
    }
}
