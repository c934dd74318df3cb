package readis.cluster;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import readis.protocol.Bytes;
import readis.storage.Database;
import readis.storage.Keyspace;
import readis.storage.KeyspaceEvent;
import readis.storage.KeyspaceListener;

/// The keys of each slot (law CLU-2). It observes the keyspace, so `storage` knows nothing of slots (Redis:
/// `slotToKeyAddEntry`).
///
/// Loading from a file publishes no events. The index can therefore miss keys, but never has extra ones, so comparing its
/// size with the database's shows whether it must be rebuilt.
final class SlotIndex implements KeyspaceListener {

    /// The approximate heap size of an entry, without the key, which the database owns.
    private static final long ENTRY_BYTES = 56;

    private final Keyspace keyspace;
    private final Map<Integer, SequencedSet<Bytes>> keys = new HashMap<>();
    private int count;

    SlotIndex(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    /// The keys of `slot`, the latest first, with expired ones that have not been deleted yet.
    SequencedSet<Bytes> keys(int slot) {
        if (count != database().size()) {
            clear();
            database().forEach((key, _) -> add(key));
        }
        return keys.getOrDefault(slot, new LinkedHashSet<>()).reversed();
    }

    private Database database() {
        return keyspace.databases().getFirst();
    }

    long memoryUsage() {
        return count * ENTRY_BYTES;
    }

    /// Only the creation and removal of keys matter.
    @Override
    public boolean listens(KeyspaceEvent.Kind kind) {
        return switch (kind) {
            case NEW, GENERIC, EXPIRED, EVICTED -> true;
            default -> false;
        };
    }

    @Override
    public void on(KeyspaceEvent event) {
        if (!listens(event.kind())) {
            return;
        }
        if (database().contents().value(event.key()).isPresent()) {
            add(event.key());
        } else {
            remove(event.key());
        }
    }

    @Override
    public void onFlush(int database) {
        clear();
    }

    private void add(Bytes key) {
        count += keys.computeIfAbsent(HashSlot.of(key), _ -> new LinkedHashSet<>()).add(key) ? 1 : 0;
    }

    private void remove(Bytes key) {
        int slot = HashSlot.of(key);
        SequencedSet<Bytes> others = keys.getOrDefault(slot, new LinkedHashSet<>());
        count -= others.remove(key) ? 1 : 0;
        if (others.isEmpty()) {
            keys.remove(slot);
        }
    }

    private void clear() {
        keys.clear();
        count = 0;
    }
}
