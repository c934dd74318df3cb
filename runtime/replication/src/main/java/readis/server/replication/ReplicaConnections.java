package readis.server.replication;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import readis.replication.Replication;
import readis.replication.ReplicationEvent;
import readis.replication.SnapshotFilter;
import readis.server.client.ClientType;
import readis.server.client.Clients;
import readis.server.persistence.ReplicationFiles;
import readis.server.process.Log;

/// The master's I/O: starts snapshots, and writes them and the stream to the replicas' client connections.
///
/// Owned by the command thread.
final class ReplicaConnections {

    private static final Log LOG = Log.of(ReplicaConnections.class);

    private final long pid;
    private final Clients clients;
    private final ReplicationFiles files;
    private final Replication module;
    private final Consumer<ReplicationEvent> events;
    private final Map<Long, SnapshotTransfer> transfers = new HashMap<>();
    private boolean hasLoggedDelay;

    ReplicaConnections(Clients clients, ReplicationFiles files, Replication module, Consumer<ReplicationEvent> events,
            long pid) {
        this.pid = pid;
        this.clients = clients;
        this.files = files;
        this.module = module;
        this.events = events;
    }

    void attach(long replica) {
        clients.find(replica).ifPresent(client -> {
            client.state().servesAs(ClientType.REPLICA);
            if (module.transfers().savesPackets().value()) {
                client.connection().savePackets();
            }
            client.connection().streams(() -> events.accept(new ReplicationEvent.ReplicaInputReceived(replica)),
                    () -> onDrained(replica), () -> module.replicas().unsent(replica));
        });
    }

    /// The output buffer keeps a large array instead of copying it, so the bytes must never change again.
    void send(long replica, ByteBuffer bytes) {
        clients.find(replica).ifPresent(client -> client.connection().push(arrayOf(bytes)));
    }

    private static byte[] arrayOf(ByteBuffer bytes) {
        if (bytes.hasArray() && bytes.arrayOffset() == 0 && bytes.remaining() == bytes.array().length) {
            return bytes.array();
        }
        byte[] part = new byte[bytes.remaining()];
        bytes.get(part);
        return part;
    }

    /// The output buffer is empty: continues with the RDB file if one is being sent, and otherwise with the stream.
    private void onDrained(long replica) {
        SnapshotTransfer transfer = transfers.get(replica);
        if (transfer == null) {
            events.accept(new ReplicationEvent.ReplicaTook(replica));
        } else {
            sendPiece(replica, transfer);
        }
    }

    void sendFile(long replica) {
        try {
            transfers.put(replica, new SnapshotTransfer(files.readSaved()));
        } catch (IOException failed) {
            drop(replica, failed);
        }
    }

    private void sendPiece(long replica, SnapshotTransfer transfer) {
        try {
            ByteBuffer piece = transfer.next();
            if (piece.hasRemaining()) {
                send(replica, piece);
            } else {
                transfers.remove(replica).close();
                deleteUnneededFile();
                events.accept(new ReplicationEvent.SnapshotFileSent(replica));
            }
        } catch (IOException failed) {
            drop(replica, failed);
        }
    }

    void deleteUnneededFile() {
        if (module.transfers().deletesFiles().value() && transfers.isEmpty()) {
            files.deleteUnlessPersistent();
        }
    }

    private void drop(long replica, IOException failed) {
        LOG.warning("Read error sending DB to replica: {}", failed.getMessage());
        close(replica);
    }

    void close(long replica) {
        clients.find(replica).ifPresent(found -> found.connection().close());
    }

    void forget(long client) {
        hasLoggedDelay = false;
        SnapshotTransfer transfer = transfers.remove(client);
        if (transfer != null) {
            transfer.close();
        }
    }

    /// If another snapshot is running, does nothing: the state machine asks again at the next tick.
    void beginSnapshot(boolean isDiskless, SnapshotFilter filter) {
        if (!files.canSnapshot()) {
            if (!hasLoggedDelay) {
                LOG.notice("BGSAVE for replication delayed: a save, an AOF rewrite or a load is running");
            }
            hasLoggedDelay = true;
            return;
        }
        hasLoggedDelay = false;
        Optional<String> obstacle = files.snapshotObstacle();
        ReplicaSnapshotTarget replicas = new ReplicaSnapshotTarget(module);
        if (obstacle.isPresent()) {
            events.accept(new ReplicationEvent.SnapshotRefused(obstacle.get()));
        } else if (!isDiskless) {
            if (files.save(this::saved)) {
                events.accept(new ReplicationEvent.SnapshotBegan());
            }
        } else if (filter.hasData()) {
            files.beginDirect(replicas);
            LOG.notice("Background RDB transfer started by pid {}", pid);
            events.accept(new ReplicationEvent.SnapshotBegan());
        } else {
            events.accept(new ReplicationEvent.SnapshotBegan());
            files.writeEmpty(replicas, filter.hasFunctions());
        }
    }

    private void saved(Optional<IOException> failure) {
        try {
            if (failure.isPresent()) {
                throw failure.get();
            }
            events.accept(new ReplicationEvent.SnapshotCompleted(files.savedSize()));
        } catch (IOException failed) {
            events.accept(new ReplicationEvent.SnapshotFailed("BGSAVE returned an error: " + failed.getMessage()));
        }
    }
}
