package readis.storage.streams;

import readis.protocol.Bytes;
import readis.protocol.command.Session;
import readis.storage.JavaHeap;
import readis.storage.Keyspace;

/// The memory that one XREADGROUP or XAUTOCLAIM may still take.
///
/// A stream stores a small entry in about 20 bytes. Delivering it takes up to 40 times that, for its reply, its pending
/// entry and its effect. Each delivery also changes the group, so a command that ran out of heap would end the server.
final class DeliveryBudget {

    /// Estimates, in bytes: the reply objects of an entry with its ID, those of each word, and an XCLAIM with its encoding.
    private static final long ENTRY_REPLY = 160;
    private static final long WORD_REPLY = 40;
    private static final long EFFECT = 400;

    private final long perEffect;
    private long left;

    DeliveryBudget(Keyspace keyspace, Session session) {
        perEffect = keyspace.effects().isHeard() ? EFFECT : 0;
        left = keyspace.freeMemory(session);
    }

    boolean isExceeded() {
        return left < 0;
    }

    /// Counts an entry that is replied to with only its ID.
    void addId() {
        left -= ENTRY_REPLY;
    }

    /// Counts an entry's whole reply. Each word is held twice: as a copy from the stream, and encoded.
    void addReply(StreamEntry entry) {
        addId();
        for (Bytes word : entry.words()) {
            left -= WORD_REPLY + JavaHeap.bytes(word.length()) + word.length();
        }
    }

    /// Counts the effect of a delivery.
    void addClaim() {
        left -= perEffect;
    }

    /// Counts an entry that becomes pending, with its effect.
    void addPending() {
        addClaim();
        left -= PendingEntry.WEIGHT;
    }
}
