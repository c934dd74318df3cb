package readis.storage;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import readis.protocol.Request;
import readis.protocol.command.Session;

/// The clients blocked at one key, in the order in which they came.
///
/// Clients leave it while they are served one after the other, and others may come. So nothing is copied: whoever serves
/// them asks for the next one by the number of the last, whether that one is still here or not.
///
/// Owned by the command thread.
final class BlockedClientQueue {

    /// A blocked client. It is found by its number, never by its hash: that would be the hash of a request that may name a
    /// hundred thousand keys, computed once for each of them.
    ///
    /// @param number grows with each client that is blocked
    /// @param request what is run again when it may find something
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

    /// Whether there is a client here whose wait ends with the loss of the key.
    boolean isServedWithoutKey() {
        return servedWithoutKey > 0;
    }

    /// The first client that came after the one with this number.
    Optional<Entry> after(long number) {
        return Optional.ofNullable(entries.higherEntry(number)).map(Map.Entry::getValue);
    }
}
