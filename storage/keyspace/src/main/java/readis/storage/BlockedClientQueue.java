package readis.storage;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import readis.protocol.Request;
import readis.protocol.command.Session;

/// The clients blocked on one key, in FIFO order.
///
/// Clients leave and join the queue while it is being served. Instead of copying it, the caller iterates by sequence
/// number, which works even if the previous client has left.
///
/// Owned by the command thread.
final class BlockedClientQueue {

    /// A blocked client. It is looked up by number, because hashing would process a request that may name 100,000 keys once
    /// per key.
    ///
    /// @param number grows with each client that is blocked
    /// @param request is retried when the key is ready
    record Entry(long number, Session session, Request request, Wait wanted) {
    }

    private final TreeMap<Long, Entry> entries = new TreeMap<>();
    private int servedWithoutKey;

    void add(Entry entry) {
        if (entries.put(entry.number(), entry) == null && entry.wanted().alsoWithoutKey()) {
            servedWithoutKey++;
        }
    }

    void remove(Entry entry) {
        if (entries.remove(entry.number()) != null && entry.wanted().alsoWithoutKey()) {
            servedWithoutKey--;
        }
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    /// Whether deleting the key unblocks any of these clients.
    boolean isServedWithoutKey() {
        return servedWithoutKey > 0;
    }

    /// The first client that came after the one with this number.
    Optional<Entry> after(long number) {
        return Optional.ofNullable(entries.higherEntry(number)).map(Map.Entry::getValue);
    }
}
