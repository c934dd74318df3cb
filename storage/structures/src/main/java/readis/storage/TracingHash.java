package readis.storage;

import java.util.ArrayList;
import java.util.List;

/// The hash function of a keyspace, extended with listeners for table lookups. XRAY uses it.
///
/// The hash function is the only object that all tables of a keyspace share, including those inside values. Reporting
/// through it saves a listener field in every [Dict].
public final class TracingHash extends SipHash {

    private final List<TableLookup.Listener> listeners = new ArrayList<>();

    /// Computes the same hashes as `hashing`.
    public TracingHash(SipHash hashing) {
        super(hashing);
    }

    public void listen(TableLookup.Listener listener) {
        listeners.add(listener);
    }

    public void removeListener(TableLookup.Listener listener) {
        listeners.remove(listener);
    }

    boolean isTracing() {
        return !listeners.isEmpty();
    }

    void report(TableLookup lookup) {
        listeners.forEach(listener -> listener.on(lookup));
    }
}
