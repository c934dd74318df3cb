package readis.replication;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import readis.protocol.Bytes;

/// Writes the snapshots that a [SimulatedServer] sends to its replicas: to a file, or piece by piece to their sockets.
final class SimulatedSnapshots {

    private static final long LONGEST_SAVE = 2500;
    private static final int PIECE = 7;

    /// What happens to the next snapshot. It is postponed if another background save is running.
    enum Fault { NONE, POSTPONED, REFUSED, FAILED }

    private final BiConsumer<Long, Runnable> scheduler;
    private final RandomGenerator random;
    private final Consumer<ReplicationEvent> events;
    private Optional<Runnable> nextPiece = Optional.empty();
    private Bytes file = Bytes.EMPTY;
    private Fault fault = Fault.NONE;
    private int cancelled;

    /// @param scheduler runs an action after a delay in ms
    SimulatedSnapshots(BiConsumer<Long, Runnable> scheduler, RandomGenerator random, Consumer<ReplicationEvent> events) {
        this.scheduler = scheduler;
        this.random = random;
        this.events = events;
    }

    Bytes file() {
        return file;
    }

    void inject(Fault next) {
        fault = next;
    }

    /// @param extraMillis how much longer than usual the snapshot takes
    void begin(Bytes snapshot, boolean isDiskless, long extraMillis) {
        Fault injected = fault;
        fault = Fault.NONE;
        switch (injected) {
            case POSTPONED -> { }
            case REFUSED -> events.accept(new ReplicationEvent.SnapshotRefused("rdb-save-version is too low"));
            case FAILED -> {
                events.accept(new ReplicationEvent.SnapshotBegan());
                after(LONGEST_SAVE, () -> events.accept(new ReplicationEvent.SnapshotFailed("I/O error")));
            }
            case NONE -> {
                events.accept(new ReplicationEvent.SnapshotBegan());
                if (isDiskless) {
                    sendWhenReady(snapshot, 1 + extraMillis / (2 + snapshot.length() / PIECE));
                } else {
                    after(random.nextLong(LONGEST_SAVE) + extraMillis, () -> completeFile(snapshot));
                }
            }
        }
    }

    private void completeFile(Bytes snapshot) {
        file = snapshot;
        events.accept(new ReplicationEvent.SnapshotCompleted(snapshot.length()));
    }

    private void sendWhenReady(Bytes rest, long millisPerPiece) {
        nextPiece = Optional.of(() -> after(millisPerPiece, () -> {
            if (rest.isEmpty()) {
                events.accept(new ReplicationEvent.SnapshotCompleted(0));
                return;
            }
            int count = Math.min(rest.length(), PIECE);
            events.accept(new ReplicationEvent.SnapshotPiece(ByteBuffer.wrap(rest.slice(0, count).toArray())));
            sendWhenReady(rest.slice(count, rest.length()), millisPerPiece);
        }));
    }

    /// Continues a diskless snapshot if its replicas have read the last piece.
    void continueIfReady(SnapshotSharing sharing) {
        if (nextPiece.isPresent() && sharing.isReadyForPiece()) {
            nextPiece.get().run();
            nextPiece = Optional.empty();
        }
    }

    /// A server with save points finishes a file anyway.
    void cancel(boolean isDiskless) {
        if (isDiskless) {
            cancelled++;
            nextPiece = Optional.empty();
        } else if (random.nextBoolean()) {
            cancelled++;
            events.accept(new ReplicationEvent.SnapshotFailed("given up"));
        }
    }

    private void after(long millis, Runnable action) {
        int cancelledBefore = cancelled;
        scheduler.accept(millis, () -> {
            if (cancelled == cancelledBefore) {
                action.run();
            }
        });
    }
}
