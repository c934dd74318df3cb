package readis.server.replication;

import java.io.IOException;
import java.util.function.Consumer;
import readis.persistence.Sink;
import readis.persistence.snapshot.SnapshotTarget;
import readis.replication.Replication;
import readis.replication.ReplicationEvent;

/// The replicas that get a snapshot straight from memory (Redis: `repl-diskless-sync`).
final class ReplicaSnapshotTarget implements SnapshotTarget {

    private final Replication replication;
    private boolean isComplete;

    ReplicaSnapshotTarget(Replication replication) {
        this.replication = replication;
    }

    @Override
    public void begin(Consumer<IOException> failed) {
        // a replica that goes is no failure, as long as another one is there
    }

    @Override
    public boolean isReady() {
        return replication.replicas().isReadyForSnapshot();
    }

    @Override
    public void write(Sink chunk) {
        replication.handle(new ReplicationEvent.SnapshotPiece(chunk.buffer()));
    }

    /// The next snapshot may begin at once.
    @Override
    public void complete(Runnable done) {
        isComplete = true;
        done.run();
        replication.handle(new ReplicationEvent.SnapshotCompleted(0));
    }

    @Override
    public void install() {
        // the replicas have it
    }

    @Override
    public void close() {
        if (!isComplete) {
            replication.handle(new ReplicationEvent.SnapshotFailed("The snapshot was aborted."));
        }
    }
}
