package readis.replication;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import readis.protocol.Reply;
import readis.protocol.command.Session;

/// The clients blocked in WAIT or WAITAOF (Redis: `clients_waiting_acks`).
///
/// The server records the offset at the end of each client's last write. A replica that has acknowledged that offset has
/// all of the client's writes (law REP-7). Replicas acknowledge once per second; when a client blocks, REPLCONF GETACK asks
/// them to do so at once.
///
/// Owned by the command thread.
final class AcknowledgedWrites {

    /// What a client waits for.
    ///
    /// @param offset the offset that must be acknowledged
    /// @param isDurable whether it must be fsynced (WAITAOF), not just applied
    /// @param copies how many replicas must have it
    /// @param isLocal whether this server's own AOF must be fsynced too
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

    /// A replica that has sent no ACK since its snapshot may still be loading it.
    private long copies(Wanted wanted) {
        return node.masterRole().count(replica -> !replica.awaitsFirstAck
                && (wanted.isDurable() ? replica.synced : replica.acknowledged) >= wanted.offset());
    }

    private boolean hasLostAof(Wanted wanted) {
        return wanted.isLocal() && !dataset.hasAof();
    }

    /// Whether the client can be answered now.
    boolean isOver(Wanted wanted) {
        return hasLostAof(wanted) || copies(wanted) >= wanted.copies() && (!wanted.isLocal() || isLocallySafe(wanted));
    }

    /// The reply to WAIT or WAITAOF at this moment.
    Reply result(Wanted wanted) {
        Reply copies = Reply.integer(copies(wanted));
        if (hasLostAof(wanted)) {
            return NO_AOF;
        }
        return wanted.isDurable()
                ? new Reply.Array(List.of(Reply.integer(isLocallySafe(wanted) ? 1 : 0), copies)) : copies;
    }

    /// Registers a blocked client.
    void add(Session session, Wanted wanted) {
        waiting.put(session, wanted);
        isNew = true;
    }

    /// Whether a client has blocked since the last call. One GETACK serves all such clients.
    boolean takeAckRequest() {
        boolean asks = isNew;
        isNew = false;
        return asks;
    }

    /// Unblocks the clients that can be answered now.
    void serve(Consumer<ReplicationAction> actions) {
        for (Session session : served()) {
            actions.accept(new ReplicationAction.Unblock(session, end(session, Reply.NONE)));
        }
    }

    private List<Session> served() {
        return waiting.isEmpty() ? List.of()
                : waiting.entrySet().stream().filter(entry -> isOver(entry.getValue())).map(Map.Entry::getKey).toList();
    }

    /// Unregisters a client and returns its reply, or `otherwise` if it was not blocked here.
    Reply end(Session session, Reply otherwise) {
        Wanted wanted = waiting.remove(session);
        return wanted == null ? otherwise : result(wanted);
    }
}
