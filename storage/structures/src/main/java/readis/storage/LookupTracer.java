package readis.storage;

import java.util.ArrayList;
import java.util.List;

/// Reports the lookups in a group of hash tables to listeners. XRAY uses it.
public final class LookupTracer {

    private final List<TableLookup.Listener> listeners = new ArrayList<>();

    LookupTracer() {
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
