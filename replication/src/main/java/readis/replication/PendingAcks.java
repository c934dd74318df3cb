package readis.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import readis.protocol.Request;

/// The acknowledgements that a [streaming][MasterLink.Streaming] replica owes its master. Like a reply to a client, an ACK
/// waits until the AOF has been written (law REP-11).
///
/// Owned by the command thread.
final class PendingAcks {

    private final Dataset dataset;
    private boolean isScheduled;
    private OptionalLong requested = OptionalLong.empty();

    PendingAcks(Dataset dataset) {
        this.dataset = dataset;
    }

    /// Schedules an ACK of whatever has been applied when it is sent.
    void schedule() {
        isScheduled = true;
    }

    /// The master has sent GETACK. Redis answers with the offset before that command, which is `offset`.
    void request(long offset) {
        requested = OptionalLong.of(offset);
    }

    boolean isDue() {
        return isScheduled || requested.isPresent();
    }

    /// Removes and returns the ACKs that are due.
    ///
    /// @param applied the replica's offset
    List<Request> take(long applied) {
        List<Request> acks = new ArrayList<>();
        requested.ifPresent(offset -> acks.add(ack(offset)));
        if (isScheduled) {
            acks.add(ack(applied));
        }
        requested = OptionalLong.empty();
        isScheduled = false;
        return acks;
    }

    /// Reports an applied offset, and how much of it is fsynced if there is an AOF.
    private Request ack(long offset) {
        long synced = dataset.hasAof() ? Math.min(offset, dataset.syncedOffset()) : -1;
        return synced < 0 ? Request.of("REPLCONF", "ACK", String.valueOf(offset))
                : Request.of("REPLCONF", "ACK", String.valueOf(offset), "FACK", String.valueOf(synced));
    }
}
