package readis.server;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import readis.storage.KeyspaceEvent;
import readis.storage.KeyspaceListener;

/// Makes a write of an in-memory server run out of heap after it has changed its key, and before it is propagated.
public final class HeapFailure implements KeyspaceListener {

    private HeapFailure() {
    }

    /// The server writes what it does at such an exit. The caller must then kill it.
    public static void during(InMemoryServer running, String write) {
        running.server().keyspace().listen(new HeapFailure());
        assertThatThrownBy(() -> running.call(write)).isInstanceOf(OutOfMemoryError.class);
        running.loop().endOutOfMemory();
    }

    @Override
    public void on(KeyspaceEvent event) {
        throw new OutOfMemoryError();
    }
}
