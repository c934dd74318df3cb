package readis.replication;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import readis.protocol.Reply;
import readis.protocol.command.Session;

/// The clients that wait until others have their writes: WAIT and WAITAOF (Redis: `clients_waiting_acks`).
///
/// The server notes for each client up to which offset the stream had come when its last command was over. A replica that
/// has confirmed that offset has all that the client has written. While a client waits, replicas are asked to confirm at
/// once: otherwise they do so once a second.
///
/// Owned by the command thread.
final class AcknowledgedWrites {

    /// What a client waits for.
    ///
    /// @param offset up to which the stream must have come
    /// @param isDurable whether the disk counts (WAITAOF), and not the memory
    /// @param copies how many replicas must have it
    /// @param isLocal whether it must be safe on the disk of this server as well
    record Wanted(long offset, boolean isDurable, long copies, boolean isLocal) {
    }

    static final Reply.Error NO_AOF =
            Reply.error("ERR WAITAOF cannot be used when numlocal is set but appendonly is disabled.");

    private final ReplicationNode node;
    private final Dataset dataset;
    private final Map<Session, Wanted> waiting = new LinkedHashMap<>();
    private boolean isNew;

    AcknowledgedWrites(ReplicationNode node, Dataset dataset) {
        this.node = node;
        this.dataset = dataset;
    }

    private boolean isLocallySafe(Wanted wanted) {
        return dataset.syncedOffset() >= wanted.offset();
    }

    /// A replica that has not confirmed its snapshot yet may still be loading it.
    private long copies(Wanted wanted) {
        return node.masterRole().count(replica -> !replica.isUnproven
                && (wanted.isDurable() ? replica.synced : replica.acknowledged) >= wanted.offset());
    }

    private boolean hasLostAof(Wanted wanted) {
        return wanted.isLocal() && !dataset.hasAof();
    }

    /// Whether there is nothing to wait for, or no longer.
    boolean isOver(Wanted wanted) {
        return hasLostAof(wanted) || copies(wanted) >= wanted.copies() && (!wanted.isLocal() || isLocallySafe(wanted));
    }

    /// How far it is, as the client is told.
    Reply result(Wanted wanted) {
        Reply copies = Reply.integer(copies(wanted));
        if (hasLostAof(wanted)) {
            return NO_AOF;
        }
        return wanted.isDurable()
                ? new Reply.Array(List.of(Reply.integer(isLocallySafe(wanted) ? 1 : 0), copies)) : copies;
    }

    /// This client is blocked until it has what it wants.
    void add(Session session, Wanted wanted) {
        waiting.put(session, wanted);
        isNew = true;
    }

    /// Whether replicas should be asked to confirm at once: true once for all that have come since.
    boolean takeQuestion() {
        boolean asks = isNew;
        isNew = false;
        return asks;
    }

    /// The clients that have what they want.
    List<Session> served() {
        return waiting.isEmpty() ? List.of()
                : waiting.entrySet().stream().filter(entry -> isOver(entry.getValue())).map(Map.Entry::getKey).toList();
    }

    /// Ends the waiting of a client, be it served or not, and gives its reply: `otherwise` if it does not wait here.
    Reply end(Session session, Reply otherwise) {
        Wanted wanted = waiting.remove(session);
        return wanted == null ? otherwise : result(wanted);
    }
}
